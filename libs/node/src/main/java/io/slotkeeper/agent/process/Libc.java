package io.slotkeeper.agent.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_LONG;

import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.FunctionDescriptor;
import java.lang.foreign.Linker;
import java.lang.foreign.MemorySegment;
import java.lang.invoke.MethodHandle;

/**
 * System calls for 64-bit Linux that the JDK does not offer. All arguments are passed as words, so that all functions
 * share one downcall handle.
 */
final class Libc {
    static final int ESRCH = 3;
    private static final int EINTR = 4;
    static final int POLLIN = 1;

    private static final int EFD_CLOEXEC = 0x80000;
    private static final int PIDFD_THREAD = 0x80;

    /** The system call number of {@code pidfd_open}, for which musl and glibc before 2.36 have no wrapper. */
    private static final long SYS_PIDFD_OPEN = 434;

    @SuppressWarnings("restricted") // The launcher enables native access.
    private static final MethodHandle CALL = Linker.nativeLinker()
            .downcallHandle(
                    FunctionDescriptor.of(JAVA_INT, JAVA_LONG, JAVA_LONG, JAVA_LONG),
                    Linker.Option.captureCallState("errno"));

    private static final MemorySegment SYSCALL = find("syscall");
    private static final MemorySegment EVENTFD = find("eventfd");
    private static final MemorySegment EVENTFD_WRITE = find("eventfd_write");
    private static final MemorySegment POLL = find("poll");
    private static final MemorySegment CLOSE = find("close");

    /** A failed system call. */
    static final class ErrnoException extends IOException {
        private final int errno;

        ErrnoException(int errno) {
            super("a system call failed with error " + errno);
            this.errno = errno;
        }

        int errno() {
            return errno;
        }
    }

    private Libc() {}

    /** Opens a descriptor that becomes readable when the thread exits. */
    static int openThread(long thread) throws ErrnoException {
        return call(SYSCALL, SYS_PIDFD_OPEN, thread, PIDFD_THREAD);
    }

    /** Opens a descriptor that becomes readable after {@link #signal}. */
    static int openEvent() throws ErrnoException {
        return call(EVENTFD, 0, EFD_CLOEXEC, 0);
    }

    static void signal(int event) throws ErrnoException {
        call(EVENTFD_WRITE, event, 1, 0);
    }

    /**
     * Calls poll(2) without a timeout, and again if a signal interrupts it.
     *
     * @param entries two ints per {@code struct pollfd} on a little-endian machine: the descriptor and the events
     */
    static void poll(int[] entries) throws ErrnoException {
        while (true) {
            try (Arena arena = Arena.ofConfined()) {
                call(POLL, arena.allocateFrom(JAVA_INT, entries).address(), entries.length / 2, -1);
                return;
            } catch (ErrnoException e) {
                if (e.errno() != EINTR) {
                    throw e;
                }
            }
        }
    }

    /** Closes a descriptor, which Linux releases even if it reports an error. */
    static void close(int descriptor) {
        try (Arena arena = Arena.ofConfined()) {
            invoke(CLOSE, arena.allocate(Linker.Option.captureStateLayout()), descriptor, 0, 0);
        }
    }

    private static MemorySegment find(String function) {
        return Linker.nativeLinker().defaultLookup().findOrThrow(function);
    }

    private static int call(MemorySegment function, long first, long second, long third) throws ErrnoException {
        try (Arena arena = Arena.ofConfined()) {
            // On Linux, errno is the only captured value.
            MemorySegment state = arena.allocate(Linker.Option.captureStateLayout());
            int result = invoke(function, state, first, second, third);
            if (result < 0) {
                throw new ErrnoException(state.get(JAVA_INT, 0));
            }
            return result;
        }
    }

    private static int invoke(MemorySegment function, MemorySegment state, long first, long second, long third) {
        try {
            return (int) CALL.invokeExact(function, state, first, second, third);
        } catch (Throwable e) {
            throw new IllegalStateException("a native function cannot be called", e);
        }
    }
}
