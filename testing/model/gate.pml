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

#define MAY_PROMOTE(oldPrimary, otherPrimary, leadershipConfirmed, leasePeer, foreign, hasConfirmedWrites, forced) \
    ((oldPrimary) != MAY_WRITE \
     && ((oldPrimary) != LEASE_EXPIRED || (leasePeer) || (forced)) \
     && !(otherPrimary) \
     && (leadershipConfirmed) \
     && ((forced) || (!(foreign) && (hasConfirmedWrites))))

#define MAY_UNFENCE(primary, owner, verified, lacksData) \
    (!(primary) || ((owner) && (verified) && !(lacksData)))

/* For one replica: it is empty, or it was compared and the primary includes its data. */
#define MAY_OVERWRITE(empty, foreign, compared, included) \
    ((empty) || (!(foreign) && (compared) && (included)))

#define MAY_FULL_SYNC(foreign, hasConfirmedWrites, mayOverwriteAll) \
    (!(foreign) && (hasConfirmedWrites) && (mayOverwriteAll))
