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
 * Polls the target's free memory, more often as it shrinks. The copy must stop before the target evicts keys or refuses
 * its clients' writes, and the copy's own replies reveal neither.
 *
 * <p>The monitor uses a dedicated connection, so that its replies do not queue behind the keys. Runs on the agent's
 * event loop.
 */
final class TargetMemory {
    private static final String NAME = "slotkeeper-memory-watch";
    private static final Buffer QUESTION = Dialogue.bufferOf(new RespWriter().command("INFO", "memory"));
    /** At most 1/n of the free memory may be used before the next reply. */
    private static final long PARTS = 4;

    private static final long LEAST_STEP = 8 << 10;
    private static final long LONGEST_STEP = 4 << 20;

    private final NetSocket target;
    private final Runnable answered;
    private final Consumer<String> failed;
    private final StringBuilder answer = new StringBuilder();
    private boolean asking;
    /** The number of bytes that had been sent at the last poll. The next field holds the same for the poll before. */
    private long askedBytes;

    private long askedBeforeBytes;
    private long step;
    /** The free memory according to the last reply; empty if the target has no limit. */
    private Optional<FreeMemory> left = Optional.empty();
    /**
     * The bytes of target memory used for each byte sent. Values are compressed in transit, so the estimate starts high
     * until it is measured.
     */
    private double growth = 100;

    private boolean measured;

    private TargetMemory(NetSocket target, Runnable answered, Consumer<String> failed) {
        this.target = target;
        this.answered = answered;
        this.failed = failed;
    }

    /**
     * Starts monitoring.
     *
     * @param target a dedicated connection to the target
     * @param answered called when more keys may be sent
     * @param failed called once with the reason why no more keys may be sent
     */
    static Future<TargetMemory> begin(
            NetSocket target, Optional<Credentials> credentials, Runnable answered, Consumer<String> failed) {
        return Dialogue.named(target, credentials, NAME).map(in -> {
            TargetMemory memory = new TargetMemory(target, answered, failed);
            target.handler(memory::read);
            target.closeHandler(end -> failed.accept("the connection that monitors the target's memory was closed"));
            return memory;
        });
    }

    /**
     * Returns whether more keys may be sent now, and polls the target if a poll is due. After false, the caller must
     * wait for the next reply.
     */
    boolean mayTake(long sentBytes) {
        if (sentBytes - askedBytes >= step / 2) {
            ask(sentBytes);
        }
        return sentBytes < answeredBytes() + step;
    }

    /** Returns the number of bytes that had been sent at the last poll that has a reply. */
    private long answeredBytes() {
        return asking ? askedBeforeBytes : askedBytes;
    }

    /**
     * Returns why a value must not be sent, or empty if it fits. The size of a value is known only once its
     * {@code DUMP} reply starts. A value needs twice its size: a server that has read a large argument allocates a
     * buffer for another one, and evicts keys for both.
     */
    Optional<String> objection(long sentBytes, long length) {
        if (left.isEmpty()
                || sentBytes - answeredBytes() + 2 * length <= left.get().bytes()) {
            return Optional.empty();
        }
        return Optional.of(MoveProblem.TARGET_OUT_OF_MEMORY.say("a key of " + length + " bytes needs twice that much memory while it is transferred, but the target has room for only " + left.get().bytes() + " bytes; beyond that " + left.get().consequence()));
    }

    /** Returns whether the target has a {@code maxmemory}. */
    boolean isLimited() {
        return left.isPresent();
    }

    /**
     * Polls the target, because its clients may have used memory meanwhile. This also keeps the server from closing the
     * idle connection.
     */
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
            failed.accept("the target is running a long script (BUSY) or loading its data (LOADING)");
        } else if (answer.charAt(0) == '-') {
            // INFO was refused, so the limit is unknown. The target's own OOM errors still stop the copy.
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
                    MoveProblem.TARGET_OUT_OF_MEMORY.say("the target has almost reached its maxmemory of " + free.get().limit() + " bytes; with more keys " + free.get().consequence()));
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
