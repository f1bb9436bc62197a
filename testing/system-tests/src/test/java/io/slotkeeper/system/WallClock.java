package io.slotkeeper.system;

import io.slotkeeper.local.RedisBinary;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The wall clock of nodes under test, which can be set while they run: libfaketime answers them instead of the kernel. Their
 * monotonic clock, and the machine's own clocks, stay as they are.
 */
final class WallClock {
    private static final String LIBRARY = "libfaketimeMT.so.1";
    private static final Path LIBRARIES = Path.of("/usr/lib");
    private static final int DEPTH = 3;

    private final Path library;
    private final Path setting;

    private WallClock(Path library, Path setting) {
        this.library = library;
        this.setting = setting;
    }

    /** One that is right, with its files in the directory; empty where there is no libfaketime. */
    static Optional<WallClock> in(Path directory) {
        try (Stream<Path> files = Files.find(LIBRARIES, DEPTH, (file, attributes) -> file.endsWith(LIBRARY))) {
            Optional<WallClock> clock =
                    files.findFirst().map(found -> new WallClock(found, directory.resolve("wall-clock")));
            clock.ifPresent(each -> each.set(Duration.ZERO));
            return clock;
        } catch (IOException e) {
            throw new UncheckedIOException("no libraries at " + LIBRARIES, e);
        }
    }

    /** Sets it to so long after the true time; the nodes follow within a second. */
    void set(Duration ahead) {
        try {
            Files.writeString(setting, String.format("%+d", ahead.toSeconds()));
        } catch (IOException e) {
            throw new UncheckedIOException("the clock cannot be set", e);
        }
    }

    /** What to put before a command so that it lives by this clock. */
    private List<String> enter() {
        return List.of(
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME_TIMESTAMP_FILE=" + setting,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1");
    }

    /** A redis-server that lives by this clock: the embedded one, since a shared jemalloc and libfaketime wait for each other. */
    RedisBinary redis() {
        Path script = setting.resolveSibling("redis-server");
        String command =
                String.join(" ", enter()) + " " + RedisBinary.embedded().path();
        try {
            Files.writeString(script, "#!/bin/sh\nexec " + command + " \"$@\"\n");
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
            return RedisBinary.at(script);
        } catch (IOException e) {
            throw new UncheckedIOException("no script can be written beside " + setting, e);
        }
    }
}
