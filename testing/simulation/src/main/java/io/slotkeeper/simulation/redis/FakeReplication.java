package io.slotkeeper.simulation.redis;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Lineage;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.BiPredicate;

/**
 * How replicas get the data of their primaries. One that connects goes on where it stopped, if the primary's backlog begins there and both
 * are of one history; otherwise it gets a full copy, which overwrites all that it has, unless the primary holds copies back.
 *
 * <pre>
 * start without data, or from a log   a new history from offset 0; no backlog
 * start from a dump                   replica: goes on with the dump's history; primary: a new one after the dump's
 * first replica of a node without
 * backlog                             a new history: nobody can go on with what was before
 * promotion                           a new history after the old one
 * Redis 6.2: a full copy begins, or
 * the primary of one that waits ends  it has nothing to go on with, no backlog, and drops its own replicas
 * a primary becomes a replica         it asks to go on with its own history
 * a replica of a replica              is let in while that one is linked, and dropped when its history changes
 * </pre>
 */
final class FakeReplication {
    /** A node that never had a replica keeps nothing to send again. */
    static final long NO_BACKLOG = Long.MAX_VALUE;

    private final VirtualTime time;
    private final BiPredicate<FakeNode, FakeNode> connected;
    private final Map<NodeId, FakeNode> nodes;
    private final List<FakeNode> all;
    private Release release = Release.REDIS_7_0;
    private long lagMicros;
    private long histories = 1;
    private FakeRedisCluster.Listener listener = new FakeRedisCluster.Listener() {};

    FakeReplication(
            VirtualTime time,
            BiPredicate<FakeNode, FakeNode> connected,
            Map<NodeId, FakeNode> nodes,
            List<FakeNode> all) {
        this.time = time;
        this.connected = connected;
        this.nodes = nodes;
        this.all = all;
    }

    void release(Release other) {
        release = other;
    }

    void listen(FakeRedisCluster.Listener other) {
        listener = other;
    }

    /** From now on replicas receive what is written so much later. */
    void lag(long micros) {
        lagMicros = micros;
    }

    long lagMicros() {
        return lagMicros;
    }

    /** A process reads its files. */
    void load(FakeNode node) {
        DataFile file = node.disk.read(node);
        node.load(file);
        node.link.lose();
        node.stuckSinceNanos = OptionalLong.empty();
        node.holdsWhatItRead = node.role == NodeRole.PRIMARY;
        beginHistory(node, "");
        node.offset = 0;
        node.backlogFrom = NO_BACKLOG;
        if (file.replicationId().isEmpty()) {
            return;
        }
        if (node.role == NodeRole.REPLICA) {
            node.offset = file.offset();
            node.link.mayGoOn = true;
            node.replicationId = file.replicationId();
        } else if (release.isAtLeast(Release.REDIS_7_0)) {
            node.offset = file.offset();
            node.formerReplicationId = file.replicationId();
            node.formerEnd = file.offset();
            node.backlogFrom = file.offset();
        }
    }

    private void beginHistory(FakeNode node, String former) {
        histories++;
        node.formerReplicationId = former;
        node.formerEnd = node.offset;
        node.replicationId = history(node.port, Long.toString(histories));
    }

    /** The name of a history that a node begins: digits, as a server draws them, and words for those who read a trace. */
    static String history(int port, String suffix) {
        String words = "history-" + port + "-" + suffix;
        String digits = Integer.toHexString(words.hashCode());
        return "0".repeat(12 - digits.length()) + digits + "-" + words;
    }

    /** A replica is a primary from now on. */
    void promote(FakeNode node) {
        beginHistory(node, node.replicationId);
        node.link.lose();
        node.drops++;
    }

    /** A primary is about to become a replica. On Redis 6.2 it drops its own, which those notice that have not left yet. */
    void demote(FakeNode primary) {
        all.stream()
                .filter(replica -> replica.link.connectsLate && replica.link.waiting && isConnected(replica, primary))
                .forEach(this::giveUpBacklog);
    }

    /** A replica is about to follow the primary of another shard. */
    void changeShard(FakeNode replica) {
        if (release == Release.REDIS_8) {
            replica.load(DataFile.NOTHING);
        } else if (release == Release.VALKEY) {
            replica.link.mayGoOn = false;
            replica.offset = 0;
        }
    }

    void wrote(FakeNode node, long bytes) {
        if (node.backlogFrom != NO_BACKLOG) {
            node.offset += bytes;
        }
    }

    void replicate() {
        for (FakeNode replica : all) {
            if (replica.up && replica.role == NodeRole.REPLICA) {
                FakeNode primary = replica.primary.isPresent() ? nodes.get(replica.primary.get()) : null;
                boolean gone = primary == null || !primary.up;
                // A link that is cut, or whose other end hangs, looks as if it was up for long.
                boolean sends = !gone && !primary.hung && connected.test(replica, primary);
                if (!replica.hung && (gone || sends)) {
                    replicate(replica, primary);
                } else if (sends && isConnected(replica, primary) && (replica.link.up || hasCopied(replica, primary))) {
                    send(replica, primary);
                }
            }
        }
    }

    /** A replica that hung goes on. */
    void readBuffered(FakeNode replica) {
        replica.unread
                .stream
                .filter(stream -> replica.link.up && stream.link() == replica.link.number)
                .ifPresent(stream -> apply(replica, stream));
        replica.unread.stream = Optional.empty();
    }

    private void dropLink(FakeNode replica) {
        if (replica.link.waiting) {
            giveUpBacklog(replica);
        }
        replica.link.disconnect();
    }

    private void giveUpBacklog(FakeNode replica) {
        if (release == Release.REDIS_6_2) {
            replica.link.mayGoOn = false;
            replica.backlogFrom = NO_BACKLOG;
            replica.drops++;
        }
    }

    private void replicate(FakeNode replica, FakeNode primary) {
        if (primary == null || !primary.up) {
            dropLink(replica);
            return;
        }
        if (!isConnected(replica, primary)) {
            dropLink(replica);
            if (replica.link.lockedOut || (primary.role == NodeRole.REPLICA && !primary.link.up)) {
                return;
            }
            connect(replica, primary);
        }
        if (replica.link.up || hasCopied(replica, primary)) {
            replica.link.heardNanos = time.nanos();
            send(replica, primary);
        }
    }

    private void send(FakeNode replica, FakeNode primary) {
        boolean hasAll =
                replica.data == primary.data && replica.keys == primary.keys && replica.offset == primary.offset;
        if (replica.link.frozen || hasAll) {
            return;
        }
        if (lagMicros == 0) {
            receive(replica, new Stream(primary, replica.link.number));
        } else if (!replica.link.streaming) {
            replica.link.streaming = true;
            Stream stream = new Stream(primary, replica.link.number);
            time.after(lagMicros, () -> arrive(replica, primary, stream));
        }
    }

    /** Whether the replica receives what the primary writes: over a link between these very processes. */
    static boolean isLinked(FakeNode replica, FakeNode primary) {
        return replica.link.up && isConnected(replica, primary);
    }

    static boolean isConnected(FakeNode replica, FakeNode primary) {
        return (replica.link.up || replica.link.waiting || replica.link.copying)
                && replica.follows(primary)
                && replica.link.to.equals(primary.runId)
                && replica.link.drops == primary.drops;
    }

    private void connect(FakeNode replica, FakeNode primary) {
        replica.link.to = primary.runId;
        replica.link.drops = primary.drops;
        replica.link.number++;
        replica.link.connectedNanos = time.nanos();
        replica.link.streaming = false;
        if (primary.backlogFrom == NO_BACKLOG) {
            beginHistory(primary, "");
            primary.backlogFrom = primary.offset;
        }
        if (mayGoOn(replica, primary)) {
            goOn(replica, primary);
            replica.linked();
        } else {
            replica.link.waiting = true;
        }
    }

    /** A replica that waits for a full copy gets it now, or begins to, unless copies are held back. */
    private boolean hasCopied(FakeNode replica, FakeNode primary) {
        if (primary.copiesStall && primary.data != null) {
            boolean late = replica.link.connectsLate && replica.link.connectedNanos == time.nanos();
            if (replica.link.waiting && !late && !primary.holdsCopiesBack() && !isStuck(primary)) {
                // What it had to go on with is given up; what it holds stays until the copy is there.
                replica.link.waiting = false;
                replica.link.copying = true;
                replica.holdsWhatItRead = false;
                primary.stuckSinceNanos = OptionalLong.of(time.nanos());
                replica.link.mayGoOn = false;
                giveUpBacklog(replica);
            }
            return false;
        }
        if (replica.link.waiting && primary.holdsCopiesBack()) {
            return false;
        }
        copy(replica, primary);
        replica.linked();
        replica.disk.save(replica);
        return true;
    }

    /** Whether its child process is in a copy that has begun before: the next one waits. Only Valkey ends it with its last replica. */
    boolean isStuck(FakeNode primary) {
        return primary.stuckSinceNanos.orElse(Long.MAX_VALUE) < time.nanos()
                && (release != Release.VALKEY
                        || all.stream()
                                .anyMatch(other -> other.up && other.link.copying && isConnected(other, primary)));
    }

    private static boolean mayGoOn(FakeNode replica, FakeNode primary) {
        boolean same = replica.replicationId.equals(primary.replicationId)
                || (replica.replicationId.equals(primary.formerReplicationId) && replica.offset <= primary.formerEnd);
        return replica.link.mayGoOn
                && same
                && replica.offset >= primary.backlogFrom
                && replica.offset <= primary.offset;
    }

    private static void goOn(FakeNode replica, FakeNode primary) {
        if (!replica.replicationId.equals(primary.replicationId)) {
            replica.formerReplicationId = replica.replicationId;
            replica.formerEnd = replica.offset;
            replica.replicationId = primary.replicationId;
            replica.drops++;
        }
        if (replica.backlogFrom == NO_BACKLOG) {
            replica.backlogFrom = replica.offset;
        }
    }

    private void copy(FakeNode replica, FakeNode primary) {
        if (!Write.holds(primary.data, replica.data)) {
            listener.overwrites(primary, replica);
        }
        replica.replicationId = primary.replicationId;
        replica.formerReplicationId = "";
        replica.drops++;
        replica.data = primary.data;
        replica.keys = primary.keys;
        replica.lineage = primary.lineage;
        replica.offset = primary.offset;
        replica.backlogFrom = primary.offset;
    }

    /** What a primary had sent at some moment, over one of the replica's links. */
    record Stream(String runId, int link, Write data, long keys, Lineage lineage, long offset) {
        Stream(FakeNode primary, int link) {
            this(primary.runId, link, primary.data, primary.keys, primary.lineage, primary.offset);
        }
    }

    /** What a primary has not sent when it dies, or is cut off, is gone. */
    private void arrive(FakeNode replica, FakeNode primary, Stream stream) {
        if (replica.link.number != stream.link()) {
            return;
        }
        replica.link.streaming = false;
        boolean follows = replica.up
                && replica.role == NodeRole.REPLICA
                && replica.primary.equals(Optional.of(primary.id))
                && !replica.link.frozen;
        boolean sends = primary.up && primary.runId.equals(stream.runId()) && connected.test(replica, primary);
        if (follows && sends && isLinked(replica, primary)) {
            receive(replica, stream);
            if (!replica.hung) {
                replicate(replica, primary);
            }
        }
    }

    private static void receive(FakeNode replica, Stream stream) {
        if (replica.hung) {
            replica.unread.stream = Optional.of(stream);
        } else {
            apply(replica, stream);
        }
    }

    private static void apply(FakeNode replica, Stream stream) {
        replica.data = stream.data();
        replica.keys = stream.keys();
        replica.lineage = stream.lineage();
        replica.offset = stream.offset();
    }
}
