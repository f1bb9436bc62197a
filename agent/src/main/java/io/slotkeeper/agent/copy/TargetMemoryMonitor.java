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
final class TargetMemoryMonitor {
    private static final String CONNECTION_NAME = "slotkeeper-memory-watch";
    private static final Buffer INFO_MEMORY = RawCommands.bufferOf(new RespWriter().command("INFO", "memory"));
    /** At most 1/n of the free memory may be used before the next reply. */
    private static final long FREE_MEMORY_DIVISOR = 4;

    private static final long MIN_STEP_BYTES = 8 << 10;
    private static final long MAX_STEP_BYTES = 4 << 20;

    private final NetSocket target;
    private final Runnable readyListener;
    private final Consumer<String> failureListener;
    private final StringBuilder reply = new StringBuilder();
    private boolean pollPending;
    /** The number of bytes that had been sent at the last poll. The next field holds the same for the poll before. */
    private long sentAtLastPoll;

    private long sentAtPreviousPoll;
    private long stepBytes;
    /** The free memory according to the last reply; empty if the target has no limit. */
    private Optional<FreeMemory> freeMemory = Optional.empty();
    /**
     * The bytes of target memory used for each byte sent. Values are compressed in transit, so the estimate starts high
     * until it is measured.
     */
    private double expansionFactor = 100;

    private boolean measured;

    private TargetMemoryMonitor(NetSocket target, Runnable readyListener, Consumer<String> failureListener) {
        this.target = target;
        this.readyListener = readyListener;
        this.failureListener = failureListener;
    }

    /**
     * Starts monitoring.
     *
     * @param target a dedicated connection to the target
     * @param readyListener called when more keys may be sent
     * @param failureListener called once with the reason why no more keys may be sent
     */
    static Future<TargetMemoryMonitor> start(
            NetSocket target,
            Optional<Credentials> credentials,
            Runnable readyListener,
            Consumer<String> failureListener) {
        return RawCommands.logInToTarget(target, credentials, CONNECTION_NAME).map(in -> {
            TargetMemoryMonitor memory = new TargetMemoryMonitor(target, readyListener, failureListener);
            target.handler(memory::read);
            target.closeHandler(
                    end -> failureListener.accept("the connection that monitors the target's memory was closed"));
            return memory;
        });
    }

    /**
     * Returns whether more keys may be sent now, and polls the target if a poll is due. After false, the caller must
     * wait for the next reply.
     */
    boolean checkMaySend(long sentBytes) {
        if (sentBytes - sentAtLastPoll >= stepBytes / 2) {
            sendPoll(sentBytes);
        }
        return sentBytes < sentAtAnsweredPoll() + stepBytes;
    }

    /** Returns the number of bytes that had been sent at the last poll that has a reply. */
    private long sentAtAnsweredPoll() {
        return pollPending ? sentAtPreviousPoll : sentAtLastPoll;
    }

    /**
     * Returns why a value must not be sent, or empty if it fits. The size of a value is known only once its
     * {@code DUMP} reply starts. A value needs twice its size: a server that has read a large argument allocates a
     * buffer for another one, and evicts keys for both.
     */
    Optional<String> rejectionReason(long sentBytes, long length) {
        if (freeMemory.isEmpty()
                || sentBytes - sentAtAnsweredPoll() + 2 * length
                        <= freeMemory.get().bytes()) {
            return Optional.empty();
        }
        return Optional.of(MoveProblem.TARGET_OUT_OF_MEMORY.message("a key of " + length
                + " bytes needs twice that much memory while it is transferred, but the target has room for only "
                + freeMemory.get().bytes() + " bytes; beyond that "
                + freeMemory.get().consequence()));
    }

    /** Returns whether the target has a {@code maxmemory}. */
    boolean isLimited() {
        return freeMemory.isPresent();
    }

    /**
     * Polls the target, because its clients may have used memory meanwhile. This also keeps the server from closing the
     * idle connection.
     */
    void poll() {
        sendPoll(sentAtLastPoll);
    }

    private void sendPoll(long sentBytes) {
        if (!pollPending) {
            pollPending = true;
            sentAtPreviousPoll = sentAtLastPoll;
            sentAtLastPoll = sentBytes;
            target.write(INFO_MEMORY);
        }
    }

    private void read(Buffer chunk) {
        reply.append(chunk.toString(StandardCharsets.ISO_8859_1));
        int start = reply.indexOf("\r\n") + 2;
        if (RawCommands.isBusy(reply.toString())) {
            failureListener.accept("the target is running a long script (BUSY) or loading its data (LOADING)");
        } else if (reply.charAt(0) == '-') {
            // INFO was refused, so the limit is unknown. The target's own OOM errors still stop the copy.
            update(Optional.empty());
        } else if (start > 1 && reply.length() >= start + Integer.parseInt(reply.substring(1, start - 2)) + 2) {
            update(FreeMemory.parse(reply.substring(start)));
        }
    }

    private void update(Optional<FreeMemory> free) {
        reply.setLength(0);
        pollPending = false;
        Optional<FreeMemory> before = freeMemory;
        freeMemory = free;
        if (free.isEmpty()) {
            stepBytes = MAX_STEP_BYTES;
            readyListener.run();
            return;
        }
        long leftBytes = free.get().bytes();
        before.ifPresent(previous -> updateExpansionFactor(previous.bytes() - leftBytes));
        long next = (long) (leftBytes / (FREE_MEMORY_DIVISOR * expansionFactor));
        if (leftBytes == 0 || (measured && next < MIN_STEP_BYTES)) {
            failureListener.accept(
                    MoveProblem.TARGET_OUT_OF_MEMORY.message("the target has almost reached its maxmemory of "
                            + free.get().limit() + " bytes; with more keys "
                            + free.get().consequence()));
        } else {
            stepBytes = Math.max(MIN_STEP_BYTES, Math.min(MAX_STEP_BYTES, next));
            readyListener.run();
        }
    }

    private void updateExpansionFactor(long usedBytes) {
        long sent = sentAtLastPoll - sentAtPreviousPoll;
        if (sent > 0) {
            expansionFactor = Math.max(1, Math.max(measured ? expansionFactor / 2 : 1, (double) usedBytes / sent));
            measured = true;
        }
    }
}
