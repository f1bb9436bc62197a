package io.slotkeeper.agent.process;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;

/**
 * System calls for 64-bit Linux that the JDK does not offer. Each call throws {@link LastErrorException} on failure.
 * The first use of this class throws a {@link LinkageError} if JNA cannot be loaded.
 */
final class Libc {
    static final int ESRCH = 3;
    static final int EINTR = 4;
    static final int POLLIN = 1;
    static final int EFD_CLOEXEC = 0x80000;
    static final int PIDFD_THREAD = 0x80;

    /** The system call number of {@code pidfd_open}, for which musl and glibc before 2.36 have no wrapper. */
    static final long SYS_PIDFD_OPEN = 434;

    static {
        // Without these properties, JNA creates directories in the user's home and runs ldconfig.
        System.getProperties().putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir"));
        System.getProperties().putIfAbsent("jna.platform.library.path", "");
        Native.register(Libc.class, NativeLibrary.getProcess());
    }

    private Libc() {}

    static native long syscall(long number, long first, long second) throws LastErrorException;

    static native int eventfd(int count, int flags) throws LastErrorException;

    static native long write(int descriptor, long[] words, long bytes) throws LastErrorException;

    /**
     * Calls poll(2).
     *
     * @param entries two ints per {@code struct pollfd} on a little-endian machine: the descriptor and the events
     */
    static native int poll(int[] entries, long count, int timeoutMillis) throws LastErrorException;

    static native int close(int descriptor) throws LastErrorException;
}
