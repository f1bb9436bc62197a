package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.differential.Measurement.Loss;
import io.slotkeeper.blackbox.differential.Measurement.Outage;
import java.util.List;
import java.util.Optional;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;

/**
 * The verdict on one incident, as a pure function of its three runs. Slotkeeper fails if it
 *
 * <ol>
 *   <li>loses more acknowledged writes, or more keys, than the better of its rivals,
 *   <li>causes the exit of a server that survives without a manager, or
 *   <li>has a clearly longer outage than a rival that loses nothing.
 * </ol>
 *
 * <p>The only exception is the unreplicated tail of a failover from a replica in sync, if Slotkeeper reports it.
 *
 * @param builtIn the run under Sentinel or Redis Cluster
 */
public record Comparison(Measurement slotkeeper, Measurement builtIn, Measurement unmanaged) {
    /** An outage is clearly longer if it exceeds the rival's by a quarter, and then by this much. */
    static final long MARGIN_MILLIS = 5_000;

    public enum Result {
        PASSED,
        FAILED,
        /** One of the runs is missing, or could not be measured. */
        INCOMPLETE
    }

    enum Rule {
        LOST_WRITES,
        LOST_KEYS,
        UNREPORTED_LOSS,
        SERVER_EXIT,
        OUTAGE
    }

    record Violation(Rule rule, String text) {}

    public Result result() {
        if (!runs().allMatch(Measurement::measured)) {
            return Result.INCOMPLETE;
        }
        return violations().isEmpty() ? Result.PASSED : Result.FAILED;
    }

    Stream<Measurement> runs() {
        return Stream.of(slotkeeper, builtIn, unmanaged);
    }

    List<Violation> violations() {
        return Stream.of(lostWrites(), lostKeys(), exits(), outage())
                .flatMap(Optional::stream)
                .toList();
    }

    /** Whether Slotkeeper loses more writes than a rival, and the exception allows that. */
    boolean usesException() {
        return slotkeeper.loss().writes() > least(Loss::writes) && lostWrites().isEmpty();
    }

    private Optional<Violation> lostWrites() {
        Loss loss = slotkeeper.loss();
        long least = least(Loss::writes);
        if (loss.writes() <= least || (loss.tail() && !loss.report().isEmpty())) {
            return Optional.empty();
        }
        return loss.tail()
                ? violation(
                        Rule.UNREPORTED_LOSS,
                        "A failover lost " + loss.writes() + " writes, and the history does not report it.")
                : violation(
                        Rule.LOST_WRITES,
                        "Slotkeeper lost " + loss.writes() + " acknowledged writes, and a rival " + least + ".");
    }

    private Optional<Violation> lostKeys() {
        long keys = slotkeeper.loss().keys();
        long least = least(Loss::keys);
        return keys <= least
                ? Optional.empty()
                : violation(Rule.LOST_KEYS, "Slotkeeper lost " + keys + " keys, and a rival " + least + ".");
    }

    private Optional<Violation> exits() {
        return slotkeeper.servers().exited().stream()
                .filter(unmanaged.servers().survived()::contains)
                .findFirst()
                .flatMap(server -> violation(
                        Rule.SERVER_EXIT, "The " + server + " was killed or crashed, and survives without a manager."));
    }

    private Optional<Violation> outage() {
        return Stream.of(builtIn, unmanaged)
                .filter(rival -> !rival.loss().any() && isClearlyLonger(slotkeeper.outage(), rival.outage()))
                .findFirst()
                .flatMap(rival -> violation(
                        Rule.OUTAGE,
                        "Outage: " + slotkeeper.outage() + ", against " + rival.outage() + " and no loss with "
                                + rival.run().managerName() + "."));
    }

    private static boolean isClearlyLonger(Outage own, Outage rival) {
        return rival.ended() && (!own.ended() || own.millis() > rival.millis() * 5 / 4 + MARGIN_MILLIS);
    }

    private long least(ToLongFunction<Loss> amount) {
        return Math.min(amount.applyAsLong(builtIn.loss()), amount.applyAsLong(unmanaged.loss()));
    }

    private static Optional<Violation> violation(Rule rule, String text) {
        return Optional.of(new Violation(rule, text));
    }
}
