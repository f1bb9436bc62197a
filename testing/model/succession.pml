/*
 * The time after a failover in confirmed mode, in which the new primary has only a provisional checkpoint (Successions).
 * Its replicas are a third server and the old primary. Clients wait for one acknowledgment. The invariant:
 *
 *   If the new primary fails too, the replica that replaces it has every confirmed write of both primaries.
 *
 * data.pml shows that the new primary has the old one's confirmed writes. A replica may have further writes of the old
 * primary, so equal offsets do not mean equal data. -DWITHOUT=A16 turns off that assumption of docs/safety.md.
 */

#include "gate.pml"

#define A16 16
#ifndef WITHOUT
#define WITHOUT 0
#endif
#define HOLDS(assumption) (WITHOUT != (assumption))

#define WRITES 2
#define FAULTS 2

typedef Replica {
    bit down;
    bit follows;    /* It has the new primary's replication ID. */
    byte inherited; /* writes of the old primary */
    byte own;       /* writes of the new primary */
    byte acknowledged;
    bit restarted;  /* It is neither the process that was noted at the election, nor the first one after an absence. */
    bit absent;     /* Its agent has reported it as exited since the election. */
    bit holder      /* It had a proof at the election, and is still that process. */
};
Replica replica[2];

byte fork;    /* the old primary's writes that the new one has */
byte written; /* the new primary's writes */
byte confirmedInherited;
byte confirmedOwn;
bit failed;
byte faults;

bit committed;
byte checkpoint;

/* ConfirmedWrites */
#define OFFSET(r) (replica[r].inherited + replica[r].own)
#define IS_SOLE_PROCESS(r) (!replica[r].down && !replica[r].restarted)
#define ACKNOWLEDGED_NOTHING(r) (replica[r].absent || (IS_SOLE_PROCESS(r) && !replica[r].follows))
#define IS_NOT_AHEAD(other, r) (ACKNOWLEDGED_NOTHING(other) \
    || (IS_SOLE_PROCESS(other) && replica[r].follows && OFFSET(other) <= OFFSET(r)))
#define HAS_CONFIRMED(r) (committed && (OFFSET(r) >= checkpoint || replica[r].holder) \
    && IS_NOT_AHEAD(r, r) && IS_NOT_AHEAD(1 - r, r))

inline shorten(writes) {
    do
    :: writes > 0 -> writes--
    :: break
    od
}

inline elect(r) {
    replica[r].inherited = WRITES;
    shorten(replica[r].inherited);
    if
    :: replica[r].down = 1; replica[r].absent = 1
    :: replica[r].inherited >= confirmedInherited -> replica[r].holder = 1
    :: skip
    fi
}

inline replicaStep(r) {
    if
    /* A replica that is ahead of the fork needs a full sync. */
    :: d_step { !failed && !replica[r].down && !replica[r].follows ->
            replica[r].follows = 1;
            replica[r].inherited = (replica[r].inherited > fork -> fork : replica[r].inherited) }
    :: d_step { !failed && !replica[r].down && replica[r].follows && replica[r].inherited < fork -> replica[r].inherited++ }
    :: d_step { !failed && !replica[r].down && replica[r].follows && replica[r].inherited == fork && replica[r].own < written ->
            replica[r].own++;
            replica[r].acknowledged = replica[r].own }
    :: d_step { !replica[r].down && faults < FAULTS ->
            faults++;
            replica[r].down = 1;
            replica[r].holder = 0;
            replica[r].absent = !HOLDS(A16) }
    :: replica[r].down ->
        shorten(replica[r].own);
        if
        :: replica[r].own == 0 -> shorten(replica[r].inherited)
        :: skip
        fi;
        replica[r].down = 0;
        replica[r].restarted = !replica[r].absent;
        replica[r].absent = 0
    :: d_step { failed && !replica[r].down && MAY_PROMOTE(EXITED, 0, 1, 1, 0, HAS_CONFIRMED(r), 0, 0) ->
            assert(replica[r].inherited >= confirmedInherited && replica[r].own >= confirmedOwn) }
    fi
}

inline step() {
    if
    :: d_step { !failed && written < WRITES -> written++ }
    :: d_step { !failed && (replica[0].acknowledged > confirmedOwn || replica[1].acknowledged > confirmedOwn) -> confirmedOwn++ }
    /* The leader takes the offset from any report of the new primary, and may commit it after that has failed. */
    :: !committed ->
        checkpoint = written;
        shorten(checkpoint);
        checkpoint = fork + checkpoint;
        committed = 1
    :: d_step { !failed -> failed = 1 }
    :: replicaStep(0)
    :: replicaStep(1)
    fi
}

init {
    atomic {
        fork = WRITES;
        shorten(fork);
        confirmedInherited = fork;
        shorten(confirmedInherited);
        elect(0);
        elect(1)
    }
end:
    do
    :: atomic { step() }
    od
}
