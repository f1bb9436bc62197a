/*
 * A lease that the server ends itself: one primary, its agent, and the agents of two replicas, which each hold a timer on the primary.
 * A timer that expires pauses writes. Every agent may freeze, die or restart, and the server may stall.
 * The invariant: the primary acknowledges no write after a promotion.
 *
 * An agent that is frozen or cut off just takes no step. -DWITHOUT=CONSENT turns off that rule or assumption.
 */

/* Rules */
#define CONSENT          1 /* The primary's agent ends a pause only with the consent of all its peers. */
#define CONSENT_VOIDS    2 /* A holder that consents no longer relies on its earlier timers. */
#define RESTART_FORGETS  3 /* Nor does a restarted holder, because its exit may have cancelled its timer. */
#define DROP_COMMITTED   4 /* A peer is dropped in the Raft log first. */
#define ARM_AFTER_RETURN 5 /* A peer that returns relies only on a timer that it armed after its admission. */
#define NO_LATE_CONSENT  6 /* No holder consents after a promotion. */
/* Assumptions */
#define PROMPT_RESUME    7 /* The server ends the pause before the consent expires, or not at all. */
#define NO_LATE_BATCH    8 /* A server that has stalled runs its timers before it replies to a write. */
#define HOLDER_SURVIVES  9 /* After a promotion, no holder exits while the stalled server can still receive its close. */
#ifndef WITHOUT
#define WITHOUT 0
#endif
#define HOLDS(rule) (WITHOUT != (rule))

#define TIMER_TICKS   2
#define CONSENT_TICKS 1

typedef Holder {
    bit armed;     /* On the server: the holder's connection has a timer, */
    byte due;      /* which expires in so many ticks. */
    bit relies;    /* In the holder: the server has confirmed a timer, */
    byte wait;     /* which has certainly expired after so many ticks. */
    byte consent;  /* In the primary's agent: how long the holder's consent lasts, */
    bit listed;    /* and whether it is needed. */
    bit peer       /* In the Raft log */
};
Holder holder[2];

bit paused;
bit stalled;
bit promoted;
bit lateWrite;

#define EXPIRED(h) (holder[h].armed && holder[h].due == 0)
#define AGREES(h) (!holder[h].listed || holder[h].consent > 0 || !HOLDS(CONSENT))
#define COUNT_DOWN(timer) timer = (timer > 0 -> timer - 1 : 0)

inline runTimers() {
    paused = paused || EXPIRED(0) || EXPIRED(1);
    holder[0].armed = holder[0].armed && !EXPIRED(0);
    holder[1].armed = holder[1].armed && !EXPIRED(1)
}

inline age(h) {
    COUNT_DOWN(holder[h].due);
    COUNT_DOWN(holder[h].wait);
    holder[h].consent = (HOLDS(PROMPT_RESUME) && holder[h].consent > 0 -> holder[h].consent - 1 : holder[h].consent)
}

inline holderStep(h) {
    if
    /* A renewal closes the old timer only after the server has confirmed the new one. */
    :: d_step { !stalled && !promoted ->
            holder[h].armed = 1;
            holder[h].due = TIMER_TICKS;
            holder[h].relies = 1;
            holder[h].wait = TIMER_TICKS }
    :: d_step { !promoted || !HOLDS(NO_LATE_CONSENT) ->
            holder[h].consent = CONSENT_TICKS;
            holder[h].relies = holder[h].relies && !HOLDS(CONSENT_VOIDS) }
    /* The holder exits. Its close is lost, or cancels the timer. */
    :: d_step { holder[h].relies = holder[h].relies && !HOLDS(RESTART_FORGETS) }
    :: d_step { !(promoted && stalled && HOLDS(HOLDER_SURVIVES)) ->
            holder[h].armed = 0;
            holder[h].relies = holder[h].relies && !HOLDS(RESTART_FORGETS) }
    :: d_step { holder[h].peer && holder[h].relies && holder[h].wait == 0 && !promoted -> promoted = 1 }
    fi
}

inline peerStep(h) {
    if
    :: d_step { !promoted -> holder[h].peer = 0 }
    :: d_step { !holder[h].peer || !HOLDS(DROP_COMMITTED) -> holder[h].listed = 0 }
    :: d_step { holder[h].listed = 1 }
    :: d_step { !promoted && !holder[h].peer && holder[h].listed ->
            holder[h].peer = 1;
            holder[h].relies = holder[h].relies && !HOLDS(ARM_AFTER_RETURN) }
    fi
}

inline step() {
    if
    :: d_step { age(0); age(1); if :: !stalled -> runTimers() :: else fi }
    :: d_step { stalled = 1 }
    :: d_step { stalled ->
            stalled = 0;
            lateWrite = promoted && !paused && !HOLDS(NO_LATE_BATCH);
            runTimers() }
    :: d_step { paused && !stalled && AGREES(0) && AGREES(1) -> paused = 0 }
    /* The primary's agent restarts, and needs the consent of everyone until a leader lists its peers. */
    :: d_step { holder[0].consent = 0; holder[1].consent = 0; holder[0].listed = 1; holder[1].listed = 1 }
    :: holderStep(0)
    :: holderStep(1)
    :: peerStep(0)
    :: peerStep(1)
    fi
}

init {
    do
    :: atomic { step(); assert(!lateWrite && !(promoted && !paused && !stalled)) }
    od
}
