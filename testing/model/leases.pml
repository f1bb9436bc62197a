/*
 * Leases, peer leases, fences, write pauses and promotions of one shard: three nodes, two successive leaders, two elections and one
 * crash. An election is a failover, a forced failover or a switchover. The invariant: at most one node accepts writes.
 *
 * Time passes in ticks, and every timer counts down. A lease lasts one tick, and so does fence-within. A message may be
 * delayed or lost at any time, so partitions need no state. -DWITHOUT=A1 turns off that assumption of docs/safety.md.
 */

#include "gate.pml"

#define A1  1
#define A2  2
#define A3  3
#define A4  4
#define A5  5
#define A6  6
#define A7  7
#define A16 16
#define A20 20
#define A21 21
#define G1  A5 /* A restarted server starts closed. Clusters and groups differ only in the mechanism. */
#define G2  22
#define G3  23
#ifndef WITHOUT
#define WITHOUT 0
#endif
#define HOLDS(assumption) (WITHOUT != (assumption))

#define LEASE        1
#define FENCED_AFTER 2 /* lease + fence-within */
#define COMMAND_TTL  1
#define ELECTIONS    2
#define NONE         3

typedef Node {
    bit down;
    bit primary;
    bit fenced;
    bit fencedByLeader; /* No lease lifts this fence. */
    bit paused;
    bit fencedByPause;  /* The fence has replaced a write pause that has expired. */
    bit knowsPeers;
    byte lease;
    byte follows;
    byte promised;      /* How long the agent honours the peer lease that it has granted. */
    byte promisedTo;
    byte refusesPeers;  /* How long it grants none, after a Promote. */
    byte epoch          /* The highest shard epoch that the agent has seen. */
};
Node node[3];

/* The Raft log */
byte primary;
byte candidate = NONE;
byte epoch;
bit forced;
bit secondLeader;
bit standby; /* Node 2 is no peer of any lease. */

/* The current leader's memory */
byte leaseWait = FENCED_AFTER;
byte candidateWait;
byte oldPrimary = MAY_WRITE;
bit candidateMayWrite; /* A Promote may have been sent, and no reply rules it out. */

/* The primary according to the first leader, after it was deposed */
byte deposedView = NONE;

/* Messages in flight. Their validity runs from when they were sent. */
byte grantTo = NONE;
byte promoteTo = NONE;
byte promoteEpoch;
byte promoteFenced = NONE; /* The node whose peer lease the Promote overrides. */

bit crashed;
bit drifted;

#define WRITES(n) (!node[n].down \
    && (node[n].primary -> ((!node[n].fenced || !HOLDS(A7)) && (!node[n].paused || !HOLDS(A20))) : !HOLDS(G3)))
#define IS_PEER(n) (n != 2 || !standby)
#define GRANTS(p, n) (p == n || !IS_PEER(p) \
    || (!node[p].primary && node[p].follows == n && node[p].refusesPeers == 0))
#define OVERDUE(n) (!node[n].down && node[n].primary && !node[n].fenced && node[n].lease == 0)
#define COUNT_DOWN(timer) timer = (timer > 0 -> timer - 1 : 0)

inline age(n) {
    node[n].fencedByPause = node[n].fencedByPause || (node[n].paused && !node[n].fencedByLeader);
    node[n].fencedByLeader = node[n].fencedByLeader || node[n].paused;
    node[n].fenced = node[n].fenced || node[n].paused;
    node[n].paused = 0;
    COUNT_DOWN(node[n].promised);
    COUNT_DOWN(node[n].refusesPeers);
    node[n].promisedTo = (node[n].promised == 0 -> NONE : node[n].promisedTo)
}

inline ageAll() {
    age(0); age(1); age(2);
    COUNT_DOWN(leaseWait);
    COUNT_DOWN(candidateWait);
    COUNT_DOWN(node[1].lease);
    COUNT_DOWN(node[2].lease);
    grantTo = NONE;
    dropPromote()
}

inline dropPromote() {
    promoteTo = NONE;
    promoteEpoch = 0;
    promoteFenced = NONE
}

inline extendLease(n) {
    node[n].lease = LEASE;
    node[n].fenced = !MAY_REOPEN(!node[n].fencedByLeader, 1)
}

inline forgetPause(n) {
    node[n].paused = 0;
    node[n].fencedByPause = 0
}

inline promise(p, n) {
    if
    :: p != n && IS_PEER(p) && HOLDS(A3) -> node[p].promised = FENCED_AFTER; node[p].promisedTo = n
    :: else
    fi
}

inline endElection() {
    candidate = NONE;
    candidateWait = 0;
    candidateMayWrite = 0;
    forced = 0;
    oldPrimary = MAY_WRITE
}

/* What the agent of node n and its server can do. */
inline agentStep(n) {
    if
    :: d_step { OVERDUE(n) -> node[n].fenced = 1 }
    :: d_step { grantTo == n && !node[n].down -> grantTo = NONE; node[n].knowsPeers = 1; extendLease(n) }
    :: d_step { !node[n].down && node[n].primary && node[n].knowsPeers && !node[n].fencedByLeader &&
                GRANTS(0, n) && GRANTS(1, n) && GRANTS(2, n) ->
            promise(0, n); promise(1, n); promise(2, n);
            extendLease(n) }
    :: d_step { promoteTo == n && !node[n].down && !node[n].primary && promoteEpoch >= node[n].epoch ->
            node[n].epoch = promoteEpoch;
            node[n].refusesPeers = FENCED_AFTER;
            if
            :: node[n].promised == 0 || node[n].promisedTo == promoteFenced ->
                node[n].primary = 1;
                node[n].follows = NONE;
                node[n].knowsPeers = 0;
                extendLease(n)
            :: else
            fi;
            dropPromote() }
    :: d_step { !crashed ->
            crashed = 1;
            node[n].down = 1;
            forgetPause(n);
            node[n].lease = 0;
            grantTo = (grantTo == n -> NONE : grantTo) }
    :: d_step { node[n].down -> /* As in a group, every server starts as a primary. */
            node[n].down = 0;
            node[n].primary = 1;
            node[n].follows = NONE;
            node[n].fenced = HOLDS(A5);
            node[n].fencedByLeader = HOLDS(A5) }
    :: d_step { !HOLDS(G2) && !node[n].down && !node[n].primary -> node[n].primary = 1 }
    fi
}

/* What the leader can do to node n. */
inline leaderStep(n) {
    if
    :: d_step { candidate == NONE && n != primary && epoch < ELECTIONS && !node[n].primary ->
            candidate = n;
            epoch++ }
    :: d_step { candidate == NONE && n != primary && !node[n].down && (node[n].primary || node[n].follows != primary) ->
            grantTo = (grantTo == n -> NONE : grantTo); /* HeldLease ignores a grant from before a demotion. */
            node[n].primary = 0;
            forgetPause(n);
            node[n].follows = primary;
            node[n].lease = 0;
            node[n].fenced = 0;
            node[n].fencedByLeader = 0 }
    :: d_step { candidate == NONE && node[n].fencedByLeader && node[n].lease > 0 &&
                MAY_UNFENCE(node[n].primary, n == primary, 1, 0) ->
            node[n].fencedByLeader = 0;
            node[n].fencedByPause = 0;
            node[n].fenced = 0 }
    /* The end of a switchover that has failed. The fence of an expired pause becomes the agent's own. */
    :: d_step { n == primary && (node[n].paused || node[n].fencedByPause) && MAY_RESUME(candidate == NONE, candidateMayWrite) ->
            node[n].fencedByLeader = node[n].fencedByLeader && !node[n].fencedByPause;
            forgetPause(n);
            oldPrimary = MAY_WRITE }
    fi
}

inline electionStep() {
    if
    :: d_step { node[primary].down || !HOLDS(A16) -> oldPrimary = EXITED }
    :: d_step { !node[primary].down ->
            node[primary].fenced = 1;
            node[primary].fencedByLeader = 1;
            node[primary].fencedByPause = 0;
            oldPrimary = FENCED }
    :: d_step { !node[primary].down -> node[primary].paused = 1; oldPrimary = PAUSED }
    /* With --force, the operator vouches for a primary that the leader cannot reach. */
    :: d_step { node[primary].down || !HOLDS(A21) -> forced = 1 }
    :: d_step { leaseWait == 0 -> oldPrimary = LEASE_EXPIRED }
    /* The leader may not know of another primary, so the model never lets that fact stop it. */
    :: d_step { MAY_PROMOTE(oldPrimary, 0, 1, IS_PEER(candidate) || !HOLDS(A6), 0, 1, 0, forced) ->
            candidateMayWrite = 1;
            promoteTo = candidate;
            promoteEpoch = epoch;
            promoteFenced = (oldPrimary == LEASE_EXPIRED -> NONE : primary);
            candidateWait = COMMAND_TTL + FENCED_AFTER }
    :: d_step { node[candidate].primary && !node[candidate].fencedByLeader ->
            primary = candidate;
            leaseWait = FENCED_AFTER;
            endElection() }
    /* An abort needs a report with the next epoch, or the expiry of every lease that a Promote may have granted. */
    :: d_step { !node[candidate].primary -> node[candidate].epoch = epoch + 1; endElection() }
    :: d_step { !node[candidate].primary -> node[candidate].epoch = epoch + 1; candidateMayWrite = 0 }
    :: d_step { candidateWait == 0 -> endElection() }
    fi
}

inline step() {
    if
    :: d_step { !(HOLDS(A4) && (OVERDUE(0) || OVERDUE(1) || OVERDUE(2))) -> ageAll(); COUNT_DOWN(node[0].lease) }
    :: d_step { !HOLDS(A1) && !drifted && !(OVERDUE(0) || OVERDUE(1) || OVERDUE(2)) -> ageAll(); drifted = 1 }
    :: d_step { candidate == NONE -> grantTo = primary; leaseWait = FENCED_AFTER }
    :: d_step { !secondLeader ->
            secondLeader = 1;
            deposedView = (HOLDS(A2) -> NONE : primary);
            leaseWait = FENCED_AFTER;
            candidateMayWrite = (candidate != NONE);
            candidateWait = (candidate == NONE -> 0 : COMMAND_TTL + FENCED_AFTER);
            oldPrimary = MAY_WRITE }
    :: d_step { deposedView != NONE -> grantTo = deposedView }
    :: agentStep(0)
    :: agentStep(1)
    :: agentStep(2)
    :: leaderStep(0)
    :: leaderStep(1)
    :: leaderStep(2)
    :: candidate != NONE -> electionStep()
    fi
}

init {
    atomic {
        node[0].primary = 1;
        node[0].knowsPeers = 1;
        node[0].lease = LEASE;
        node[0].follows = NONE;
        node[0].promisedTo = NONE;
        node[1].promisedTo = NONE;
        node[2].promisedTo = NONE;
        if :: standby = 0 :: standby = 1 fi
    }
    do
    :: atomic { step(); assert(WRITES(0) + WRITES(1) + WRITES(2) <= 1) }
    od
}
