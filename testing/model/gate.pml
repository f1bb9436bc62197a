/*
 * The rules of the Java class Gate, for the facts that the models distinguish. The models use only these macros to decide,
 * and ModelIT compares them with the Java class through gate-table.pml.
 */

/* Facts.OldPrimary */
#define MAY_WRITE     0
#define EXITED        1
#define FENCED        2
#define PAUSED        3
#define LEASE_EXPIRED 4

#define MAY_PROMOTE(oldPrimary, otherPrimary, leadershipConfirmed, leasePeer, foreign, hasConfirmedWrites, stale, forced) \
    ((oldPrimary) != MAY_WRITE \
     && ((oldPrimary) != LEASE_EXPIRED || (leasePeer) || (forced)) \
     && !(otherPrimary) \
     && (leadershipConfirmed) \
     && ((forced) || (!(foreign) && (hasConfirmedWrites) && !(stale))))

#define MAY_RESUME(aborted, candidateMayWrite) ((aborted) || !(candidateMayWrite))

#define MAY_UNFENCE(primary, owner, verified, lacksData) \
    (!(primary) || ((owner) && (verified) && !(lacksData)))

#define MAY_REOPEN(own, mayServe) ((own) && (mayServe))

#define MAY_UNBAR(reliedOn) (!(reliedOn))

/* For one node. It is included if the primary has all its writes. */
#define MAY_OVERWRITE(empty, foreign, compared, included, deferred, requested) \
    ((requested) || (empty) || (!(foreign) && (((compared) && (included)) || (deferred))))

/* The nodes are judged by MAY_OVERWRITE, with nothing deferred. */
#define MAY_FULL_SYNC(foreign, hasConfirmedWrites, mayOverwriteAll, requested) \
    ((requested) || (!(foreign) && (hasConfirmedWrites) && (mayOverwriteAll)))
