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
 * Sends commands to the primaries that own their slots, many on their way at a time. What becomes of each is told once. Commands for the same
 * slot are carried out in their order. Used by one thread.
 *
 * @param <T> what a command is about
 */
public final class KeyedPipeline<T> implements Closeable {
    private static final int COMMANDS_ON_THE_WAY = 1000;
    private static final long BYTES_ON_THE_WAY = 4 << 20;
    /** For all nodes together. */
    private static final long TOTAL_BYTES_ON_THE_WAY = 16 << 20;

    private final RestoreTarget target;
    private final Outcome<T> outcome;
    private final Map<ShardNode, Way<T>> ways = new HashMap<>();
    private long totalBytes;

    /**
     * Hears what has become of the commands.
     *
     * @param <T> what they are about
     */
    public interface Outcome<T> {
        /** The node has answered, maybe by an error. What this throws ends the sending. */
        void answered(ShardNode node, T about, Answer answer) throws IOException;

        /**
         * There is no answer.
         *
         * @param sent whether the node may have carried it out
         */
        void lost(T about, boolean sent, IOException why);
    }

    private record Command<T>(T about, long size) {}

    /** A connection to one node, and the commands that it has not answered yet. */
    private static final class Way<T> {
        private final NodeLink link;
        private final Deque<Command<T>> sent = new ArrayDeque<>();
        private long bytes;

        Way(NodeLink link) {
            this.link = link;
        }
    }

    /** Connects when there is something to send. */
    public KeyedPipeline(RestoreTarget target, Outcome<T> outcome) {
        this.target = target;
        this.outcome = outcome;
    }

    /**
     * Sends a command, and waits for the answers to earlier ones when many are on their way.
     *
     * @param size of its words, roughly
     * @throws IOException if the node refuses the login, or the listener throws it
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
            // Half of them, so that the node has something to do meanwhile.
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

    /** The connection broke: nobody knows how many of its commands were carried out. */
    private void lost(Way<T> way, IOException failure) {
        ways.remove(way.link.node());
        totalBytes -= way.bytes;
        way.link.close();
        way.sent.forEach(command -> outcome.lost(command.about(), true, failure));
    }

    /** Waits until every command has its answer, or is lost. */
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
