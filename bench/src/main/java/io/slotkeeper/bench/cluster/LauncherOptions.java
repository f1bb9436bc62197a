package io.slotkeeper.bench.cluster;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** How the launcher script tunes the JVM of each server: what is measured must be what users run. */
final class LauncherOptions {
    static final List<String> AGENT = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:CICompilerCount=1",
            "-XX:-UsePerfData",
            "-XX:MetaspaceSize=64m",
            "-Xms8m",
            "-Xmn2m",
            "-Xmx48m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:MinHeapFreeRatio=25",
            "-XX:MarkSweepDeadRatio=0",
            "-Xss512k",
            "-XX:StringTableSize=4096",
            "-XX:ReservedCodeCacheSize=24m",
            "-Dsun.reflect.inflationThreshold=1000000");
    static final List<String> COORDINATOR = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:CICompilerCount=1",
            "-XX:-UsePerfData",
            "-XX:MetaspaceSize=96m",
            "-Xms40m",
            "-XX:NewSize=3m",
            "-XX:MaxNewSize=16m",
            "-XX:NewRatio=8",
            "-XX:MinHeapFreeRatio=60",
            "-XX:SurvivorRatio=5",
            "-Xmx768m",
            "-XX:+ExitOnOutOfMemoryError",
            "-XX:C1MaxInlineSize=25",
            "-XX:StringTableSize=4096",
            "-Dsun.reflect.inflationThreshold=1000");
    static final List<String> QUICKSTART = List.of(
            "-XX:+UseSerialGC",
            "-XX:TieredStopAtLevel=1",
            "-XX:CICompilerCount=3",
            "-XX:-UsePerfData",
            "-XX:MetaspaceSize=96m",
            "-Xmn32m",
            "-Xmx1g");

    /** For a coordinator, alone or in a quickstart, that has no processor limit. */
    static final List<String> EAGER_COMPILER =
            List.of("-XX:Tier3LoadFeedback=100000", "-XX:TieredCompileTaskTimeout=60000");

    /** On Linux x86_64, up to {@link #SMALL_STACKS_UNTIL}. */
    static final String SMALL_STACKS = "-XX:StackShadowPages=10";

    static final int SMALL_STACKS_UNTIL = 25;

    /** The environment of agents and coordinators. */
    static final Map<String, String> MALLOC = Map.of(
            "GLIBC_TUNABLES", "glibc.malloc.arena_max=1:glibc.malloc.tcache_count=0:glibc.malloc.mmap_threshold=32000");

    /**
     * What runs a program with the precedence that the launcher takes for servers, {@code SLOTKEEPER_NICE} included. Each has a
     * session of its own here. Without the right to do so the program runs as it is.
     */
    static final List<String> PRECEDENCE = List.of(
            "sh",
            "-c",
            "nice=${SLOTKEEPER_NICE:--10}; { echo \"$nice\" >/proc/$$/autogroup; } 2>/dev/null;"
                    + " renice -n \"$nice\" -p $$ >/dev/null 2>&1; exec \"$@\"",
            "sh");

    private LauncherOptions() {}

    /** What every server gets on this machine besides. */
    static List<String> ofThisMachine() {
        boolean tried = Runtime.version().feature() <= SMALL_STACKS_UNTIL
                && System.getProperty("os.name").equals("Linux")
                && System.getProperty("os.arch").equals("amd64");
        return tried ? List.of(SMALL_STACKS) : List.of();
    }

    /** {@link #COORDINATOR} or {@link #QUICKSTART}, as they are without a processor limit. */
    static List<String> unlimited(List<String> options) {
        return Stream.concat(options.stream(), EAGER_COMPILER.stream()).toList();
    }
}
