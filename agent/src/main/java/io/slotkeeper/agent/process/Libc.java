package io.slotkeeper.agent.process;

import com.sun.jna.LastErrorException;
import com.sun.jna.Native;
import com.sun.jna.NativeLibrary;

/**
 * The system calls that the JDK does not offer, for 64-bit Linux. Each throws {@link LastErrorException} when it fails; the first use of the
 * class throws a {@link LinkageError} where JNA cannot be loaded.
 */
final class Libc {
    static final int ESRCH = 3;
    static final int EINTR = 4;
    static final int POLLIN = 1;
    static final int EFD_CLOEXEC = 0x80000;
    static final int PIDFD_THREAD = 0x80;

    /** musl, and glibc before 2.36, have no function for it. */
    static final long SYS_PIDFD_OPEN = 434;

    static {
        // Else JNA leaves directories in the user's home, and runs ldconfig.
        System.getProperties().putIfAbsent("jna.tmpdir", System.getProperty("java.io.tmpdir"));
        System.getProperties().putIfAbsent("jna.platform.library.path", "");
        Native.register(Libc.class, NativeLibrary.getProcess());
    }

    private Libc() {}

    static native long syscall(long number, long first, long second) throws LastErrorException;

    static native int eventfd(int count, int flags) throws LastErrorException;

    static native long write(int descriptor, long[] words, long bytes) throws LastErrorException;

    /** @param entries two for each {@code struct pollfd} of a little-endian machine: the descriptor, and the events */
    static native int poll(int[] entries, long count, int timeoutMillis) throws LastErrorException;

    static native int close(int descriptor) throws LastErrorException;
}
