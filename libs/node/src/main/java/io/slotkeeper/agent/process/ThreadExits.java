package io.slotkeeper.agent.process;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Waits for threads of other processes to exit; see {@code PIDFD_THREAD} in pidfd_open(2). One thread waits and closes;
 * any thread may cancel.
 */
final class ThreadExits implements AutoCloseable {
    private static final Pattern RELEASE = Pattern.compile("([0-9]{1,4})\\.([0-9]{1,4})");
    private static final Set<String> ARCHITECTURES = Set.of("amd64", "aarch64");

    private final int cancelDescriptor;
    private boolean closed;

    private ThreadExits(int cancelDescriptor) {
        this.cancelDescriptor = cancelDescriptor;
    }

    /** Opens an instance, or throws with the reason why this system does not support it. */
    static ThreadExits open() throws IOException {
        if (!isSupported()) {
            throw new IOException("watching thread exits requires Linux 6.9 or later on x86_64 or aarch64");
        }
        return new ThreadExits(Libc.openEvent());
    }

    static boolean isSupported() {
        return isSupportedOn(
                System.getProperty("os.name"), System.getProperty("os.version"), System.getProperty("os.arch"));
    }

    /** Returns whether the given system can signal the exit of individual threads. */
    static boolean isSupportedOn(String system, String release, String architecture) {
        Matcher numbers = RELEASE.matcher(release);
        if (!system.equals("Linux") || !ARCHITECTURES.contains(architecture) || !numbers.lookingAt()) {
            return false;
        }
        int major = Integer.parseInt(numbers.group(1));
        return major > 6 || (major == 6 && Integer.parseInt(numbers.group(2)) >= 9);
    }

    /** Blocks until one of the threads exits or {@link #cancel} is called. Throws if a thread cannot be watched. */
    void awaitAny(List<Long> threads) throws IOException {
        List<Integer> descriptors = new ArrayList<>();
        try {
            for (long thread : threads) {
                descriptors.add(Libc.openThread(thread));
            }
            Libc.poll(IntStream.concat(
                            IntStream.of(cancelDescriptor), descriptors.stream().mapToInt(Integer::intValue))
                    .flatMap(descriptor -> IntStream.of(descriptor, Libc.POLLIN))
                    .toArray());
        } catch (Libc.ErrnoException e) {
            if (e.errno() != Libc.ESRCH) {
                throw new IOException("the process's threads cannot be watched: " + e.getMessage(), e);
            }
        } finally {
            for (int descriptor : descriptors) {
                Libc.close(descriptor);
            }
        }
    }

    /** Cancels the current wait and all later waits. */
    synchronized void cancel() {
        if (!closed) {
            try {
                Libc.signal(cancelDescriptor);
            } catch (Libc.ErrnoException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    @Override
    public synchronized void close() {
        if (!closed) {
            closed = true;
            Libc.close(cancelDescriptor);
        }
    }
}
