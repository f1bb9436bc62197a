package io.slotkeeper.transfer.backup;

import io.slotkeeper.resp.ServerReply;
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
 * Commands for the same slot and database are executed in order. Each database has its own connection, because the
 * commands behind a pipelined {@code SELECT} that fails would change another database. Used by one thread.
 *
 * @param <T> the caller's context for a command
 */
public final class KeyedPipeline<T> implements Closeable {
    private static final int MAX_COMMANDS_IN_FLIGHT = 1000;
    private static final long MAX_BYTES_IN_FLIGHT = 4 << 20;
    /** The limit for all nodes together. */
    private static final long MAX_TOTAL_BYTES_IN_FLIGHT = 16 << 20;

    /** The limit for connections to databases other than 0. */
    private static final int MAX_DATABASE_CONNECTIONS = 64;

    private final RestoreTarget target;
    private final Listener<T> listener;
    private final Map<Route, Connection<T>> connections = new HashMap<>();
    private long totalBytes;

    /**
     * Receives the outcome of each command.
     *
     * @param <T> the caller's context for a command
     */
    public interface Listener<T> {
        /** Called with the node's reply, which may be an error. An exception from this method aborts the sending. */
        void onReply(ShardNode node, T context, ServerReply reply) throws IOException;

        /**
         * Called if the command got no reply.
         *
         * @param sent whether the node may have executed the command
         */
        default void onLost(T context, boolean sent, IOException cause) {}
    }

    private record Command<T>(T context, long size) {}

    private record Route(ShardNode node, int database) {}

    /** A connection to one node, and the commands that await its reply. */
    private static final class Connection<T> {
        private final Route route;
        private final NodeLink link;
        private final Deque<Command<T>> sent = new ArrayDeque<>();
        private long bytes;

        Connection(Route route, NodeLink link) {
            this.route = route;
            this.link = link;
        }
    }

    /** Creates a pipeline that connects to each node on first use. */
    public KeyedPipeline(RestoreTarget target, Listener<T> listener) {
        this.target = target;
        this.listener = listener;
    }

    /**
     * Sends a command. If many commands are in flight, it first reads replies to earlier ones.
     *
     * @param size the approximate size of the command in bytes
     * @throws IOException if the node refuses the login or lacks the database, or the listener throws
     */
    public void send(int database, int slot, T context, long size, byte[]... words) throws IOException {
        Route route = new Route(target.owner(slot), database);
        Connection<T> connection = connections.get(route);
        if (connection == null && database != 0 && connections.size() > MAX_DATABASE_CONNECTIONS) {
            drain();
            close();
        }
        try {
            if (connection == null) {
                connection = new Connection<>(route, target.connect(route.node(), database));
                connections.put(route, connection);
            }
            connection.sent.add(new Command<>(context, size));
            connection.bytes += size;
            totalBytes += size;
            connection.link.send(words);
        } catch (IOException e) {
            if (connection != null) {
                onLost(connection, e);
            } else if (e instanceof RestoreFailure || RefusedByNodeException.isAuthError(e)) {
                throw e;
            } else {
                listener.onLost(context, false, e);
            }
            return;
        }
        if (totalBytes >= MAX_TOTAL_BYTES_IN_FLIGHT) {
            drain();
        } else if (connection.sent.size() >= MAX_COMMANDS_IN_FLIGHT || connection.bytes >= MAX_BYTES_IN_FLIGHT) {
            // Read only half of the replies, so that the node stays busy meanwhile.
            read(connection, connection.sent.size() / 2);
        }
    }

    private void read(Connection<T> connection, int keep) throws IOException {
        while (connection.sent.size() > keep) {
            ServerReply reply;
            try {
                reply = connection.link.read();
            } catch (IOException e) {
                onLost(connection, e);
                return;
            }
            Command<T> done = connection.sent.remove();
            connection.bytes -= done.size();
            totalBytes -= done.size();
            listener.onReply(connection.link.node(), done.context(), reply);
        }
    }

    /** Handles a lost connection. It is unknown which of its pending commands were executed. */
    private void onLost(Connection<T> connection, IOException failure) {
        connections.remove(connection.route);
        totalBytes -= connection.bytes;
        connection.link.close();
        connection.sent.forEach(command -> listener.onLost(command.context(), true, failure));
    }

    /** Waits until every command has a reply or is reported as lost. */
    public void drain() throws IOException {
        for (Connection<T> connection : List.copyOf(connections.values())) {
            read(connection, 0);
        }
    }

    @Override
    public void close() {
        connections.values().forEach(connection -> connection.link.close());
        connections.clear();
    }
}
