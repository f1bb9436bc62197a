package io.slotkeeper.coordinator.topology;

import io.slotkeeper.coordinator.topology.emulation.ClientSession;
import io.slotkeeper.coordinator.topology.emulation.SentinelEvents;
import io.slotkeeper.coordinator.topology.emulation.TopologyCommand;
import io.slotkeeper.coordinator.topology.emulation.TopologyView;
import io.slotkeeper.resp.Reply;
import io.slotkeeper.resp.ReplyEncoder;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Handles one client connection to the topology port. Replies are written no faster than the client reads them. A
 * subscriber that does not read is disconnected instead of buffered for. Confined to the event loop of its socket.
 */
final class TopologyConnection {
    private static final Logger LOG = LoggerFactory.getLogger(TopologyConnection.class);
    private static final byte[] EMPTY = {};

    private final NetSocket socket;
    private final ClientSession session;
    private final Supplier<TopologyView> topology;
    private final Consumer<TopologyConnection> onCommand;
    private final CommandReader reader = new CommandReader();
    private byte[] chunk = EMPTY;
    private int position;

    /** Whether a reply is pending. Later commands wait, so that the replies stay in order. */
    private boolean waiting;

    /**
     * Creates the handler without reading from the socket.
     *
     * @param topology supplies the current topology for this client
     * @param onCommand called after each command
     */
    TopologyConnection(
            NetSocket socket,
            ClientSession session,
            Supplier<TopologyView> topology,
            Consumer<TopologyConnection> onCommand) {
        this.onCommand = onCommand;
        this.socket = socket;
        this.session = session;
        this.topology = topology;
    }

    /** Starts reading and answering commands. */
    void listen() {
        socket.handler(bytes -> {
            chunk = bytes.getBytes();
            position = 0;
            answerAll();
        });
        socket.drainHandler(drained -> answerAll());
        socket.resume();
    }

    private void answerAll() {
        try {
            while (position < chunk.length && !waiting && !socket.writeQueueFull()) {
                position = reader.read(chunk, position);
                reader.command().ifPresent(this::answer);
            }
        } catch (IllegalArgumentException e) {
            LOG.debug("Redis protocol error from {}: {}", socket.remoteAddress(), e.getMessage());
            end(Reply.error("ERR Protocol error: " + e.getMessage()));
            return;
        } catch (RuntimeException e) {
            fail(e);
            return;
        }
        if (position < chunk.length || waiting) {
            socket.pause();
        } else {
            chunk = EMPTY;
            socket.resume();
        }
    }

    /** Closes the connection, because the client would otherwise wait for its reply forever. */
    private void fail(Throwable failure) {
        LOG.error("Failed to answer a command from {} on the topology port", socket.remoteAddress(), failure);
        end(Reply.error("ERR internal error; see the coordinator's log"));
    }

    private void onLateReplies(List<Reply> replies) {
        replies.forEach(this::write);
        waiting = false;
        answerAll();
    }

    private void answer(TopologyCommand command) {
        Future<List<Reply>> replies = session.answer(command, topology.get());
        if (replies.succeeded()) {
            replies.result().forEach(this::write);
        } else {
            waiting = true;
            replies.onSuccess(this::onLateReplies).onFailure(this::fail);
        }
        onCommand.accept(this);
        if (session.isEnded()) {
            discardInput();
            socket.end();
        }
    }

    private void discardInput() {
        chunk = EMPTY;
        position = 0;
        socket.handler(rest -> {});
    }

    private void write(Reply reply) {
        socket.write(Buffer.buffer(ReplyEncoder.encode(reply, session.protocol())));
    }

    /** Sends a final reply and closes the connection. */
    void end(Reply last) {
        discardInput();
        socket.end(Buffer.buffer(ReplyEncoder.encode(last, session.protocol())));
    }

    boolean isSubscribed() {
        return session.isSubscribed();
    }

    /**
     * Sends an event if the client has subscribed to it. A client that does not read is disconnected, so it has to
     * reconnect and query the topology again.
     */
    void sendEvent(SentinelEvents.Published event) {
        List<Reply> messages = session.messagesFor(event);
        if (!messages.isEmpty() && socket.writeQueueFull()) {
            LOG.info(
                    "Disconnecting subscriber {} from the topology port because it does not read its messages.",
                    socket.remoteAddress());
            close();
            return;
        }
        messages.forEach(this::write);
    }

    void close() {
        socket.close();
    }
}
