package io.slotkeeper.coordinator.topology;

import io.slotkeeper.coordinator.topology.emulation.ClusterPicture;
import io.slotkeeper.coordinator.topology.emulation.Conversation;
import io.slotkeeper.coordinator.topology.emulation.SentinelEvents;
import io.slotkeeper.resp.Reply;
import io.slotkeeper.resp.ReplyEncoder;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one client connection to the topology port. Replies are written no faster than the client reads them. A
 * subscriber that does not read is disconnected instead of buffered for. Confined to the event loop of its socket.
 */
final class Client {
    private static final Logger LOG = LoggerFactory.getLogger(Client.class);
    private static final byte[] NOTHING = {};

    private final NetSocket socket;
    private final Conversation conversation;
    private final Supplier<ClusterPicture> picture;
    private Runnable heard = () -> {};
    private final CommandReader reader = new CommandReader();
    private byte[] chunk = NOTHING;
    private int at;

    /**
     * Creates the handler without reading from the socket.
     *
     * @param picture supplies the current topology for this client
     */
    Client(NetSocket socket, Conversation conversation, Supplier<ClusterPicture> picture) {
        this.socket = socket;
        this.conversation = conversation;
        this.picture = picture;
    }

    /** Sets a listener that is called after each command. */
    void onHeard(Runnable listener) {
        heard = listener;
    }

    /** Starts reading and answering commands. */
    void listen() {
        socket.handler(bytes -> {
            chunk = bytes.getBytes();
            at = 0;
            answerAll();
        });
        socket.drainHandler(drained -> answerAll());
        socket.resume();
    }

    private void answerAll() {
        try {
            while (at < chunk.length && !socket.writeQueueFull()) {
                at = reader.read(chunk, at);
                if (!reader.command().isEmpty()) {
                    answer(reader.command());
                }
            }
        } catch (IllegalArgumentException e) {
            LOG.debug("Redis protocol error from {}: {}", socket.remoteAddress(), e.getMessage());
            end(Reply.problem("ERR Protocol error: " + e.getMessage()));
            return;
        }
        if (at < chunk.length) {
            socket.pause();
        } else {
            chunk = NOTHING;
            socket.resume();
        }
    }

    private void answer(List<String> command) {
        conversation.answer(command, picture.get()).forEach(this::write);
        heard.run();
        if (conversation.isEnded()) {
            hearNoMore();
            socket.end();
        }
    }

    private void hearNoMore() {
        chunk = NOTHING;
        at = 0;
        socket.handler(rest -> {});
    }

    private void write(Reply reply) {
        socket.write(Buffer.buffer(ReplyEncoder.encode(reply, conversation.protocol())));
    }

    /** Sends a final reply and closes the connection. */
    void end(Reply last) {
        hearNoMore();
        socket.end(Buffer.buffer(ReplyEncoder.encode(last, conversation.protocol())));
    }

    boolean isSubscribed() {
        return conversation.isSubscribed();
    }

    /**
     * Sends an event if the client has subscribed to it. A client that does not read is disconnected, so it has to
     * reconnect and query the topology again.
     */
    void tell(SentinelEvents.Published event) {
        List<Reply> messages = conversation.told(event);
        if (!messages.isEmpty() && socket.writeQueueFull()) {
            LOG.info("Disconnecting subscriber {} from the topology port because it does not read its messages.", socket.remoteAddress());
            close();
            return;
        }
        messages.forEach(this::write);
    }

    void close() {
        socket.close();
    }
}
