package io.slotkeeper.blackbox.check;

import io.slotkeeper.blackbox.history.Event.Forced;
import io.slotkeeper.blackbox.history.Event.Injected;
import io.slotkeeper.blackbox.history.Event.ProcessesInvisible;
import io.slotkeeper.blackbox.history.Event.StepTaken;
import io.slotkeeper.blackbox.history.History;
import io.slotkeeper.blackbox.plan.Fault;
import io.slotkeeper.blackbox.plan.FaultClass;
import io.slotkeeper.blackbox.plan.Part;
import io.slotkeeper.blackbox.plan.Step;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The cases in which the docs withdraw a promise. Each is matched by what the suite did to the installation, and never
 * by what the product reports. Add one only together with its paragraph in the docs.
 */
public enum KnownException {
    /** docs/safety.md, "The gap": a dead or stalled agent cannot fence a primary that no other host reaches. */
    THE_GAP {
        @Override
        boolean excuses(Violation violation, History history) {
            return splitBrainAfter(violation, history, KnownException::disablesAgent, KnownException::partitionsHost);
        }
    },
    /** docs/safety.md, "The gap": neither can an agent that cannot reach the server, and cannot see its process. */
    HIDDEN_AND_INVISIBLE {
        @Override
        boolean excuses(Violation violation, History history) {
            Predicate<Injected> hidesServer =
                    fault -> fault.fault() == Fault.HIDE_BY_REJECT || fault.fault() == Fault.HIDE_BY_DROP;
            return history.all(ProcessesInvisible.class).findAny().isPresent()
                    && splitBrainAfter(violation, history, hidesServer, KnownException::partitionsHost);
        }
    },

    /** docs/safety.md, "The gap": the old primary of a switchover loses both its agent and the link to its successor. */
    AGENT_LOST_IN_SWITCHOVER {
        @Override
        boolean excuses(Violation violation, History history) {
            Predicate<Injected> duringSwitchover = fault -> history.all(StepTaken.class)
                    .anyMatch(step ->
                            step.step() == Step.SWITCHOVER && step.at() <= fault.at() && fault.at() <= step.end());
            return faultsBefore(violation, history).anyMatch(duringSwitchover.and(KnownException::disablesAgent))
                    && faultsBefore(violation, history).anyMatch(fault -> separates(fault, violation.hosts()))
                    && violation.kind() == Violation.Kind.SPLIT_BRAIN;
        }
    },
    /** docs/safety.md, "A server gets no CPU": if its host was also partitioned, it accepts the one queued probe. */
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
                && faultsBefore(violation, history).filter(one).anyMatch(first -> faultsBefore(violation, history)
                        .filter(other)
                        .anyMatch(second -> second.host().equals(first.host())));
    }

    private static Stream<Injected> faultsBefore(Violation violation, History history) {
        return history.all(Injected.class)
                .filter(fault ->
                        fault.at() <= violation.at() && violation.hosts().contains(fault.host()));
    }

    private static boolean disablesAgent(Injected fault) {
        return fault.part() == Part.AGENT
                && (fault.fault().faultClass() == FaultClass.EXITS || fault.fault() == Fault.FREEZE);
    }

    private static boolean partitionsHost(Injected fault) {
        return fault.part() == Part.SERVER
                && Set.of(Fault.ISOLATE, Fault.DROP_INBOUND, Fault.DROP_OUTBOUND, Fault.REJECT)
                        .contains(fault.fault());
    }

    private static boolean separates(Injected fault, Set<String> hosts) {
        return fault.part() == Part.SERVER && fault.peers().stream().anyMatch(hosts::contains);
    }
}
