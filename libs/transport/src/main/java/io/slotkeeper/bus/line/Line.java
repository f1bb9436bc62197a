package io.slotkeeper.bus.line;

import io.slotkeeper.bus.line.LineFrame.Kind;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One control connection to another process, and its state. Runs on the context of its {@link Switchboard}. */
final class Line {
    private static final int SILENT_TICKS = 4;

    private static final Logger LOG = LoggerFactory.getLogger(Line.class);

    private final Context context;
    private final NetSocket socket;
    private final Rights rights;
    private final int patience;
    private final Set<String> served = new HashSet<>();
    private final Map<Long, Promise<byte[]>> questions = new HashMap<>();
    private String process = "";
    private int silentTicks;
    /**
     * Whether a frame was sent since the last tick. Any frame makes a {@link LineFrame#ALIVE} keepalive unnecessary.
     */
    private boolean hasSpoken;

    /**
     * The frames of the current event loop turn. They are written together, because a socket write costs both ends more
     * than all other processing of a message.
     */
    private Buffer unsent = Buffer.buffer();

    private boolean closing;
    private boolean refused;

    /**
     * Wraps a newly opened socket.
     *
     * @param rights the permissions of the remote process
     * @param patience the number of ticks without a received frame after which the connection is closed
     */
    Line(Context context, NetSocket socket, Rights rights, int patience) {
        this.context = context;
        this.socket = socket;
        this.rights = rights;
        this.patience = patience;
    }

    /** Returns the ID of the remote process, or an empty string until its greeting has arrived. */
    String process() {
        return process;
    }

    void introduced(String id) {
        process = id;
    }

    /** Returns the addresses that the remote process serves. The router modifies this set. */
    Set<String> served() {
        return served;
    }

    void write(LineFrame frame) {
        hasSpoken = true;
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
        hasSpoken = true;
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

    void ask(LineFrame question, Promise<byte[]> answer) {
        questions.put(question.number(), answer);
        write(question);
    }

    void forget(long question) {
        questions.remove(question);
    }

    /** Completes a pending request with its reply. Ignores a reply whose request is no longer pending. */
    void answered(LineFrame frame) {
        Promise<byte[]> answer = questions.remove(frame.number());
        if (answer == null) {
            return;
        }
        if (frame.kind() == Kind.ANSWER) {
            answer.tryComplete(frame.body());
        } else if (frame.kind() == Kind.FAILURE) {
            answer.tryFail(new LineException(frame.text(), true));
        } else {
            answer.tryFail(new LineException("the remote process no longer serves this address", false));
        }
    }

    /**
     * Returns whether the remote process may send this frame. A forbidden frame is ignored instead of closing the
     * connection, because a newer release may send more kinds of messages. Only the first one is logged.
     */
    boolean may(LineFrame frame) {
        if (rights.allow(frame)) {
            return true;
        }
        if (!refused) {
            refused = true;
            LOG.warn("{} has an agent's certificate, which does not allow {} {}", this, frame.kind(), frame.address());
        }
        if (frame.kind() == Kind.QUESTION) {
            write(LineFrame.nobody(frame.number()));
        }
        return false;
    }

    void heard() {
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
        if (silentTicks > patience) {
            close();
        } else if (!hasSpoken) {
            writeOrDrop(LineFrame.ALIVE);
        }
        hasSpoken = false;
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
    void closed() {
        List<Promise<byte[]>> open = List.copyOf(questions.values());
        questions.clear();
        open.forEach(
                answer -> answer.tryFail(new LineException("the connection closed before the reply arrived", true)));
    }

    @Override
    public String toString() {
        return socket.remoteAddress() + (process.isEmpty() ? "" : " (" + process + ")");
    }
}
