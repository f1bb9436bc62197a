package io.slotkeeper.core.safety;

import java.util.Optional;
import java.util.function.Supplier;

/**
 * Permits every promotion, lifted fence, full sync and wipe. It keeps two invariants:
 *
 * <ol>
 *   <li>At most one node of a shard accepts writes.
 *   <li>Data is overwritten only if it is empty, contained in a primary's, or the unreplicated tail of a failover that the
 *       history reports. All other data stays until the operator decides.
 * </ol>
 *
 * <p>The gate reads no clock, so no timeout can turn missing knowledge into a permit. In each method, the first condition
 * that applies gives the reason to wait. {@code testing/model} checks the rule for promotions exhaustively.
 */
public final class Gate {

    private Gate() {}

    /** Returns a permit that names its proof, or the reason to wait. */
    public static <F extends Facts> Verdict<F> decide(F facts) {
        if (facts instanceof Facts.Promotion promotion) {
            return verdict(facts, obstacle(promotion), () -> proof(promotion.oldPrimary()));
        }
        if (facts instanceof Facts.Unfence unfence) {
            return verdict(facts, obstacle(unfence), () -> unfence.primary() ? Proof.DATA_VERIFIED : Proof.READ_ONLY);
        }
        if (facts instanceof Facts.FullSync sync) {
            return verdict(
                    facts, obstacle(sync), () -> sync.requested() ? Proof.OPERATOR_REQUEST : Proof.DATA_VERIFIED);
        }
        Facts.Overwrite overwrite = (Facts.Overwrite) facts;
        return proof(overwrite)
                .map(proof -> Verdict.permit(facts, proof))
                .orElseGet(() -> Verdict.waitFor(obstacle(overwrite)));
    }

    /** Returns the permit for data that the operator has given up, by removing its node or by deciding against it. */
    public static Permit<Facts.Overwrite> overwriteOnRequest() {
        return decide(Facts.Overwrite.REQUESTED).permit().orElseThrow();
    }

    private static <F extends Facts> Verdict<F> verdict(F facts, Optional<WaitReason> obstacle, Supplier<Proof> proof) {
        return obstacle.isPresent() ? Verdict.waitFor(obstacle.get()) : Verdict.permit(facts, proof.get());
    }

    /** The operator can accept a loss of data, and can vouch for an unreachable primary. Nothing else can be forced. */
    private static Optional<WaitReason> obstacle(Facts.Promotion facts) {
        if (facts.oldPrimary() == Facts.OldPrimary.MAY_WRITE) {
            return Optional.of(WaitReason.OLD_PRIMARY_MAY_WRITE);
        }
        if (facts.oldPrimary() == Facts.OldPrimary.LEASE_EXPIRED && !facts.leasePeer() && !facts.forced()) {
            return Optional.of(WaitReason.NO_LEASE_PEER);
        }
        if (facts.otherPrimary()) {
            return Optional.of(WaitReason.OTHER_PRIMARY);
        }
        if (!facts.leadershipConfirmed()) {
            return Optional.of(WaitReason.LEADERSHIP_UNCONFIRMED);
        }
        return facts.forced() ? Optional.empty() : dataObstacle(facts.origin(), facts.hasConfirmedWrites());
    }

    private static Proof proof(Facts.OldPrimary oldPrimary) {
        return switch (oldPrimary) {
            case EXITED -> Proof.OLD_PRIMARY_EXITED;
            case FENCED -> Proof.OLD_PRIMARY_FENCED;
            case PAUSED -> Proof.OLD_PRIMARY_PAUSED;
            case LEASE_EXPIRED -> Proof.LEASE_EXPIRED;
            case MAY_WRITE -> throw new IllegalArgumentException("the old primary may accept writes");
        };
    }

    private static Optional<WaitReason> obstacle(Facts.Unfence facts) {
        if (!facts.primary()) {
            return Optional.empty();
        }
        if (!facts.owner()) {
            return Optional.of(WaitReason.NOT_THE_OWNER);
        }
        if (facts.lacksData()) {
            return Optional.of(WaitReason.NEWER_DATA);
        }
        return facts.verified() ? Optional.empty() : Optional.of(WaitReason.NOT_COMPARED);
    }

    private static Optional<WaitReason> obstacle(Facts.FullSync facts) {
        if (facts.requested()) {
            return Optional.empty();
        }
        return dataObstacle(facts.origin(), facts.hasConfirmedWrites()).or(() -> facts.replicas().stream()
                .filter(replica ->
                        proof(replica).filter(proof -> proof != Proof.DEFERRED).isEmpty())
                .map(Gate::obstacle)
                .findFirst());
    }

    /** Returns why the data must not become the shard's. */
    private static Optional<WaitReason> dataObstacle(Origin origin, boolean hasConfirmedWrites) {
        if (origin.isForeign()) {
            return Optional.of(WaitReason.FOREIGN_DATA);
        }
        if (origin == Origin.UNREAD) {
            return Optional.of(WaitReason.NOT_COMPARED);
        }
        return hasConfirmedWrites ? Optional.empty() : Optional.of(WaitReason.MAY_LACK_CONFIRMED_WRITES);
    }

    private static Optional<Proof> proof(Facts.Overwrite facts) {
        if (facts.requested()) {
            return Optional.of(Proof.OPERATOR_REQUEST);
        }
        if (facts.empty()) {
            return Optional.of(Proof.EMPTY);
        }
        if (facts.origin() == Origin.OTHER_SHARD) {
            return Optional.of(Proof.HELD_BY_OTHER_SHARD);
        }
        if (facts.origin() == Origin.FOREIGN || facts.origin() == Origin.UNREAD) {
            return Optional.empty();
        }
        if (facts.primary().filter(Relation::includesOther).isPresent()) {
            return Optional.of(Proof.CONTAINED);
        }
        return facts.deferred() ? Optional.of(Proof.DEFERRED) : Optional.empty();
    }

    /** Returns why an overwrite has no proof. */
    private static WaitReason obstacle(Facts.Overwrite facts) {
        if (facts.origin() == Origin.FOREIGN) {
            return WaitReason.FOREIGN_DATA;
        }
        if (facts.origin() == Origin.UNREAD || facts.primary().isEmpty()) {
            return WaitReason.NOT_COMPARED;
        }
        return facts.primary().get() == Relation.BEHIND ? WaitReason.NEWER_DATA : WaitReason.DATA_CONFLICT;
    }
}
