package io.slotkeeper.simulation.comparison;

import io.slotkeeper.local.HashTags;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import redis.clients.jedis.exceptions.JedisException;

/** One server of {@link RealNodes}. */
final class RealNode {
    private static final String KEY_DELAY = "rdb-key-save-delay";
    private static final String LONG_SECONDS = "999999999";
    private static final String LONG_MICROS = "100000000";

    private final RedisServer server;
    private final RedisProbe probe;
    private final DataFiles files;
    private final String id;
    private boolean stopped;

    RealNode(RedisServer server, boolean standalone) {
        this.server = server;
        this.probe = new RedisProbe(server.address());
        this.files = new DataFiles(server.options().directory());
        this.id = standalone ? Integer.toString(server.port()) : probe.nodeId();
    }

    RedisServer server() {
        return server;
    }

    RedisProbe probe() {
        return probe;
    }

    DataFiles files() {
        return files;
    }

    /** Returns the node ID, or the port of a server without cluster mode. */
    String id() {
        return id;
    }

    void meet(RealNode other) {
        probe.command("CLUSTER", "MEET", other.server.address().getHost(), Integer.toString(other.server.port()));
    }

    /** Writes a key into a slot that the node owns. If it owns none, uses slot 0, and the node refuses the write. */
    void write(int number) {
        int slot = Math.max(0, probe.myself().slots().set().nextSetBit(0));
        probe.command("SET", "{" + HashTags.forSlot(slot) + "}" + number, "");
    }

    /** Returns the numbers of the steps whose writes the node holds. */
    SortedSet<Integer> writes() {
        SortedSet<Integer> writes = new TreeSet<>();
        for (Object key : (List<?>) probe.command("KEYS", "*")) {
            writes.add(Integer.parseInt(((String) key).substring(((String) key).indexOf('}') + 1)));
        }
        return writes;
    }

    NodeAction.Condition condition() {
        if (!server.isAlive()) {
            return NodeAction.Condition.DOWN;
        }
        return stopped ? NodeAction.Condition.STOPPED : NodeAction.Condition.RUNNING;
    }

    void stop(boolean stop) {
        stopped = stop;
        if (stop) {
            server.sigstop();
        } else {
            server.sigcont();
        }
    }

    /** Configures full syncs: held syncs do not start, and stalled syncs take very long for each key. */
    void configureFullSyncs(boolean held, boolean stalled) {
        probe.command("CONFIG", "SET", KEY_DELAY, stalled ? LONG_MICROS : "0");
        probe.command("CONFIG", "SET", "repl-diskless-sync-delay", held ? LONG_SECONDS : "0");
        if (!stalled && probe.info("rdb_bgsave_in_progress").equals("1")) {
            // The child process that sends the RDB keeps its delay. Before Redis 7.2 it also keeps the replicas'
            // connections open.
            children().forEach(ProcessHandle::destroyForcibly);
            probe.command("CLIENT", "KILL", "TYPE", "replica");
        }
    }

    /** Saves an RDB without delay, even if full syncs are stalled. */
    void save() {
        String delay = probe.config(KEY_DELAY);
        probe.command("CONFIG", "SET", KEY_DELAY, "0");
        try {
            probe.command("SAVE");
        } finally {
            probe.command("CONFIG", "SET", KEY_DELAY, delay);
        }
    }

    /** Kills the server and its child process. A stalled child would keep the connections open for minutes. */
    void kill() {
        List<ProcessHandle> children = children();
        server.close();
        children.forEach(ProcessHandle::destroyForcibly);
        probe.close();
    }

    private List<ProcessHandle> children() {
        return ProcessHandle.of(server.pid()).stream()
                .flatMap(ProcessHandle::children)
                .toList();
    }

    /** Sets {@code masterauth} and reconnects. With a wrong password, the replication link stays down. */
    void loginToPrimary(String password) {
        probe.command("CONFIG", "SET", "masterauth", password);
        try {
            probe.command("CLIENT", "KILL", "TYPE", "master");
        } catch (JedisException e) {
            // The node has no connection to a primary.
        }
    }
}
