package io.slotkeeper.system;

import io.slotkeeper.testkit.RedisProbe;
import redis.clients.jedis.exceptions.JedisException;

/** What people send to nodes with {@code redis-cli}, without telling Slotkeeper. A node may refuse: an earlier fault has ended or promoted it. */
final class Meddler {
    /** Spins for as many milliseconds as its argument says. */
    static final String BUSY_SCRIPT = """
            local function now() local t = redis.call('TIME') return t[1] * 1e3 + t[2] / 1e3 end
            local ends = now() + ARGV[1]
            while now() < ends do end""";

    private static final int SETTLES_MILLIS = 2000;

    private final SystemCluster cluster;

    Meddler(SystemCluster cluster) {
        this.cluster = cluster;
    }

    /** And gives the nodes time to hear of it. */
    void send(String node, String... command) {
        try (RedisProbe probe = cluster.probe(node)) {
            probe.command(command);
        } catch (JedisException refused) {
            System.out.println(node + " has not carried " + command[0] + " out: " + refused.getMessage());
        }
        Strikes.pass(SETTLES_MILLIS);
    }
}
