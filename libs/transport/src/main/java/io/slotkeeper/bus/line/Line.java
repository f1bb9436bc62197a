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

/** One connection to another process, and what is known of it. All on the context of its {@link Switchboard}. */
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
    /** Something was sent since the last tick, which says as much as {@link LineFrame#ALIVE}. */
    private boolean hasSpoken;

    /** Messages of this turn of the event loop: a write costs both ends more than all else that they do with one. */
    private Buffer unsent = Buffer.buffer();

    private boolean closing;
    private boolean refused;

    /**
     * A connection that has just been opened.
     *
     * @param rights of whoever is at the other end
     * @param patience ticks without a word after which nobody is there any more
     */
    Line(Context context, NetSocket socket, Rights rights, int patience) {
        this.context = context;
        this.socket = socket;
        this.rights = rights;
        this.patience = patience;
    }

    /** The id of the process at the other end; empty until it has introduced itself. */
    String process() {
        return process;
    }

    void introduced(String id) {
        process = id;
    }

    /** The addresses that the other end serves; for the switchboard to change. */
    Set<String> served() {
        return served;
    }

    void write(LineFrame frame) {
        hasSpoken = true;
        Framing.append(unsent, frame.encode());
        flush();
    }

    /** Sends what may as well be lost, unless the other end does not even read what it got before. Returns whether it is sent. */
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

    /** The answer to a question, unless nobody waits for it any more. */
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
            answer.tryFail(new LineException("the other process serves it no more", false));
        }
    }

    /** Whether the other end may say this. What it may not is passed over, and told of once: a newer release may say more. */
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

    /** Nothing has come for more than a second, although every end says something at each tick. */
    boolean isSilent() {
        return silentTicks > SILENT_TICKS;
    }

    /**
     * Says that this end is alive unless it has said something anyway, and gives up an end that said nothing for some ticks. Between two ticks the event loop has read what
     * was there, so a pause of this process is not held against the other.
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

    /** What still comes in is of no interest. */
    boolean isClosing() {
        return closing;
    }

    /** Whoever waits for an answer is told that none will come. */
    void closed() {
        List<Promise<byte[]>> open = List.copyOf(questions.values());
        questions.clear();
        open.forEach(
                answer -> answer.tryFail(new LineException("the connection broke before there was an answer", true)));
    }

    @Override
    public String toString() {
        return socket.remoteAddress() + (process.isEmpty() ? "" : " (" + process + ")");
    }
}
