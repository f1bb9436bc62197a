/*
 * A primary and one other node, whose data may have diverged or be foreign. The leader's permits to attach that node and to allow
 * full syncs arrive at any later time. The invariant:
 *
 *   A full sync destroys no data that the primary lacks, and spreads no foreign data, unless the operator has decided so.
 *
 * -DWITHOUT=A8 turns off that assumption of docs/safety.md. The other switches turn off a rule of the design.
 */

#include "gate.pml"

#define A8                 8
#define BOUND_TO_PROCESS   31 /* A restart voids the permits for the former process. */
#define SILENCE_IS_UNKNOWN 32 /* An unreachable primary may return without a block on full syncs. */
#define NO_LATE_ATTACH     33 /* No deferred permit is in flight when the leader sets a diverged node aside. */
#ifndef WITHOUT
#define WITHOUT 0
#endif
#define HOLDS(assumption) (WITHOUT != (assumption))

#define WRITES 2

typedef Server {
    byte data; /* the number of the shard's writes */
    bit foreign
};
Server primary, node;

bit down;
bit unreachable;
bit blocks;   /* The primary blocks full syncs. */
bit verified = 1;
bit attached = 1;
bit diverged; /* The node has writes of its own. */
bit givenUp;  /* The operator has decided against the node's data. */

/* The Raft log */
bit recordedAsDiverged;

/* Permitted commands in flight */
bit attach;
bit allowSync;

#define EMPTY (node.data == 0 && !diverged && !node.foreign)
#define INCLUDED (!diverged && !primary.foreign && node.data <= primary.data)
#define ANSWERS (!down && !unreachable)

/* Evidence */
#define SET_ASIDE (!attached && diverged && recordedAsDiverged)
#define DEFERRED (blocks -> (!SET_ASIDE && !(verified && diverged && HOLDS(NO_LATE_ATTACH))) \
                         : (!ANSWERS && (INCLUDED || !HOLDS(SILENCE_IS_UNKNOWN))))
#define COULD_SYNC (attached || (!node.foreign && !SET_ASIDE))

inline restartPrimary() {
    if
    :: primary.data = 0
    :: primary.data > 0 -> primary.data--
    :: primary.foreign = 1
    :: skip
    fi;
    down = 0;
    blocks = 1;
    verified = 0;
    allowSync = allowSync && !HOLDS(BOUND_TO_PROCESS)
}

inline step() {
    if
    :: d_step { !down && !blocks && primary.data < WRITES -> primary.data++ }
    :: d_step { unreachable = !unreachable }
    :: d_step { down = 1 }
    :: down -> restartPrimary()
    /* A primary that has just been elected blocks full syncs too, and is verified. */
    :: d_step { !down && verified && !blocks && !attach -> blocks = 1 }

    /* The operator detaches the node and writes there, or starts it on another server's files. */
    :: d_step { !attach && !allowSync && !blocks && !node.foreign -> attached = 0; diverged = 1; givenUp = 0 }
    :: d_step { attached = 0; node.foreign = 1; givenUp = 0; attach = attach && !HOLDS(BOUND_TO_PROCESS) }
    /* The operator decides for the primary, and the node is attached on that request. */
    :: d_step { ANSWERS -> givenUp = 1; primary.foreign = 0; allowSync = 1 }

    :: d_step { ANSWERS && verified -> recordedAsDiverged = diverged }
    :: d_step { !attached && MAY_OVERWRITE(EMPTY, node.foreign, 1, INCLUDED, DEFERRED, givenUp) -> attach = 1 }
    :: d_step { ANSWERS && blocks &&
                MAY_FULL_SYNC(primary.foreign, 1, !COULD_SYNC || MAY_OVERWRITE(EMPTY, node.foreign, 1, INCLUDED, 0, 0), 0) ->
            allowSync = 1 }
    :: d_step { attach -> attach = 0; attached = 1 }
    :: d_step { allowSync && !down -> allowSync = 0; blocks = 0; verified = 1 }

    :: d_step { attached && ANSWERS && (!blocks || !HOLDS(A8)) ->
            assert(!primary.foreign && (givenUp || (!node.foreign && INCLUDED)));
            node.data = primary.data;
            node.foreign = 0;
            diverged = 0;
            givenUp = 0 }
    fi
}

init {
end:
    do
    :: atomic { step() }
    od
}
