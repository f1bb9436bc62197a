package io.slotkeeper.core.safety;

import java.util.Optional;

/**
 * Permits every action that lets a node accept writes, or that can destroy data. It keeps two invariants:
 *
 * <ol>
 *   <li>At most one node of a shard accepts writes.
 *   <li>Data is overwritten only if it is empty, contained in a primary's, or the unreplicated tail of a failover that the
 *       history reports. All other data stays until the operator decides.
 * </ol>
 *
 * <p>The gate reads no clock, so no timeout can turn missing knowledge into a permit. In each method, the first condition
 * that applies gives the reason to wait. {@code testing/model} checks the rules exhaustively.
 */
public final class Gate {

    private Gate() {}

    /** Returns a permit for the subject that names its proof, or the reason to wait. */
    public static <F extends Facts> Verdict<F> decide(Subject subject, F facts) {
        return obstacle(facts)
                .<Verdict<F>>map(Verdict::waitFor)
                .orElseGet(() -> Verdict.permit(subject, facts, proof(facts)));
    }

    private static Optional<WaitReason> obstacle(Facts facts) {
        if (facts instanceof Facts.Promotion promotion) {
            return obstacle(promotion);
        } else if (facts instanceof Facts.Succession succession) {
            return obstacle(succession);
        } else if (facts instanceof Facts.Resume resume) {
            return waitIf(resume.candidateMayWrite() && !resume.aborted(), WaitReason.OTHER_PRIMARY);
        } else if (facts instanceof Facts.Unfence unfence) {
            return obstacle(unfence);
        } else if (facts instanceof Facts.Reopen reopen) {
            return waitIf(!reopen.own() || !reopen.mayServe(), WaitReason.NOT_THE_OWNER);
        } else if (facts instanceof Facts.Overwrite overwrite) {
            return waitIf(proofOf(overwrite).isEmpty(), reasonToKeep(overwrite));
        } else if (facts instanceof Facts.Purge purge) {
            return waitIf(purge.owner(), WaitReason.NEWER_DATA);
        } else if (facts instanceof Facts.FullSync sync) {
            return obstacle(sync);
        } else if (facts instanceof Facts.Unbar unbar) {
            return waitIf(unbar.reliedOn(), WaitReason.MAY_LACK_CONFIRMED_WRITES);
        }
        Facts.Release release = (Facts.Release) facts;
        return waitIf(release.secondPrimary(), WaitReason.NOT_THE_OWNER)
                .or(() -> waitIf(release.mayOverwrite(), WaitReason.DATA_CONFLICT));
    }

    /** Called only for facts without an obstacle. */
    private static Proof proof(Facts facts) {
        return switch (facts) {
            case Facts.Promotion promotion -> proofOf(promotion.oldPrimary());
            case Facts.Overwrite overwrite -> proofOf(overwrite).orElseThrow();
            case Facts.Unfence unfence -> unfence.primary() ? Proof.DATA_VERIFIED : Proof.READ_ONLY;
            case Facts.FullSync sync -> sync.requested() ? Proof.OPERATOR_REQUEST : Proof.DATA_VERIFIED;
            case Facts.Purge _ -> Proof.HELD_BY_OTHER_SHARD;
            case Facts.Resume _, Facts.Reopen _ -> Proof.ONLY_PRIMARY;
            case Facts.Succession _, Facts.Unbar _, Facts.Release _ -> Proof.DATA_VERIFIED;
        };
    }

    private static Optional<WaitReason> waitIf(boolean condition, WaitReason reason) {
        return condition ? Optional.of(reason) : Optional.empty();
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
        return facts.forced()
                ? Optional.empty()
                : dataObstacle(facts.origin(), facts.hasConfirmedWrites())
                        .or(() -> waitIf(facts.stale(), WaitReason.NEWER_DATA));
    }

    private static Optional<WaitReason> obstacle(Facts.Succession facts) {
        return waitIf(!facts.hasConfirmedWrites(), WaitReason.MAY_LACK_CONFIRMED_WRITES)
                .or(() -> dataObstacle(facts.origin(), true))
                .or(() -> waitIf(facts.outdated().isEmpty(), WaitReason.NOT_COMPARED))
                .or(() -> waitIf(facts.outdated().orElseThrow(), WaitReason.NEWER_DATA));
    }

    private static Proof proofOf(Facts.OldPrimary oldPrimary) {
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
        return dataObstacle(facts.origin(), facts.hasConfirmedWrites())
                .or(() -> facts.replicas().stream()
                        .filter(replica -> proofOf(replica)
                                .filter(proof -> proof != Proof.DEFERRED)
                                .isEmpty())
                        .map(Gate::reasonToKeep)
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

    private static Optional<Proof> proofOf(Facts.Overwrite facts) {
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
    private static WaitReason reasonToKeep(Facts.Overwrite facts) {
        if (facts.origin() == Origin.FOREIGN) {
            return WaitReason.FOREIGN_DATA;
        }
        if (facts.origin() == Origin.UNREAD || facts.primary().isEmpty()) {
            return WaitReason.NOT_COMPARED;
        }
        return facts.primary().get() == Relation.BEHIND ? WaitReason.NEWER_DATA : WaitReason.DATA_CONFLICT;
    }
}
