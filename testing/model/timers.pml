/*
 * A lease that the server ends itself: one primary, its agent, and the agents of two replicas, which each hold a timer on the primary.
 * A timer that expires pauses writes. Every agent may freeze, die or restart, and the server may stall.
 * The invariant: the primary acknowledges no write after a promotion.
 *
 * An agent that is frozen or cut off just takes no step. -DWITHOUT=CONSENT turns off that rule or assumption.
 */

/* Rules */
#define CONSENT          1 /* The primary's agent ends a pause only with the consent of all listed holders. */
#define TIMER_RUNS       2 /* A holder does not consent while the timer that it relies on may have expired. */
#define RECOUNT          3 /* The agent forgets all consent when another timer has expired. */
#define RESTART_FORGETS  4 /* A restarted holder relies on no timer, because its exit may have cancelled it. */
#define DROP_COMMITTED   5 /* A peer is dropped in the Raft log first. */
#define ARM_AFTER_RETURN 6 /* A peer is admitted only if its timer still runs after the primary's agent has listed it. */
#define NO_LATE_CONSENT  7 /* No holder consents after a promotion. */
/* Assumptions */
#define NO_LATE_BATCH    8 /* A server that has stalled runs its timers before it replies to a write. */
#define HOLDER_SURVIVES  9 /* After a promotion, no holder exits while the stalled server can still receive its close. */
#ifndef WITHOUT
#define WITHOUT 0
#endif
#define HOLDS(rule) (WITHOUT != (rule))

#define TIMER_TICKS 2

typedef Holder {
    bit armed;     /* On the server: the holder's connection has a timer, */
    byte due;      /* which expires in so many ticks. */
    bit relies;    /* In the holder: the server has confirmed a timer, */
    byte wait;     /* which has certainly expired after so many ticks. */
    bit consent;   /* In the primary's agent: whether the holder has consented, */
    bit listed;    /* and whether that is needed. */
    bit peer       /* In the Raft log */
};
Holder holder[2];

bit paused;
bit uncounted;     /* A timer has expired since the agent last read the count. */
bit stalled;
bit promoted;
bit lateWrite;

#define EXPIRED(h) (holder[h].armed && holder[h].due == 0)
#define IS_CURRENT(h) (!holder[h].relies || holder[h].wait > 0)
#define AGREES(h) (!holder[h].listed || holder[h].consent || !HOLDS(CONSENT))
#define COUNT_DOWN(timer) timer = (timer > 0 -> timer - 1 : 0)

inline runTimers() {
    paused = paused || EXPIRED(0) || EXPIRED(1);
    uncounted = uncounted || EXPIRED(0) || EXPIRED(1);
    holder[0].armed = holder[0].armed && !EXPIRED(0);
    holder[1].armed = holder[1].armed && !EXPIRED(1)
}

inline age(h) {
    COUNT_DOWN(holder[h].due);
    COUNT_DOWN(holder[h].wait)
}

inline holderStep(h) {
    if
    /* A renewal closes the old timer only after the server has confirmed the new one. */
    :: d_step { !stalled && !promoted ->
            holder[h].armed = 1;
            holder[h].due = TIMER_TICKS;
            holder[h].relies = 1;
            holder[h].wait = TIMER_TICKS }
    :: d_step { (IS_CURRENT(h) || !HOLDS(TIMER_RUNS)) && (!promoted || !HOLDS(NO_LATE_CONSENT)) -> holder[h].consent = 1 }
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
    :: d_step { !promoted && holder[h].listed && (IS_CURRENT(h) || !HOLDS(ARM_AFTER_RETURN)) -> holder[h].peer = 1 }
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
    :: d_step { uncounted && !stalled ->
            uncounted = 0;
            holder[0].consent = holder[0].consent && !HOLDS(RECOUNT);
            holder[1].consent = holder[1].consent && !HOLDS(RECOUNT) }
    /* The agent reads the count just before it ends the pause. */
    :: d_step { paused && !uncounted && !stalled && AGREES(0) && AGREES(1) -> paused = 0 }
    /* The primary's agent restarts, and ends no pause until a leader lists the holders. */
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
