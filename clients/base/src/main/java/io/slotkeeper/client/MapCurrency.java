package io.slotkeeper.client;

import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * Tracks when the slot map was last known to be current. An open stream does not prove that, because its coordinator
 * may have lost the quorum. The stream therefore asks once a second, with a ping that carries the time of the question.
 * Counting from the question is safe against buffered frames and paused processes. Thread-safe.
 */
final class MapCurrency {
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** After this many questions without an answer, another coordinator is more likely to give one. */
    private static final int MAX_UNANSWERED = 2;

    private final LongSupplier clock;
    private final long originNanos;
    private Optional<BooleanSupplier> needed = Optional.empty();
    private long nextQuestionNanos;
    private int unanswered;
    private volatile Optional<Answer> answer = Optional.empty();

    private record Answer(long version, long askedNanos) {}

    MapCurrency(LongSupplier clock) {
        this.clock = clock;
        this.originNanos = clock.getAsLong();
        this.nextQuestionNanos = originNanos;
    }

    /** Starts asking, whenever the condition holds. Applications that confirm no writes never ask. */
    synchronized void track(BooleanSupplier condition) {
        needed = Optional.of(condition);
    }

    synchronized boolean isTracked() {
        return needed.isPresent();
    }

    synchronized void onConnected() {
        nextQuestionNanos = clock.getAsLong();
        unanswered = 0;
    }

    /** Returns the payload of the next ping if one is due. */
    synchronized Optional<String> nextQuestion() {
        long now = clock.getAsLong();
        if (now - nextQuestionNanos < 0
                || needed.filter(BooleanSupplier::getAsBoolean).isEmpty()) {
            return Optional.empty();
        }
        nextQuestionNanos = now + INTERVAL_NANOS;
        unanswered++;
        return Optional.of("current " + (now - originNanos));
    }

    synchronized void onAnswer(long version, long ping) {
        if (ping >= 0 && ping <= clock.getAsLong() - originNanos) {
            answer = Optional.of(new Answer(version, originNanos + ping));
            unanswered = 0;
        }
    }

    /** Returns whether the coordinator has stopped answering. The latest question does not count yet. */
    synchronized boolean isUnanswered() {
        return unanswered > MAX_UNANSWERED;
    }

    /** Returns the latest time at which the coordinators had nothing newer than this map; empty if none is known. */
    OptionalLong currentAt(SlotMap map) {
        Optional<Answer> latest = answer;
        return latest.isPresent() && map.version() >= latest.get().version()
                ? OptionalLong.of(latest.get().askedNanos())
                : OptionalLong.empty();
    }
}
