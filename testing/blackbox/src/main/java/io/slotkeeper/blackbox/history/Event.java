package io.slotkeeper.blackbox.history;

import io.slotkeeper.blackbox.plan.Fault;
import io.slotkeeper.blackbox.plan.Part;
import io.slotkeeper.blackbox.plan.Step;
import java.util.List;
import java.util.Set;

/** One entry of a history. Times are milliseconds since the start of the round, on one monotonic clock. */
public sealed interface Event {
    /** When the event happened; for a request, when it was sent. */
    long at();

    /** How a client finds the primary. */
    enum Client {
        SLOT_MAP,
        SENTINEL,
        CLUSTER_SLOTS,
        ROLE_CHECK
    }

    enum Outcome {
        /** An error or a timeout. The write may exist. */
        UNKNOWN,
        /** The server replied OK. */
        ACKNOWLEDGED,
        /** The rule of docs/confirmed-writes.md is met. */
        CONFIRMED
    }

    /** An application wrote keys that no other write uses. */
    record Write(
            long at,
            long end,
            Client client,
            String name,
            String tag,
            List<String> keys,
            Outcome outcome,
            String detail)
            implements Event {}

    /** A write was sent straight to a server, whatever its role. */
    record Probe(long at, long end, String tag, String server, boolean accepted) implements Event {}

    /** A coordinator was asked for {@code /health/ready}. No answer counts as not ready. */
    record Ready(long at, String coordinator, boolean ready) implements Event {}

    /** All keys that had been acknowledged so far were read from their primaries. */
    record Read(long at, Set<String> missing) implements Event {}

    /** A fault began. It lasts until {@link Healed}. */
    record Injected(long at, Fault fault, Part part, String host, List<String> peers) implements Event {}

    /** The nemesis began to undo all faults. */
    record Healed(long at) implements Event {}

    /** The operator requested {@code failover --force}, and the request may have taken effect. */
    record Forced(long at, String shard) implements Event {}

    record StepTaken(long at, long end, Step step, boolean succeeded, String detail) implements Event {}

    /** The wait for a healthy installation ended. {@code problem} is empty if it became healthy. */
    record Settled(long at, String problem) implements Event {}

    /** Context for whoever reads the history. No checker uses it. */
    record Note(long at, String text) implements Event {}
}
