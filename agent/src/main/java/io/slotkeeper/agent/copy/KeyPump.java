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
 * Copies keys from one node to another: {@code PTTL} and {@code DUMP} here, {@code RESTORE} there, or {@code UNLINK} when the
 * key is gone. Values pass through as they come, whatever their size. Keys arrive in the order in which they were taken, so the
 * last copy of a key is the newest.
 *
 * <p>Both connections are its own. All on the agent's event loop.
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

    /** The target adds its clock to a lifetime, and makes no key, without an error, when the sum overflows. */
    private static final long LONGEST_LIFETIME_MILLIS = Long.MAX_VALUE / 2;

    /** Hears how the copy goes on. */
    interface Listener {
        /** Why a value of so many bytes must not be sent; empty when it may. */
        Optional<String> objection(long length);

        /** Some keys have arrived. */
        void arrived();

        /** The copy cannot go on; told once. */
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
    /** Both are used again and again: the agent's heap is small, and each collection of it takes a processor for milliseconds. */
    private final RespWriter toSource = new RespWriter();

    private final RespWriter toTarget = new RespWriter();
    private final RespParser sourceLine = new RespParser();
    private final RespParser targetLine = new RespParser();
    /** The answer to the {@code PTTL} of the next key has come. */
    private boolean lifetimeKnown;

    private long lifetimeMillis;
    /** Replies of the target that are still to come. */
    private long open;

    private Optional<Promise<Long>> question = Optional.empty();
    private double usualBytes = 1024;

    private long bytes;
    private boolean over;

    /**
     * @param next the key to copy next, empty while there is none; then {@link #goOn} has to be called again
     */
    KeyPump(NetSocket source, NetSocket target, CopyPace pace, Supplier<Optional<byte[]>> next, Listener listener) {
        this.source = source;
        this.target = target;
        this.next = next;
        this.listener = listener;
        this.pace = pace;
        this.sourceTimer = new AnswerTimer(pace, CopyPace.Side.SOURCE);
        this.targetTimer = new AnswerTimer(pace, CopyPace.Side.TARGET);
        source.handler(chunk -> parse(chunk, this::dumped));
        target.handler(chunk -> parse(chunk, this::restored));
        source.closeHandler(end -> fail(HangUps.SOURCE));
        target.closeHandler(end -> fail(HangUps.TARGET));
        source.exceptionHandler(e -> fail(HangUps.SOURCE + ": " + e.getMessage()));
        target.exceptionHandler(e -> fail(HangUps.TARGET + ": " + e.getMessage()));
    }

    /** All keys that were taken have arrived, and nothing was asked. */
    boolean isIdle() {
        return dumped.isEmpty() && open == 0 && question.isEmpty();
    }

    /** Size of all values that were sent. */
    long bytes() {
        return bytes;
    }

    void close() {
        over = true;
        source.close();
        target.close();
    }

    /** Takes and sends keys, as many as may be on their way. */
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
     * How many replicas of the target have received all keys that have arrived. Only while the pump is idle.
     *
     * @param wanted answers as soon as there are so many
     */
    Future<Long> confirmed(int wanted, long millis) {
        Promise<Long> promise = Promise.promise();
        question = Optional.of(promise);
        target.write(
                Dialogue.bufferOf(new RespWriter().command("WAIT", Integer.toString(wanted), Long.toString(millis))));
        return promise.future();
    }

    /** Asks the target for some of its {@code INFO}. All keys have arrived, and the pump copies none any more. */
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

    private void dumped(Buffer chunk) {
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
            fail(SourceProblem.of("give keys away", sourceLine.text()));
        } else if (!lifetimeKnown) {
            lifetimeKnown = true;
            lifetimeMillis = sourceLine.number();
        } else {
            lifetimeKnown = false;
            sourceTimer.answered();
            send(dumped.remove(), sourceLine.number(), out);
        }
    }

    /** @param length of the value that follows; negative when the key is gone */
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

    /** A key that ends within this millisecond must not live for ever. */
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
