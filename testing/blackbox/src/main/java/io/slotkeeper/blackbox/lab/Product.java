package io.slotkeeper.blackbox.lab;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The software under test.
 *
 * @param launcher the {@code slotkeeper} command
 * @param cache where an unpacked archive keeps its CDS archives
 * @param server the Redis or Valkey binary
 * @param confirming whether to run with {@code --write-safety confirmed} instead of {@code lease}
 * @param tls whether the servers of an {@link Installation} accept only TLS
 */
public record Product(Path launcher, Path cache, String server, boolean confirming, boolean tls) {
    /** The server arguments of docs/operations.md, "The boot guard". */
    public static final String BOOT_GUARD =
            "--min-replicas-to-write 255 --repl-diskless-sync yes --repl-diskless-sync-delay 999999999";

    /** The further server arguments that the docs give for a cluster. */
    public static final String CLUSTER_MODE = "--cluster-enabled yes --cluster-replica-no-failover yes"
            + " --cluster-allow-replica-migration no --cluster-require-full-coverage no";

    /** Prepares a command that runs the launcher. */
    public ProcessBuilder command(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command);
        Map<String, String> environment = builder.environment();
        environment.keySet().removeIf(name -> name.startsWith("SLOTKEEPER_") && !name.equals("SLOTKEEPER_JAVA_OPTS"));
        environment.put("SLOTKEEPER_SKIP_BUILD", "1");
        environment.put("SLOTKEEPER_INSECURE", "true");
        environment.put("SLOTKEEPER_CACHE_DIR", cache.toString());
        environment.put("XDG_CACHE_HOME", Sandbox.SCRATCH.toString());
        // The JIT warm-up is half of a coordinator's start, and only makes its first failover faster.
        String options = "-Dslotkeeper.warm-up-rounds=0 -Djava.io.tmpdir=" + Sandbox.SCRATCH;
        environment.merge("SLOTKEEPER_JAVA_OPTS", options, (given, own) -> own + " " + given);
        return builder;
    }

    /** Runs a {@code slotkeeper} command from the clients' network. */
    public Shell.Result cli(List<Host> coordinators, String... arguments) {
        ProcessBuilder command = command(Stream.concat(Stream.of(launcher.toString()), Stream.of(arguments))
                .toList());
        command.environment()
                .put(
                        "SLOTKEEPER_COORDINATOR",
                        coordinators.stream()
                                .map(host -> host.address() + ":8080")
                                .collect(Collectors.joining(",")));
        return Shell.attempt(command);
    }
}
