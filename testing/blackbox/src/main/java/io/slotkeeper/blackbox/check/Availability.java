package io.slotkeeper.blackbox.check;

import io.slotkeeper.blackbox.history.Event.Healed;
import io.slotkeeper.blackbox.history.Event.Injected;
import io.slotkeeper.blackbox.history.Event.Settled;
import io.slotkeeper.blackbox.history.Event.StepTaken;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.plan.Fault;
import io.slotkeeper.blackbox.plan.Part;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** The shard serves after healing, and also during faults that leave no doubt about what to do. */
public final class Availability {
    /** How long a shard may take to serve during faults that it {@linkplain #mustTolerate must tolerate}. */
    public static final long FAILOVER_MILLIS = 30_000;

    private Availability() {}

    /** Whether the faults take out at most one server and one coordinator, each of them completely. */
    public static boolean mustTolerate(History history) {
        List<Injected> faults = history.all(Injected.class).toList();
        return history.all(StepTaken.class).findAny().isEmpty()
                && faults.stream().allMatch(Availability::isClearCut)
                && faults.stream().map(Injected::part).distinct().count() == faults.size();
    }

    private static boolean isClearCut(Injected injected) {
        return injected.part() != Part.AGENT
                && Set.of(Fault.KILL, Fault.STOP, Fault.LOSE_DISK, Fault.ISOLATE, Fault.POWER_CUT)
                        .contains(injected.fault());
    }

    static List<Violation> duringFaults(History history) {
        long healed = Math.min(history.first(Healed.class), history.end());
        long lastFault =
                history.all(Injected.class).mapToLong(Injected::at).max().orElse(healed);
        // Only the end counts, because a server that is stopping still serves for a moment.
        boolean stuck =
                healed - lastFault >= FAILOVER_MILLIS && !history.servedBetween(healed - FAILOVER_MILLIS / 2, healed);
        return stuck && mustTolerate(history)
                ? List.of(new Violation(
                        Violation.Kind.NO_FAILOVER,
                        lastFault,
                        "the shard did not serve within %d ms, although a quorum and two servers were healthy"
                                .formatted(healed - lastFault)))
                : List.of();
    }

    static List<Violation> afterHealing(History history) {
        long healed = history.first(Healed.class);
        Optional<Settled> unhealthy =
                history.all(Settled.class).filter(it -> !it.problem().isEmpty()).findFirst();
        if (unhealthy.isPresent()) {
            return List.of(new Violation(
                    Violation.Kind.NO_RECOVERY,
                    unhealthy.get().at(),
                    unhealthy.get().problem()));
        }
        return healed == Long.MAX_VALUE || history.servedBetween(healed, Long.MAX_VALUE)
                ? List.of()
                : List.of(new Violation(Violation.Kind.NO_RECOVERY, healed, "no write was served after healing"));
    }
}
