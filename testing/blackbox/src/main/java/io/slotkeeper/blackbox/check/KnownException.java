package io.slotkeeper.blackbox.check;

import io.slotkeeper.blackbox.history.Event.Forced;
import io.slotkeeper.blackbox.history.Event.Injected;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.plan.Fault;
import io.slotkeeper.blackbox.plan.Part;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The cases in which the docs withdraw a promise. Each is matched by what the suite did to the installation, and never
 * by what the product reports. Add one only together with its paragraph in the docs.
 */
public enum KnownException {
    /** docs/safety.md, A22: if a frozen server's host was also partitioned, it may accept the one queued probe. */
    SERVER_WITHOUT_CPU {
        @Override
        boolean excuses(Violation violation, History history) {
            Predicate<Injected> freezesServer = fault -> fault.part() == Part.SERVER && fault.fault() == Fault.FREEZE;
            return violation.millis() == 0
                    && splitBrainAfter(violation, history, freezesServer, KnownException::partitionsHost);
        }
    },
    /** docs/confirmed-writes.md, "What is not promised": {@code failover --force} can lose confirmed writes. */
    FORCED_FAILOVER {
        @Override
        boolean excuses(Violation violation, History history) {
            return violation.kind() == Violation.Kind.CONFIRMED_WRITE_LOST
                    && history.first(Forced.class) < violation.at();
        }
    };

    abstract boolean excuses(Violation violation, History history);

    /** Whether both kinds of fault had hit the same one of the two writable hosts. */
    private static boolean splitBrainAfter(
            Violation violation, History history, Predicate<Injected> one, Predicate<Injected> other) {
        return violation.kind() == Violation.Kind.SPLIT_BRAIN
                && faultsBefore(violation, history)
                        .filter(one)
                        .anyMatch(first -> faultsBefore(violation, history)
                                .filter(other)
                                .anyMatch(second -> second.host().equals(first.host())));
    }

    private static Stream<Injected> faultsBefore(Violation violation, History history) {
        return history.all(Injected.class)
                .filter(fault ->
                        fault.at() <= violation.at() && violation.hosts().contains(fault.host()));
    }

    private static boolean partitionsHost(Injected fault) {
        return fault.part() == Part.SERVER
                && Set.of(Fault.ISOLATE, Fault.DROP_INBOUND, Fault.DROP_OUTBOUND, Fault.REJECT)
                        .contains(fault.fault());
    }
}
