package io.slotkeeper.system;

import io.slotkeeper.testkit.RedisProbe;
import redis.clients.jedis.exceptions.JedisException;

/**
 * Sends commands directly to nodes, like an operator who uses {@code redis-cli} and bypasses Slotkeeper. A command may
 * fail because an earlier fault has stopped or promoted the node.
 */
final class ManualCommands {
    /**
     * A Lua script that spins for the number of milliseconds in its argument. It also counts CPU time, because the clock of
     * Redis 8 and Valkey stands still during a script.
     */
    static final String BUSY_SCRIPT = """
            local function now() local t = redis.call('TIME') return t[1] * 1e3 + t[2] / 1e3 end
            local function cpu()
                local sys, user = redis.call('INFO', 'cpu'):match('used_cpu_sys:([%d.]+)%s+used_cpu_user:([%d.]+)')
                return (sys + user) * 1e3
            end
            local ends, cpuEnds = now() + ARGV[1], cpu() + ARGV[1]
            while now() < ends and cpu() < cpuEnds do end""";

    private static final int SETTLE_MILLIS = 2000;

    private final SystemCluster cluster;

    ManualCommands(SystemCluster cluster) {
        this.cluster = cluster;
    }

    /** Sends a command, and waits for its effect to spread through the cluster. */
    void send(String node, String... command) {
        try (RedisProbe probe = cluster.probe(node)) {
            probe.command(command);
        } catch (JedisException refused) {
            System.out.println(node + " did not run " + command[0] + ": " + refused.getMessage());
        }
        FaultInjector.sleep(SETTLE_MILLIS);
    }
}
