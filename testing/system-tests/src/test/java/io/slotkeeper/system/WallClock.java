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
 * Controls the wall clock of running nodes with libfaketime. Their monotonic clock and the machine's clocks are not
 * changed.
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

    /**
     * Returns a clock that shows the real time and keeps its files in the directory. Empty if libfaketime is not
     * installed.
     */
    static Optional<WallClock> in(Path directory) {
        try (Stream<Path> files = Files.find(LIBRARIES, DEPTH, (file, attributes) -> file.endsWith(LIBRARY))) {
            Optional<WallClock> clock =
                    files.findFirst().map(found -> new WallClock(found, directory.resolve("wall-clock")));
            clock.ifPresent(each -> each.set(Duration.ZERO));
            return clock;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot search " + LIBRARIES, e);
        }
    }

    /** Sets the offset from the real time. The nodes follow within a second. */
    void set(Duration ahead) {
        try {
            Files.writeString(setting, String.format("%+d", ahead.toSeconds()));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot set the clock", e);
        }
    }

    /** Returns the prefix that runs a command with this clock. */
    private List<String> commandPrefix() {
        return List.of(
                "env",
                "LD_PRELOAD=" + library,
                "FAKETIME_TIMESTAMP_FILE=" + setting,
                "FAKETIME_CACHE_DURATION=1",
                "FAKETIME_DONT_FAKE_MONOTONIC=1");
    }

    /**
     * Returns a redis-server that uses this clock. It is the embedded binary, because a shared jemalloc deadlocks with
     * libfaketime.
     */
    RedisBinary redis() {
        Path script = setting.resolveSibling("redis-server");
        String command =
                String.join(" ", commandPrefix()) + " " + RedisBinary.embedded().path();
        try {
            Files.writeString(script, "#!/bin/sh\nexec " + command + " \"$@\"\n");
            Files.setPosixFilePermissions(script, PosixFilePermissions.fromString("rwxr-xr-x"));
            return RedisBinary.at(script);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write a script next to " + setting, e);
        }
    }
}
