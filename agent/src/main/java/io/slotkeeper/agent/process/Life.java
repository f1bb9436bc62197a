package io.slotkeeper.agent.process;

/** How far a process is from its end. */
public enum Life {
    /** It may carry out commands, now or later. */
    RUNNING,
    /**
     * It never will again, but the kernel is not done with it. Its sockets are closed last, after its core dump is written and its
     * memory is freed: some 100 ms for each GB.
     */
    ENDING,
    /** It holds nothing any more. */
    ENDED
}
