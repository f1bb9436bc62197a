package io.slotkeeper.blackbox.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/**
 * The software under test.
 *
 * @param launcher the {@code slotkeeper} command
 * @param cache where an unpacked archive keeps its CDS archives
 * @param server the Redis or Valkey binary
 * @param confirming whether to run with {@code --write-safety confirmed} instead of {@code lease}
 */
public record Product(Path launcher, Path cache, String server, boolean confirming) {
    /** Prepares a command that runs the launcher. */
    public ProcessBuilder command(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("SLOTKEEPER_") && !name.equals("SLOTKEEPER_JAVA_OPTS"));
        environment.put("SLOTKEEPER_SKIP_BUILD", "1");
        environment.put("SLOTKEEPER_CACHE_DIR", cache.toString());
        environment.put("XDG_CACHE_HOME", Sandbox.SCRATCH.toString());
        // The JIT warm-up is half of a coordinator's start, and only makes its first failover faster.
        String options = "-Dslotkeeper.warm-up-rounds=0 -Djava.io.tmpdir=" + Sandbox.SCRATCH;
        environment.merge("SLOTKEEPER_JAVA_OPTS", options, (given, own) -> own + " " + given);
        return builder;
    }
}
