package io.slotkeeper.simulation.loss;

import io.slotkeeper.simulation.redis.Write;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Checks that every acknowledged write that is missing at the end is covered by a loss that Slotkeeper reported for
 * that shard and time. {@link LossReport} defines the time and the amount that a report covers.
 */
final class ReportedLossCheck {
    private final WriteLedger ledger;
    private final Set<Write> missing = Collections.newSetFromMap(new IdentityHashMap<>());
    private final Set<Write> covered = Collections.newSetFromMap(new IdentityHashMap<>());

    /** The missing writes of one rollback that no report covers, newest first. */
    record SilentLoss(Rollback rollback, List<Write> writes) {}

    /** Evaluates the ledger, which must already contain the data that each shard serves at the end. */
    ReportedLossCheck(WriteLedger ledger, LossReports reports) {
        this.ledger = ledger;
        for (Rollback rollback : ledger.rollbacks()) {
            List<Write> lost = missingOf(rollback);
            List<Write> uncovered = lost;
            for (LossReport report : reports.about(rollback)) {
                uncovered = report.uncovered(uncovered, ledger);
            }
            missing.addAll(lost);
            Set<Write> silent = Set.copyOf(uncovered);
            lost.stream().filter(write -> !silent.contains(write)).forEach(covered::add);
        }
    }

    private List<Write> missingOf(Rollback rollback) {
        Write kept = Write.common(rollback.before(), ledger.served(rollback.shard()));
        long keptUpTo = kept == null ? 0 : kept.number();
        return rollback.dropped().stream()
                .filter(write -> write.number() > keptUpTo)
                .toList();
    }

    /** Returns the number of acknowledged writes that are missing at the end. */
    long missing() {
        return missing.size();
    }

    List<SilentLoss> silentLosses() {
        return ledger.rollbacks().stream()
                .map(this::silentLoss)
                .flatMap(Optional::stream)
                .toList();
    }

    private Optional<SilentLoss> silentLoss(Rollback rollback) {
        List<Write> writes = missingOf(rollback).stream()
                .filter(write -> !covered.contains(write))
                .toList();
        return writes.isEmpty() ? Optional.empty() : Optional.of(new SilentLoss(rollback, writes));
    }
}
