package io.slotkeeper.bench.cluster;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The argument files and environment that the launcher uses for each server, so that the benchmarks measure what users
 * run.
 */
final class LauncherOptions {
    static final List<String> AGENT = List.of("agent");
    static final List<String> HOST_AGENT = List.of("host-agent");
    static final List<String> COORDINATOR = List.of("coordinator");
    static final List<String> QUICKSTART = List.of("quickstart");

    static final int SMALL_STACKS_UNTIL = 25;

    /** The environment of agents and coordinators. */
    static final Map<String, String> MALLOC = Map.of(
            "GLIBC_TUNABLES", "glibc.malloc.arena_max=1:glibc.malloc.tcache_count=0:glibc.malloc.mmap_threshold=32000");

    /**
     * A command prefix that raises the priority as the launcher does for servers, honouring {@code SLOTKEEPER_NICE}.
     * Each program runs in its own session here. Without the required permission, the program runs with normal
     * priority.
     */
    static final List<String> HIGH_PRIORITY = List.of(
            "sh",
            "-c",
            "nice=${SLOTKEEPER_NICE:--10}; { echo \"$nice\" >/proc/$$/autogroup; } 2>/dev/null;"
                    + " renice -n \"$nice\" -p $$ >/dev/null 2>&1; exec \"$@\"",
            "sh");

    private LauncherOptions() {}

    /** Turns the names of argument files into JVM arguments, and adds those that every server gets on this machine. */
    static List<String> arguments(List<String> names) {
        boolean smallStacks = Runtime.version().feature() <= SMALL_STACKS_UNTIL
                && System.getProperty("os.name").equals("Linux")
                && System.getProperty("os.arch").equals("amd64");
        return Stream.of(
                        List.of("common"),
                        smallStacks ? List.of("small-stacks") : List.<String>of(),
                        names,
                        List.of("server"))
                .flatMap(List::stream)
                .map(LauncherOptions::file)
                .toList();
    }

    /** Returns the JVM argument for an argument file. The launcher passes the files' directory as a system property. */
    static String file(String name) {
        return "@" + Path.of(System.getProperty("slotkeeper.jvm-options"), name + ".args");
    }

    /** Returns the options of {@link #COORDINATOR} or {@link #QUICKSTART} for a process without a CPU limit. */
    static List<String> unlimited(List<String> options) {
        return Stream.concat(options.stream(), Stream.of("eager-compiler")).toList();
    }
}
