package io.slotkeeper.transfer.backup;

import io.slotkeeper.resp.Answer;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.RefusedByNodeException;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Pipelines commands to the primaries that own their slots, and reports the outcome of each command exactly once.
 * Commands for the same slot are executed in order. Used by one thread.
 *
 * @param <T> the caller's context for a command
 */
public final class KeyedPipeline<T> implements Closeable {
    private static final int COMMANDS_ON_THE_WAY = 1000;
    private static final long BYTES_ON_THE_WAY = 4 << 20;
    /** The limit for all nodes together. */
    private static final long TOTAL_BYTES_ON_THE_WAY = 16 << 20;

    private final RestoreTarget target;
    private final Outcome<T> outcome;
    private final Map<ShardNode, Way<T>> ways = new HashMap<>();
    private long totalBytes;

    /**
     * Receives the outcome of each command.
     *
     * @param <T> the caller's context for a command
     */
    public interface Outcome<T> {
        /** Called with the node's reply, which may be an error. An exception from this method aborts the sending. */
        void answered(ShardNode node, T about, Answer answer) throws IOException;

        /**
         * Called if the command got no reply.
         *
         * @param sent whether the node may have executed the command
         */
        void lost(T about, boolean sent, IOException why);
    }

    private record Command<T>(T about, long size) {}

    /** A connection to one node, and the commands that await its reply. */
    private static final class Way<T> {
        private final NodeLink link;
        private final Deque<Command<T>> sent = new ArrayDeque<>();
        private long bytes;

        Way(NodeLink link) {
            this.link = link;
        }
    }

    /** Creates a pipeline that connects to each node on first use. */
    public KeyedPipeline(RestoreTarget target, Outcome<T> outcome) {
        this.target = target;
        this.outcome = outcome;
    }

    /**
     * Sends a command. If many commands are in flight, it first reads replies to earlier ones.
     *
     * @param size the approximate size of the command in bytes
     * @throws IOException if the node refuses the login, or the listener throws
     */
    public void send(int slot, T about, long size, byte[]... words) throws IOException {
        ShardNode node = target.owner(slot);
        Way<T> way = ways.get(node);
        try {
            if (way == null) {
                way = new Way<>(NodeLink.open(node, target.access()));
                ways.put(node, way);
            }
            way.sent.add(new Command<>(about, size));
            way.bytes += size;
            totalBytes += size;
            way.link.send(words);
        } catch (IOException e) {
            if (way == null) {
                requireLogin(e);
                outcome.lost(about, false, e);
            } else {
                lost(way, e);
            }
            return;
        }
        if (totalBytes >= TOTAL_BYTES_ON_THE_WAY) {
            settle();
        } else if (way.sent.size() >= COMMANDS_ON_THE_WAY || way.bytes >= BYTES_ON_THE_WAY) {
            // Read only half of the replies, so that the node stays busy meanwhile.
            read(way, way.sent.size() / 2);
        }
    }

    private static void requireLogin(IOException failure) throws IOException {
        if (failure instanceof RefusedByNodeException refused && refused.isForGood()) {
            throw refused;
        }
    }

    private void read(Way<T> way, int keep) throws IOException {
        while (way.sent.size() > keep) {
            Answer answer;
            try {
                answer = way.link.read();
            } catch (IOException e) {
                lost(way, e);
                return;
            }
            Command<T> done = way.sent.remove();
            way.bytes -= done.size();
            totalBytes -= done.size();
            outcome.answered(way.link.node(), done.about(), answer);
        }
    }

    /** Handles a lost connection. It is unknown which of its pending commands were executed. */
    private void lost(Way<T> way, IOException failure) {
        ways.remove(way.link.node());
        totalBytes -= way.bytes;
        way.link.close();
        way.sent.forEach(command -> outcome.lost(command.about(), true, failure));
    }

    /** Waits until every command has a reply or is reported as lost. */
    public void settle() throws IOException {
        for (Way<T> way : List.copyOf(ways.values())) {
            read(way, 0);
        }
    }

    @Override
    public void close() {
        ways.values().forEach(way -> way.link.close());
    }
}
