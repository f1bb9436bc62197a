package io.slotkeeper.testkit.net;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A number N that this JVM holds exclusively on the machine, through a file lock. It reserves the addresses
 * {@code 198.18.N.x} (set aside for tests by RFC 2544) and all names that start with {@code skN}. The kernel releases
 * the lock however the JVM exits, so anything named after an unlocked number is a leftover.
 */
final class Subnet implements AutoCloseable {
    private static final Path LOCKS = Path.of("/run/slotkeeper-testkit");
    private static final Path NAMESPACES = Path.of("/run/netns");
    private static final Pattern OURS = Pattern.compile("sk(\\d+)-.*");
    private static final int COUNT = 256;
    private static final Set<Integer> HELD = new HashSet<>();

    private final int number;
    private final FileChannel channel;

    private Subnet(int number, FileChannel channel) {
        this.number = number;
        this.channel = channel;
    }

    /** Removes the leftovers of dead JVMs, and takes a free number. */
    static Subnet take() {
        sweep();
        for (int number = 0; number < COUNT; number++) {
            Optional<Subnet> taken = tryTake(number);
            if (taken.isPresent()) {
                return taken.get();
            }
        }
        throw new NetworkException("All " + COUNT + " test networks of this machine are in use, see " + LOCKS + ".");
    }

    /**
     * Tries to lock a number. It never reopens a lock file that this JVM holds, because closing that file would release
     * the lock.
     */
    private static Optional<Subnet> tryTake(int number) {
        synchronized (HELD) {
            return HELD.contains(number) ? Optional.empty() : tryLock(number);
        }
    }

    private static Optional<Subnet> tryLock(int number) {
        try {
            Files.createDirectories(LOCKS);
            FileChannel channel = FileChannel.open(
                    LOCKS.resolve(number + ".lock"), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock lock = channel.tryLock();
            if (lock == null) {
                channel.close();
                return Optional.empty();
            }
            HELD.add(number);
            return Optional.of(new Subnet(number, channel));
        } catch (IOException e) {
            throw new NetworkException("Cannot create the lock of a test network in " + LOCKS, e);
        }
    }

    /** Removes the namespaces that dead JVMs have left behind. */
    static void sweep() {
        namespaces("").stream()
                .map(OURS::matcher)
                .filter(Matcher::matches)
                .map(name -> Integer.parseInt(name.group(1)))
                .distinct()
                .forEach(number -> tryTake(number).ifPresent(leftover -> {
                    leftover.removeAll();
                    leftover.close();
                }));
    }

    private static List<String> namespaces(String prefix) {
        if (!Files.isDirectory(NAMESPACES)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(NAMESPACES)) {
            return files.map(file -> file.getFileName().toString())
                    .filter(name -> name.startsWith(prefix))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(NAMESPACES + " cannot be read", e);
        }
    }

    /**
     * Deletes every namespace with this number. This also deletes their interfaces and the peers of those interfaces.
     */
    void removeAll() {
        namespaces(name("")).forEach(name -> Shell.attempt(List.of("ip", "netns", "del", name)));
        // A namespace lives on while a process runs in it, so delete the machine's own interface explicitly.
        Shell.attempt(List.of("ip", "link", "del", outsideDevice()));
    }

    String name(String host) {
        return "sk" + number + "-" + host;
    }

    /** Returns the name of the network's interface in the JVM's own namespace. */
    String outsideDevice() {
        return "sk" + number + "out";
    }

    /** Returns the address of the host with this number, from 1 to 254. */
    String address(int host) {
        return "198.18." + number + "." + host;
    }

    /** Releases the number. */
    @Override
    public void close() {
        synchronized (HELD) {
            closeFile();
            HELD.remove(number);
        }
    }

    private void closeFile() {
        try {
            channel.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release the lock of a test network", e);
        }
    }
}
