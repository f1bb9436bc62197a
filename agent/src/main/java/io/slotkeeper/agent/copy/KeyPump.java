package io.slotkeeper.agent.copy;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.core.migrate.CopyPace;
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
import java.util.function.Supplier;

/**
 * Copies keys from one node to another. It runs {@code PTTL} and {@code DUMP} on the source, and then {@code RESTORE}
 * on the target, or {@code UNLINK} if the key no longer exists. Values of any size are streamed through as they arrive.
 * The target receives keys in the order in which they were read, so the last copy of a key is the newest.
 *
 * <p>The pump owns both connections. Runs on the agent's event loop.
 */
final class KeyPump {
    private static final byte[] PTTL = RespWriter.beginning(2, "PTTL");
    private static final byte[] DUMP = RespWriter.beginning(2, "DUMP");
    private static final byte[] RESTORE = RespWriter.beginning(5, "RESTORE-ASKING");
    private static final byte[] REPLACE = RespWriter.bytes("REPLACE");
    private static final byte[] ASKING = RespWriter.beginning(1, "ASKING");
    private static final byte[] UNLINK = RespWriter.beginning(2, "UNLINK");
    private static final byte[] FOR_EVER = {'0'};
    private static final byte[] LINE_BREAK = {'\r', '\n'};

    /** Caps the TTL. The target adds its current time to the TTL, and silently creates no key if the sum overflows. */
    private static final long LONGEST_LIFETIME_MILLIS = Long.MAX_VALUE / 2;

    /** Receives the progress of the copy. */
    interface Listener {
        /** Returns why a value of this many bytes must not be sent, or empty if it may be sent. */
        Optional<String> objection(long length);

        /** Called when the target has acknowledged some keys. */
        void arrived();

        /** Called at most once, when the copy has failed. */
        void failed(String why);
    }

    private final NetSocket source;
    private final NetSocket target;
    private final Supplier<Optional<byte[]>> next;
    private final Listener listener;
    private final CopyPace pace;
    private final AnswerTimer sourceTimer;
    private final AnswerTimer targetTimer;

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
    private boolean lifetimeKnown;

    private long lifetimeMillis;
    /** The number of replies that the target still has to send. */
    private long open;

    private Optional<Promise<Long>> question = Optional.empty();
    private double usualBytes = 1024;

    private long bytes;
    private boolean over;

    /**
     * @param next supplies the next key to copy, or empty if none is ready; the caller must then call {@link #goOn}
     *     again later
     */
    KeyPump(NetSocket source, NetSocket target, CopyPace pace, Supplier<Optional<byte[]>> next, Listener listener) {
        this.source = source;
        this.target = target;
        this.next = next;
        this.listener = listener;
        this.pace = pace;
        this.sourceTimer = new AnswerTimer(pace, CopyPace.Side.SOURCE);
        this.targetTimer = new AnswerTimer(pace, CopyPace.Side.TARGET);
        source.handler(chunk -> parse(chunk, this::onSourceChunk));
        target.handler(chunk -> parse(chunk, this::restored));
        source.closeHandler(end -> fail(HangUps.SOURCE));
        target.closeHandler(end -> fail(HangUps.TARGET));
        source.exceptionHandler(e -> fail(HangUps.SOURCE + ": " + e.getMessage()));
        target.exceptionHandler(e -> fail(HangUps.TARGET + ": " + e.getMessage()));
    }

    /** Returns whether the target has acknowledged all keys and no {@code WAIT} is pending. */
    boolean isIdle() {
        return dumped.isEmpty() && open == 0 && question.isEmpty();
    }

    /** Returns the total size of the values that were sent. */
    long bytes() {
        return bytes;
    }

    void close() {
        over = true;
        source.close();
        target.close();
    }

    /** Starts copying more keys, up to the limit for keys in flight. */
    void goOn() {
        int part = pace.nextPart(dumped.size() + open, usualBytes);
        if (over || question.isPresent() || part == 0) {
            return;
        }
        RespWriter out = toSource.clear();
        for (int i = part; i > 0; i--) {
            Optional<byte[]> key = next.get();
            if (key.isEmpty()) {
                break;
            }
            dumped.add(key.get());
            out.raw(PTTL).word(key.get());
            out.raw(DUMP).word(key.get());
        }
        if (!out.isEmpty()) {
            source.write(Dialogue.bufferOf(out));
            sourceTimer.asked(dumped.size());
        }
    }

    /**
     * Runs {@code WAIT} on the target, and returns how many of its replicas have received all copied keys. The pump
     * must be idle.
     *
     * @param wanted the call returns as soon as this many replicas have acknowledged
     */
    Future<Long> confirmed(int wanted, long millis) {
        Promise<Long> promise = Promise.promise();
        question = Optional.of(promise);
        target.write(
                Dialogue.bufferOf(new RespWriter().command("WAIT", Integer.toString(wanted), Long.toString(millis))));
        return promise.future();
    }

    /** Stops the pump and sends {@code INFO} commands to the target. The target must have acknowledged all keys. */
    Future<InfoReply> endWith(RespWriter questions) {
        over = true;
        return Dialogue.read(target, questions).map(InfoReply::parse);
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
        while (at < data.length && !over) {
            int from = at;
            at = sourceLine.parse(data, from);
            switch (sourceLine.token()) {
                case LINE -> answered(out);
                case BULK_PART -> out.raw(data, from, at - from);
                case BULK_END -> out.raw(LINE_BREAK).word(REPLACE);
                case NONE, BLANK -> {}
            }
        }
        if (!out.isEmpty() && !over) {
            target.write(Dialogue.bufferOf(out));
            targetTimer.asked(open);
            if (target.writeQueueFull()) {
                source.pause();
                target.drainHandler(drained -> source.resume());
            }
        }
        goOn();
    }

    private void answered(RespWriter out) {
        if (sourceLine.isError()) {
            fail(SourceProblem.of("dump a key", sourceLine.text()));
        } else if (!lifetimeKnown) {
            lifetimeKnown = true;
            lifetimeMillis = sourceLine.number();
        } else {
            lifetimeKnown = false;
            sourceTimer.answered();
            send(dumped.remove(), sourceLine.number(), out);
        }
    }

    /**
     * @param length the length of the value that follows; negative if the key no longer exists
     */
    private void send(byte[] key, long length, RespWriter out) {
        if (length < 0) {
            out.raw(ASKING).raw(UNLINK).word(key);
            open += 2;
            return;
        }
        Optional<String> objection = listener.objection(length);
        if (objection.isPresent()) {
            fail(objection.get());
        } else {
            out.raw(RESTORE).word(key).word(lifetime(lifetimeMillis)).beginWord(length);
            open++;
            bytes += length;
            usualBytes += 0.05 * (key.length + length - usualBytes);
        }
    }

    /**
     * Converts a {@code PTTL} reply to the TTL of {@code RESTORE}. A TTL of 0 becomes 1, because 0 means "no expiry" to
     * {@code RESTORE}.
     */
    private static byte[] lifetime(long millis) {
        long bounded = Math.max(1, Math.min(LONGEST_LIFETIME_MILLIS, millis));
        return millis < 0 ? FOR_EVER : RespWriter.bytes(Long.toString(bounded));
    }

    private void restored(Buffer chunk) {
        byte[] data = chunk.getBytes();
        int at = 0;
        while (at < data.length && !over) {
            at = targetLine.parse(data, at);
            if (targetLine.token() == RespParser.Token.LINE) {
                replied();
            }
        }
        if (!over) {
            listener.arrived();
            goOn();
        }
    }

    private void replied() {
        if (targetLine.isError()) {
            fail(TargetProblem.of(targetLine.text()));
        } else if (question.isPresent()) {
            Promise<Long> asked = question.get();
            question = Optional.empty();
            asked.complete(targetLine.number());
        } else {
            open--;
            targetTimer.answered();
            pace.arrived();
        }
    }

    private void fail(String why) {
        if (!over) {
            close();
            question.ifPresent(asked -> asked.tryFail(why));
            listener.failed(why);
        }
    }
}
