/*
 * The data of one shard with a primary and two replicas: the in-sync set, the choice of a candidate, and the full syncs of a
 * restarted primary. Data is the number of writes that a node has. The invariants:
 *
 * 1. In confirmed mode, a promoted replica has every confirmed write. So has a restarted primary that continues.
 * 2. A restarted primary overwrites no replica that has more writes.
 *
 * Everything that a leader needs is in the Raft log or in reports, so a change of the leader only drops a checkpoint round.
 * -DWITHOUT=A8 turns off that assumption of docs/safety.md.
 */

#include "gate.pml"

#define A8  8
#define A9  9
#define A16 16
#define A17 17
#define A18 18
#define A19 19
#ifndef WITHOUT
#define WITHOUT 0
#endif
#define HOLDS(assumption) (WITHOUT != (assumption))

#define WRITES 2
#define FAULTS 2

typedef Replica {
    bit down;
    byte data;
    byte acknowledged;
    bit restarted;        /* It is not the process that the checkpoint lists. */
    bit restartedInRound;
    bit absent;           /* Its agent has reported it as exited since before the checkpoint. */
    bit absentInRound;
    bit member;
    bit bar;              /* The primary keeps it from connecting. */
    bit barred;           /* The checkpoint says so. */
    bit barredInRound
};
Replica replica[2];

/* Each variant of confirmed mode adds one kind of proof. A complete node restarts with all its data. */
mtype = { DEFAULT_MODE, BARS, PRIMARY_COMPLETE, REPLICAS_COMPLETE };
mtype variant;
#define confirmedMode (variant != DEFAULT_MODE)
#define KEEPS_DATA(complete) (variant == complete && HOLDS(A19))

byte data;      /* the primary's */
byte confirmed; /* the last write that a client counts as confirmed */
byte faults;
mtype = { SERVING, DOWN, RESTARTED, VERIFIED };
mtype primary = SERVING;

/* The Raft log */
byte checkpoint;
byte acks = 2;
byte minAcks = 2;

/* The lowest number of acknowledgments that a client with an older map may wait for */
byte clientAcks = 2;

/* A checkpoint round. Its members are a bit set. */
byte roundMembers;
byte roundOffset;

#define IS_MEMBER(r) ((roundMembers >> r) & 1)
#define REACHED(r) (!IS_MEMBER(r) || (!replica[r].down && !replica[r].restartedInRound && replica[r].data >= roundOffset))
#define ACKS(write) ((replica[0].acknowledged >= write) + (replica[1].acknowledged >= write))
#define MIN(a, b) (a < b -> a : b)

/* ConfirmedWrites: a replica that is silent or has restarted may have acknowledged anything. */
#define MAY_BE_AHEAD(other, r) (!replica[other].absent && !replica[other].barred \
    && (replica[other].down || replica[other].restarted || replica[other].data > replica[r].data))
#define HAS_CONFIRMED(r) (replica[r].data >= checkpoint \
    && (replica[r].restarted + MAY_BE_AHEAD(1 - r, r)) < minAcks)

/* SavedWrites: all replicas that may have confirmed writes are present, and the candidate has the most data. */
#define PRESENT(r) (!replica[r].down || replica[r].absent)
#define INTACT(r) (!replica[r].down && (!replica[r].restarted || variant == REPLICAS_COMPLETE))
#define UNCERTAIN(r) (!INTACT(r) && !replica[r].absent)
#define HAS_CHECKPOINT(r) (INTACT(r) && (replica[r].member || replica[r].data >= checkpoint))
#define ON_REPLICAS ((HAS_CHECKPOINT(0) || HAS_CHECKPOINT(1)) && (UNCERTAIN(0) + UNCERTAIN(1)) < minAcks)
#define CONTAINS(held, r) (replica[r].down || held >= replica[r].data)
#define IS_LONGEST(held) (primary == RESTARTED && PRESENT(0) && PRESENT(1) && held >= data && CONTAINS(held, 0) && CONTAINS(held, 1))

/* Without A9, a file can have a newer marker than its data. */
#define MAY_SYNC_TO(r) MAY_OVERWRITE(!replica[r].down && replica[r].data == 0, 0, !replica[r].down, \
    data >= replica[r].data || !HOLDS(A9), 0, 0)

inline note(r) {
    replica[r].restartedInRound = replica[r].down;
    replica[r].absentInRound = replica[r].down || (!HOLDS(A16) && !IS_MEMBER(r))
}

inline list(r) {
    replica[r].restarted = replica[r].restartedInRound;
    replica[r].absent = replica[r].absentInRound;
    replica[r].member = IS_MEMBER(r);
    replica[r].barred = replica[r].barred || replica[r].barredInRound;
    replica[r].barredInRound = 0
}

inline dropRound() {
    roundMembers = 0;
    replica[0].barredInRound = 0;
    replica[1].barredInRound = 0
}

inline beginRound(members) {
    d_step { roundMembers = members; note(0); note(1); roundOffset = data }
}

inline lose(held, complete) {
    if
    :: !KEEPS_DATA(complete) -> held = 0
    :: !KEEPS_DATA(complete) && held > 0 -> held--
    :: skip
    fi
}

inline replicaStep(r) {
    if
    :: d_step { variant == BARS && primary == SERVING && roundMembers == 0 && !replica[r].barred ->
            replica[r].bar = 1;
            roundMembers = 2 - r;
            note(0); note(1);
            roundOffset = data;
            replica[r].barredInRound = 1 }
    :: d_step { replica[r].barred -> replica[r].barred = 0; dropRound() }
    :: d_step { replica[r].bar && MAY_UNBAR(replica[r].barred || replica[r].barredInRound) -> replica[r].bar = 0 }
    :: d_step { primary == SERVING && !replica[r].down && replica[r].data < data && (!replica[r].bar || !HOLDS(A18)) ->
            replica[r].data++;
            replica[r].acknowledged = replica[r].data }
    :: d_step { !replica[r].down && faults < FAULTS -> faults++; replica[r].down = 1 }
    :: replica[r].down ->
        lose(replica[r].data, REPLICAS_COMPLETE);
        /* The first process after an absence holds all that the replica has acknowledged since. */
        d_step {
            replica[r].down = 0;
            replica[r].restarted = !replica[r].absent;
            replica[r].restartedInRound = !replica[r].absentInRound;
            replica[r].absent = 0;
            replica[r].absentInRound = 0 }
    :: d_step { confirmedMode && primary != SERVING && !replica[r].down &&
                MAY_PROMOTE(EXITED, 0, 1, 1, 0, (HAS_CONFIRMED(r) || (ON_REPLICAS && IS_LONGEST(replica[r].data))), 0, 0) ->
            assert(replica[r].data >= confirmed) }
    :: d_step { (primary == VERIFIED || (primary == RESTARTED && !HOLDS(A8))) && !replica[r].down ->
            assert(replica[r].data <= data);
            replica[r].data = data }
    fi
}

inline step() {
    if
    :: d_step { primary == SERVING && data < WRITES -> data++ }
    :: d_step { primary == SERVING && confirmed < data && ACKS(confirmed + 1) >= clientAcks -> confirmed++ }
    :: d_step { clientAcks < acks -> clientAcks = acks }
    :: primary == SERVING && roundMembers == 0 -> if :: beginRound(1) :: beginRound(2) :: beginRound(3) fi
    :: d_step { roundMembers != 0 && REACHED(0) && REACHED(1) ->
            checkpoint = roundOffset;
            acks = IS_MEMBER(0) + IS_MEMBER(1);
            minAcks = MIN(minAcks, acks);
            clientAcks = MIN(clientAcks, acks);
            list(0); list(1);
            roundMembers = 0 }
    :: d_step { roundMembers != 0 -> dropRound() }
    /* minAcks rises with a round that has begun after every older map has expired. */
    :: d_step { primary == SERVING && roundMembers == 0 && minAcks < acks && (clientAcks == acks || !HOLDS(A17)) &&
                !replica[0].down && !replica[1].down && replica[0].data == data && replica[1].data == data ->
            checkpoint = data;
            minAcks = acks;
            replica[0].restarted = 0;
            replica[1].restarted = 0;
            replica[0].absent = 0;
            replica[1].absent = 0 }
    :: d_step { primary == SERVING -> primary = DOWN }
    :: primary == DOWN ->
        lose(data, PRIMARY_COMPLETE);
        primary = RESTARTED
    :: d_step { confirmedMode && (variant == PRIMARY_COMPLETE || ON_REPLICAS) && IS_LONGEST(data) -> assert(data >= confirmed) }
    :: d_step { primary == RESTARTED && MAY_FULL_SYNC(0, !confirmedMode, MAY_SYNC_TO(0) && MAY_SYNC_TO(1), 0) ->
            primary = VERIFIED }
    :: replicaStep(0)
    :: replicaStep(1)
    fi
}

init {
    replica[0].member = 1;
    replica[1].member = 1;
    /* The search for a counterexample skips the variants that cannot have one. */
    if
    :: HOLDS(A16) && HOLDS(A17) && HOLDS(A18) && HOLDS(A19) -> variant = DEFAULT_MODE
    :: HOLDS(A16) && HOLDS(A17) && HOLDS(A19) -> variant = BARS
    :: HOLDS(A18) -> variant = PRIMARY_COMPLETE
    :: HOLDS(A18) -> variant = REPLICAS_COMPLETE
    fi;
end:
    do
    :: atomic { step() }
    od
}
