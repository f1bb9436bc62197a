package io.slotkeeper.agent.process;

/** Whether a process is running, exiting or has exited. */
public enum ProcessLiveness {
    /** The process may execute commands, now or later. */
    RUNNING,
    /**
     * The process will never execute another command, but the kernel is still cleaning up. The sockets are closed last,
     * after the core dump is written and the memory is freed, which takes about 100 ms per GB.
     */
    EXITING,
    /** The process has released all its resources. */
    EXITED
}
