package io.slotkeeper.bus.connection;

import io.slotkeeper.bus.connection.ControlFrame.Kind;
import io.slotkeeper.bus.connection.MessageRouter.MessageHandler;
import io.slotkeeper.core.protocol.AgentScope;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One control connection to another process, and its state. Runs on the context of its {@link MessageRouter}. */
final class ControlConnection {
    private static final int SILENT_TICKS = 4;

    private static final Logger LOG = LoggerFactory.getLogger(ControlConnection.class);

    private final Context context;
    private final NetSocket socket;
    private final RemotePermissions permissions;
    private final int idleTimeoutTicks;
    private final Set<String> servedAddresses = new HashSet<>();
    private final Map<Long, Promise<byte[]>> pendingRequests = new HashMap<>();
    private final Map<Long, MessageHandler> seriesHandlers = new HashMap<>();
    private String processId = "";
    private int silentTicks;
    /**
     * Whether a frame was sent since the last tick. Any frame makes a {@link ControlFrame#ALIVE} keepalive unnecessary.
     */
    private boolean sentSinceTick;

    /**
     * The frames of the current event loop turn. They are written together, because a socket write costs both ends more
     * than all other processing of a message.
     */
    private Buffer unsent = Buffer.buffer();

    private boolean closing;
    private boolean violationLogged;

    /**
     * Wraps a newly opened socket.
     *
     * @param permissions the permissions of the remote process
     * @param idleTimeoutTicks the number of ticks without a received frame after which the connection is closed
     */
    ControlConnection(Context context, NetSocket socket, RemotePermissions permissions, int idleTimeoutTicks) {
        this.context = context;
        this.socket = socket;
        this.permissions = permissions;
        this.idleTimeoutTicks = idleTimeoutTicks;
    }

    /** Returns the ID of the remote process, or an empty string until its greeting has arrived. */
    String processId() {
        return processId;
    }

    /** Returns the handler of one incoming {@link Series}, which lasts as long as this connection. */
    MessageHandler handlerOf(long series, Function<Optional<AgentScope>, MessageHandler> factory) {
        return seriesHandlers.computeIfAbsent(series, _ -> factory.apply(permissions.scope()));
    }

    void onGreeting(String id) {
        processId = id;
    }

    /** Returns the addresses that the remote process serves. The router modifies this set. */
    Set<String> servedAddresses() {
        return servedAddresses;
    }

    void write(ControlFrame frame) {
        sentSinceTick = true;
        Framing.append(unsent, frame.encode());
        flush();
    }

    /**
     * Sends a frame that may be lost. Drops it if the write queue is full because the remote process is not reading.
     * Returns whether the frame is sent.
     */
    boolean writeOrDrop(byte[] encoded) {
        if (socket.writeQueueFull()) {
            return false;
        }
        sentSinceTick = true;
        if (unsent.length() == 0) {
            context.runOnContext(turn -> flush());
        }
        Framing.append(unsent, encoded);
        return true;
    }

    private void flush() {
        if (unsent.length() > 0) {
            Buffer messages = unsent;
            unsent = Buffer.buffer();
            socket.write(messages);
        }
    }

    void sendRequest(ControlFrame request, Promise<byte[]> reply) {
        pendingRequests.put(request.number(), reply);
        write(request);
    }

    void forgetRequest(long request) {
        pendingRequests.remove(request);
    }

    /** Completes a pending request with its reply. Ignores a reply whose request is no longer pending. */
    void onReply(ControlFrame frame) {
        Promise<byte[]> reply = pendingRequests.remove(frame.number());
        if (reply == null) {
            return;
        }
        if (frame.kind() == Kind.ANSWER) {
            reply.tryComplete(frame.body());
        } else if (frame.kind() == Kind.FAILURE) {
            reply.tryFail(new RequestFailedException(frame.text(), true));
        } else {
            reply.tryFail(new RequestFailedException("the remote process no longer serves this address", false));
        }
    }

    /**
     * Returns whether the remote process may send this frame. A forbidden frame is ignored instead of closing the
     * connection, because a newer release may send more kinds of messages. Only the first one is logged.
     */
    boolean checkPermitted(ControlFrame frame) {
        if (permissions.allows(frame)) {
            return true;
        }
        if (!violationLogged) {
            violationLogged = true;
            LOG.warn("{} has an agent's certificate, which does not allow {} {}", this, frame.kind(), frame.address());
        }
        if (frame.kind() == Kind.QUESTION) {
            write(ControlFrame.noHandler(frame.number()));
        }
        return false;
    }

    void onReceived() {
        silentTicks = 0;
    }

    /**
     * Returns whether nothing has arrived for more than a second, although both ends send at least one frame per tick.
     */
    boolean isSilent() {
        return silentTicks > SILENT_TICKS;
    }

    /**
     * Closes the connection after the idle timeout, and otherwise sends a keepalive if nothing else was sent. The event
     * loop reads pending data between two ticks, so a pause of this process does not count against the remote one.
     */
    void tick() {
        silentTicks++;
        if (silentTicks > idleTimeoutTicks) {
            close();
        } else if (!sentSinceTick) {
            writeOrDrop(ControlFrame.ALIVE);
        }
        sentSinceTick = false;
    }

    void close() {
        closing = true;
        flush();
        socket.close();
    }

    /** Returns whether the connection is being closed, so that further frames must be ignored. */
    boolean isClosing() {
        return closing;
    }

    /** Fails all pending requests after the connection has closed. */
    void onClosed() {
        List<Promise<byte[]>> open = List.copyOf(pendingRequests.values());
        pendingRequests.clear();
        open.forEach(reply ->
                reply.tryFail(new RequestFailedException("the connection closed before the reply arrived", true)));
    }

    @Override
    public String toString() {
        return socket.remoteAddress() + (processId.isEmpty() ? "" : " (" + processId + ")");
    }
}
