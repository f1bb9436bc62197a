package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.Pipeline;
import io.slotkeeper.core.migrate.CopyFlowControl;
import io.slotkeeper.resp.RespParser;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.net.NetSocket;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Copies keys from one node to another. It runs {@code PTTL} and {@code DUMP} on the source, and then {@code RESTORE}
 * on the target, or {@code UNLINK} if the key no longer exists. Values of any size are streamed through as they arrive.
 * The target receives keys in the order in which they were read, so the last copy of a key is the newest.
 *
 * <p>The pump owns both connections. Runs on the agent's event loop.
 */
final class KeyPump {
    private static final byte[] PTTL = RespWriter.commandPrefix(2, "PTTL");
    private static final byte[] DUMP = RespWriter.commandPrefix(2, "DUMP");
    private static final byte[] RESTORE = RespWriter.commandPrefix(5, "RESTORE-ASKING");
    private static final byte[] REPLACE = RespWriter.bytes("REPLACE");
    private static final byte[] ASKING = RespWriter.commandPrefix(1, "ASKING");
    private static final byte[] UNLINK = RespWriter.commandPrefix(2, "UNLINK");
    private static final byte[] NO_EXPIRY = {'0'};
    private static final byte[] LINE_BREAK = {'\r', '\n'};

    /** Caps the TTL. The target adds its current time to the TTL, and silently creates no key if the sum overflows. */
    private static final long MAX_TTL_MILLIS = Long.MAX_VALUE / 2;

    /** Supplies the keys, and receives the progress of the copy. */
    interface Listener {
        /**
         * Returns the next key, or empty if none is ready; {@link #pump} must then be called again later.
         *
         * @param idle whether the target has acknowledged all earlier keys
         */
        Optional<byte[]> nextKey(boolean idle);

        /** Returns why a value of this many bytes must not be sent, or empty if it may be sent. */
        Optional<String> rejectionReason(long length);

        /** Called when the target has acknowledged some keys. */
        void onKeysAcknowledged();

        /** Called at most once, when the copy has failed. */
        void onFailure(String reason);
    }

    private final NetSocket source;
    private final NetSocket target;
    private final Listener listener;
    private final CopyFlowControl flowControl;
    private final ReplyLatencySampler sourceTimer = new ReplyLatencySampler(CopyFlowControl.Side.SOURCE);
    private final ReplyLatencySampler targetTimer = new ReplyLatencySampler(CopyFlowControl.Side.TARGET);

    private final Deque<byte[]> dumped = new ArrayDeque<>();
    /**
     * Both buffers are reused, because the agent's heap is small and each garbage collection occupies a CPU for
     * milliseconds.
     */
    private final RespWriter toSource = new RespWriter();

    private final RespWriter toTarget = new RespWriter();
    private final RespParser sourceLine = new RespParser();
    private final RespParser targetLine = new RespParser();
    /** Whether the {@code PTTL} reply for the next key has arrived. */
    private boolean ttlKnown;

    private long ttlMillis;
    /** The number of replies that the target still has to send. */
    private long pendingReplies;

    private Optional<Promise<Long>> pendingWait = Optional.empty();
    private double averageKeyBytes = 1024;

    private long bytes;
    private boolean stopped;

    KeyPump(NetSocket source, NetSocket target, CopyFlowControl flowControl, Listener listener) {
        this.source = source;
        this.target = target;
        this.listener = listener;
        this.flowControl = flowControl;

        source.handler(chunk -> parse(chunk, this::onSourceChunk));
        target.handler(chunk -> parse(chunk, this::onTargetChunk));
        source.closeHandler(end -> fail(DisconnectTracker.SOURCE_CLOSED));
        target.closeHandler(end -> fail(DisconnectTracker.TARGET_CLOSED));
        source.exceptionHandler(e -> fail(DisconnectTracker.SOURCE_CLOSED + ": " + e.getMessage()));
        target.exceptionHandler(e -> fail(DisconnectTracker.TARGET_CLOSED + ": " + e.getMessage()));
    }

    /** Returns whether the target has acknowledged all keys and no {@code WAIT} is pending. */
    boolean isIdle() {
        return dumped.isEmpty() && pendingReplies == 0 && pendingWait.isEmpty();
    }

    /** Returns the total size of the values that were sent. */
    long bytes() {
        return bytes;
    }

    void close() {
        stopped = true;
        source.close();
        target.close();
    }

    /** Starts copying more keys, up to the limit for keys in flight. */
    void pump() {
        int part = flowControl.nextChunk(dumped.size() + pendingReplies, averageKeyBytes);
        if (stopped || pendingWait.isPresent() || part == 0) {
            return;
        }
        RespWriter out = toSource.clear();
        for (int i = part; i > 0; i--) {
            Optional<byte[]> key = listener.nextKey(isIdle());
            if (key.isEmpty()) {
                break;
            }
            dumped.add(key.get());
            out.raw(PTTL).bulkString(key.get());
            out.raw(DUMP).bulkString(key.get());
        }
        if (!out.isEmpty()) {
            Pipeline.write(source, out);
            sourceTimer.onRequestsSent(dumped.size());
        }
    }

    /**
     * Runs {@code WAIT} on the target, and returns how many of its replicas have received all copied keys. The pump
     * must be idle.
     *
     * @param wanted the call returns as soon as this many replicas have acknowledged
     */
    Future<Long> waitForReplicas(int wanted, long millis) {
        Promise<Long> promise = Promise.promise();
        pendingWait = Optional.of(promise);
        Pipeline.write(target, new RespWriter().command("WAIT", Integer.toString(wanted), Long.toString(millis)));
        return promise.future();
    }

    /** Stops the pump and leaves its connections open. The target must have acknowledged all keys. */
    void stop() {
        stopped = true;
    }

    private void parse(Buffer chunk, Consumer<Buffer> reader) {
        try {
            reader.accept(chunk);
        } catch (IllegalArgumentException e) {
            fail("a node sent a malformed reply: " + e.getMessage());
        }
    }

    private void onSourceChunk(Buffer chunk) {
        byte[] data = chunk.getBytes();
        RespWriter out = toTarget.clear();
        int at = 0;
        while (at < data.length && !stopped) {
            int from = at;
            at = sourceLine.parse(data, from);
            switch (sourceLine.token()) {
                case LINE -> onSourceReply(out);
                case BULK_PART -> out.raw(data, from, at - from);
                case BULK_END -> out.raw(LINE_BREAK).bulkString(REPLACE);
                case NONE, BLANK -> {}
            }
        }
        if (!out.isEmpty() && !stopped) {
            Pipeline.write(target, out);
            targetTimer.onRequestsSent(pendingReplies);
            if (target.writeQueueFull()) {
                source.pause();
                target.drainHandler(drained -> source.resume());
            }
        }
        pump();
    }

    private void onSourceReply(RespWriter out) {
        if (sourceLine.isError()) {
            fail(MigrationErrors.ofSource("dump a key", sourceLine.text()));
        } else if (!ttlKnown) {
            ttlKnown = true;
            ttlMillis = sourceLine.number();
        } else {
            ttlKnown = false;
            sourceTimer.onReply();
            send(dumped.remove(), sourceLine.number(), out);
        }
    }

    /**
     * @param length the length of the value that follows; negative if the key no longer exists
     */
    private void send(byte[] key, long length, RespWriter out) {
        if (length < 0) {
            out.raw(ASKING).raw(UNLINK).bulkString(key);
            pendingReplies += 2;
            return;
        }
        Optional<String> rejection = listener.rejectionReason(length);
        if (rejection.isPresent()) {
            fail(rejection.get());
        } else {
            out.raw(RESTORE).bulkString(key).bulkString(restoreTtl(ttlMillis)).bulkStringHeader(length);
            pendingReplies++;
            bytes += length;
            averageKeyBytes += 0.05 * (key.length + length - averageKeyBytes);
        }
    }

    /**
     * Converts a {@code PTTL} reply to the TTL of {@code RESTORE}. A TTL of 0 becomes 1, because 0 means "no expiry" to
     * {@code RESTORE}.
     */
    private static byte[] restoreTtl(long millis) {
        long bounded = Math.clamp(millis, 1, MAX_TTL_MILLIS);
        return millis < 0 ? NO_EXPIRY : RespWriter.bytes(Long.toString(bounded));
    }

    private void onTargetChunk(Buffer chunk) {
        byte[] data = chunk.getBytes();
        int at = 0;
        while (at < data.length && !stopped) {
            at = targetLine.parse(data, at);
            if (targetLine.token() == RespParser.Token.LINE) {
                onTargetReply();
            }
        }
        if (!stopped) {
            listener.onKeysAcknowledged();
            pump();
        }
    }

    private void onTargetReply() {
        if (targetLine.isError()) {
            fail(MigrationErrors.ofTarget(targetLine.text()));
        } else if (pendingWait.isPresent()) {
            Promise<Long> pending = pendingWait.get();
            pendingWait = Optional.empty();
            pending.complete(targetLine.number());
        } else {
            pendingReplies--;
            targetTimer.onReply();
            flowControl.onKeyArrived();
        }
    }

    private void fail(String reason) {
        if (!stopped) {
            close();
            pendingWait.ifPresent(pending -> pending.tryFail(reason));
            listener.onFailure(reason);
        }
    }

    /**
     * Samples the reply latency of a node that has many pipelined requests pending, one request at a time. Runs on the
     * agent's event loop.
     */
    private final class ReplyLatencySampler {

        private final CopyFlowControl.Side side;
        private long sentNanos;

        /** The number of replies that are pending up to and including the timed request; 0 if no request is being timed. */
        private long repliesLeft;

        ReplyLatencySampler(CopyFlowControl.Side side) {
            this.side = side;
        }

        /** Records that more requests were sent. {@code pending} is the total number that await a reply. */
        void onRequestsSent(long pending) {
            if (repliesLeft == 0) {
                repliesLeft = pending;
                sentNanos = System.nanoTime();
            }
        }

        void onReply() {
            if (repliesLeft > 0 && --repliesLeft == 0) {
                long now = System.nanoTime();
                flowControl.onReply(side, now - sentNanos, now);
            }
        }
    }
}
