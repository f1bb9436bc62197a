package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.Credentials;
import io.slotkeeper.agent.node.FreeMemory;
import io.slotkeeper.core.protocol.MoveProblem;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Asks a target how much memory it has left, the more often the less there is. Copies stop before the target evicts keys for them, or
 * refuses its clients' writes: both happen without an answer to who copies.
 *
 * <p>On a connection of its own, so that the answer does not stand behind the keys. All on the agent's event loop.
 */
final class TargetMemory {
    private static final String NAME = "slotkeeper-memory-watch";
    private static final Buffer QUESTION = Dialogue.bufferOf(new RespWriter().command("INFO", "memory"));
    /** Of what is left, one part in so many may be used before the next answer. */
    private static final long PARTS = 4;

    private static final long LEAST_STEP = 8 << 10;
    private static final long LONGEST_STEP = 4 << 20;

    private final NetSocket target;
    private final Runnable answered;
    private final Consumer<String> failed;
    private final StringBuilder answer = new StringBuilder();
    private boolean asking;
    /** Sent when the last question was asked, and when the one before. */
    private long askedBytes;

    private long askedBeforeBytes;
    private long step;
    /** What was left by the last answer; empty when the target has no limit. */
    private Optional<FreeMemory> left = Optional.empty();
    /** What a byte that was sent takes at the target: values are compressed on their way. Much, until something has arrived. */
    private double growth = 100;

    private boolean measured;

    private TargetMemory(NetSocket target, Runnable answered, Consumer<String> failed) {
        this.target = target;
        this.answered = answered;
        this.failed = failed;
    }

    /**
     * Begins to watch.
     *
     * @param target a connection of its own
     * @param answered hears that more may be sent
     * @param failed hears why nothing more may be sent; once
     */
    static Future<TargetMemory> begin(
            NetSocket target, Optional<Credentials> credentials, Runnable answered, Consumer<String> failed) {
        return Dialogue.named(target, credentials, NAME).map(in -> {
            TargetMemory memory = new TargetMemory(target, answered, failed);
            target.handler(memory::read);
            target.closeHandler(end -> failed.accept("the connection that watches the target's memory broke"));
            return memory;
        });
    }

    /** Whether more may be sent now; if not, the next answer tells. */
    boolean mayTake(long sentBytes) {
        if (sentBytes - askedBytes >= step / 2) {
            ask(sentBytes);
        }
        return sentBytes < answeredBytes() + step;
    }

    /** Sent when the question was asked that has been answered last. */
    private long answeredBytes() {
        return asking ? askedBeforeBytes : askedBytes;
    }

    /**
     * Why one value must not be sent, whose size was not known when it was asked for. It takes its room twice: a server that has read a
     * large argument makes a buffer for another one, and evicts keys for both.
     */
    Optional<String> objection(long sentBytes, long length) {
        if (left.isEmpty()
                || sentBytes - answeredBytes() + 2 * length <= left.get().bytes()) {
            return Optional.empty();
        }
        return Optional.of(MoveProblem.TARGET_OUT_OF_MEMORY.say("a key of " + length
                + " bytes needs twice that while it comes in, and the target has room for "
                + left.get().bytes()
                + "; with more " + left.get().consequence()));
    }

    /** Whether the target has a {@code maxmemory}. */
    boolean isLimited() {
        return left.isPresent();
    }

    /** Clients may have filled the target meanwhile. It also keeps the connection, which the server closes when it is quiet for long. */
    void look() {
        ask(askedBytes);
    }

    private void ask(long sentBytes) {
        if (!asking) {
            asking = true;
            askedBeforeBytes = askedBytes;
            askedBytes = sentBytes;
            target.write(QUESTION);
        }
    }

    private void read(Buffer chunk) {
        answer.append(chunk.toString(StandardCharsets.ISO_8859_1));
        int start = answer.indexOf("\r\n") + 2;
        if (Dialogue.isBusy(answer.toString())) {
            failed.accept("the target runs a long script, or reads its data");
        } else if (answer.charAt(0) == '-') {
            // Who may not ask is not told; the target's own refusals remain.
            take(Optional.empty());
        } else if (start > 1 && answer.length() >= start + Integer.parseInt(answer.substring(1, start - 2)) + 2) {
            take(FreeMemory.parse(answer.substring(start)));
        }
    }

    private void take(Optional<FreeMemory> free) {
        answer.setLength(0);
        asking = false;
        Optional<FreeMemory> before = left;
        left = free;
        if (free.isEmpty()) {
            step = LONGEST_STEP;
            answered.run();
            return;
        }
        long leftBytes = free.get().bytes();
        before.ifPresent(then -> measure(then.bytes() - leftBytes));
        long next = (long) (leftBytes / (PARTS * growth));
        if (leftBytes == 0 || (measured && next < LEAST_STEP)) {
            failed.accept(
                    MoveProblem.TARGET_OUT_OF_MEMORY.say("the target has next to nothing left of its maxmemory of "
                            + free.get().limit() + " bytes; with more keys "
                            + free.get().consequence()));
        } else {
            step = Math.max(LEAST_STEP, Math.min(LONGEST_STEP, next));
            answered.run();
        }
    }

    private void measure(long usedBytes) {
        long sent = askedBytes - askedBeforeBytes;
        if (sent > 0) {
            growth = Math.max(1, Math.max(measured ? growth / 2 : 1, (double) usedBytes / sent));
            measured = true;
        }
    }
}
