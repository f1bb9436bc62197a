package io.slotkeeper.transfer.importer;

import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.node.NodeLink;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.Closeable;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/**
 * A connection on which a server reports changed keys by keyspace notifications. Modules need not send notifications,
 * so {@code CLIENT TRACKING} is enabled too on a server with modules. One thread reads, and one thread at a time sends.
 */
final class NotificationChannel implements Closeable {
    private static final String CHANNEL_PREFIX = "__keyspace@";
    private static final String KEY_SEPARATOR = "__:";

    /** Matches any module except {@code lua}, as which Valkey 9.1 lists its own scripting engine. */
    private static final Pattern MODULE = Pattern.compile("module:name=(?!lua,)");

    private final NodeLink link;
    private final boolean tracks;

    interface Listener {
        void changed(SourceKey key);

        /** Called for a tracking message, which does not name the database. */
        void changedInAnyDatabase(byte[] name);

        /** Called when a barrier returns; see {@link NotificationChannel#sendBarrier}. */
        void onBarrier(long barrier);
    }

    private NotificationChannel(NodeLink link, boolean tracks) {
        this.link = link;
        this.tracks = tracks;
    }

    static NotificationChannel open(ShardNode node, NodeAccess access) throws IOException {
        NodeLink link = NodeLink.open(node, access);
        try {
            boolean tracks = hasModules(link) && tryEnableTracking(link);
            link.require("PSUBSCRIBE", CHANNEL_PREFIX + "*" + KEY_SEPARATOR + "*");
            if (tracks) {
                // The reply arrives among the notifications, and read() ignores it.
                link.send(RespWriter.bytes("SUBSCRIBE"), RespWriter.bytes("__redis__:invalidate"));
                link.flush();
            }
            link.expectIdleReads();
            return new NotificationChannel(link, tracks);
        } catch (IOException e) {
            link.close();
            throw e;
        }
    }

    private static boolean hasModules(NodeLink link) throws IOException {
        return MODULE.matcher(link.ask("INFO", "modules").text()).find();
    }

    private static boolean tryEnableTracking(NodeLink link) throws IOException {
        long self = link.ask("CLIENT", "ID").integer();
        return self >= 0
                && !link.ask("CLIENT", "TRACKING", "ON", "BCAST", "REDIRECT", Long.toString(self))
                        .isError();
    }

    /** Returns whether tracking is enabled, so that changes by modules are reported even without a notification. */
    boolean tracks() {
        return tracks;
    }

    /** Waits for one message and passes it to the listener. */
    void read(Listener listener) throws IOException {
        List<ServerReply> words = link.read().elements();
        switch (words.isEmpty() ? "" : words.get(0).text()) {
            case "pmessage" -> listener.changed(keyOf(words.get(2).bytes()));
            case "message" -> words.get(2).elements().forEach(name -> listener.changedInAnyDatabase(name.bytes()));
            case "pong" -> listener.onBarrier(words.get(1).integer());
            default -> {
                // The reply to SUBSCRIBE.
            }
        }
    }

    private static SourceKey keyOf(byte[] channel) {
        int at = CHANNEL_PREFIX.length();
        int database = 0;
        while (channel[at] != '_') {
            database = 10 * database + channel[at++] - '0';
        }
        return new SourceKey(database, Arrays.copyOfRange(channel, at + KEY_SEPARATOR.length(), channel.length));
    }

    /**
     * Sends a {@code PING} as a barrier. Its reply arrives after the notifications of all writes that the server has
     * acknowledged, because the server sends tracking messages at the end of each event loop iteration.
     */
    void sendBarrier(long barrier) {
        try {
            link.send(RespWriter.bytes("PING"), RespWriter.bytes(Long.toString(barrier)));
            link.flush();
        } catch (IOException e) {
            // The reading thread notices the closed connection and reports the failure.
            link.close();
        }
    }

    @Override
    public void close() {
        link.close();
    }
}
