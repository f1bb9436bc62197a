package io.slotkeeper.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.local.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs and runs the built packages as a user would. */
class PackagesIT {
    /** Hazelcast, Ratis, the embedded server and the S3 client make up three quarters of this. */
    private static final long MAX_ARCHIVE_BYTES = 80_000_000;

    /** The number of cluster ports to reserve. The agents' port is ten above the coordinator's. */
    private static final int CLUSTER_PORTS = 11;

    @TempDir
    Path directory;

    private record Outcome(int code, String output) {}

    @Test
    void theArchiveRunsAClusterWithoutOtherSoftware() throws Exception {
        Path archive = findArtifact("slotkeeper-[0-9]*.tar.gz");
        assertThat(Files.size(archive)).isLessThan(MAX_ARCHIVE_BYTES);
        assertThat(run("tar", "-xzf", archive.toString(), "-C", directory.toString())
                        .code())
                .isZero();
        Path home = directory.resolve(archive.getFileName().toString().replace(".tar.gz", ""));
        assertThat(run("chmod", "-R", "a-w", home.toString()).code()).isZero();
        String program = home.resolve("bin/slotkeeper").toString();
        for (String file : new String[] {"coordinator", "agent"}) {
            Outcome checked = run(
                    program,
                    "config",
                    "check",
                    "--for",
                    file,
                    home.resolve("etc/" + file + ".yaml").toString());
            assertThat(checked.output()).contains("`slotkeeper " + file + "` can start");
        }
        quickstart(program);
        assertThat(directory.resolve("cache"))
                .as("the only place that is written to")
                .isDirectoryContaining("glob:**redis-server*");
        assertThat(run("chmod", "-R", "u+w", home.toString()).code()).isZero();
        String more = findArtifact("slotkeeper-kubernetes-*.tar.gz").toString();
        assertThat(run("tar", "-xzf", more, "-C", directory.toString()).code()).isZero();
        assertThat(run(program, "operator", "--help").output()).contains("--agent-image");
    }

    /** Runs a quickstart with one shard until it prints READY, and stops it. */
    private void quickstart(String program) throws Exception {
        int http = FreePorts.reserve();
        Process process = builder(List.of(
                        program,
                        "quickstart",
                        "--shards=1",
                        "--replicas=0",
                        "--redis-port=" + FreePorts.reserve(),
                        "--http-port=" + http,
                        "--cluster-port=" + FreePorts.reserveBlock(CLUSTER_PORTS),
                        "--raft-port=" + FreePorts.reserve(),
                        "--topology-port=" + FreePorts.reserve()))
                .start();
        List<String> lines = new ArrayList<>();
        try (BufferedReader out =
                new BufferedReader(new InputStreamReader(process.getInputStream(), StandardCharsets.UTF_8))) {
            String line = out.readLine();
            while (line != null && !line.startsWith("READY")) {
                lines.add(line);
                line = out.readLine();
            }
            assertThat(line).as(String.join("\n", lines)).startsWith("READY http://127.0.0.1:" + http);
            // Process.destroy() would close the output before it is fully read.
            process.toHandle().destroy();
            while (line != null) {
                line = out.readLine();
            }
            assertThat(process.waitFor(60, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).isEqualTo(143);
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    void thePackageLeavesSettingsAndDataAlone() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/dpkg")), "dpkg is missing");
        Path root = directory.resolve("root");
        Files.createDirectories(root.resolve("var/lib/dpkg/info"));
        Files.createDirectories(root.resolve("var/lib/dpkg/updates"));
        Files.createFile(root.resolve("var/lib/dpkg/status"));
        String file = findArtifact("slotkeeper_*_all.deb").toString();
        assertThat(dpkg(root, "-i", file).output()).contains("Setting up slotkeeper");
        assertThat(root.resolve("usr/bin/slotkeeper")).isSymbolicLink().exists();
        assertThat(root.resolve("lib/systemd/system/slotkeeper-agent@.service")).exists();
        assertThat(root.resolve("lib/systemd/system/slotkeeper-agents.target")).exists();
        assertThat(root.resolve("usr/share/slotkeeper/systemd/redis-server.conf"))
                .exists();
        assertThat(root.resolve("usr/share/slotkeeper/systemd/drain-before-stop"))
                .isExecutable();
        assertThat(root.resolve("lib/systemd/system/redis-server.service.d"))
                .as("an unmanaged server must not start fenced")
                .doesNotExist();

        Path settings = root.resolve("etc/slotkeeper/coordinator.yaml");
        Files.writeString(settings, "id: c7\n");
        Path data = Files.createDirectories(root.resolve("var/lib/slotkeeper/coordinator"));
        assertThat(dpkg(root, "--force-confold", "-i", file).code()).isZero();
        assertThat(settings).hasContent("id: c7");
        assertThat(dpkg(root, "-r", "slotkeeper").code()).isZero();
        assertThat(root.resolve("usr/bin/slotkeeper")).doesNotExist();
        assertThat(settings).hasContent("id: c7");
        assertThat(dpkg(root, "-P", "slotkeeper").code()).isZero();
        assertThat(settings).doesNotExist();
        assertThat(data).exists();
    }

    private Outcome dpkg(Path root, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                "dpkg",
                "--root=" + root,
                "--log=" + directory.resolve("dpkg.log"),
                "--force-not-root",
                "--force-depends",
                "--force-bad-path",
                "--force-script-chrootless"));
        command.addAll(List.of(arguments));
        return run(command.toArray(String[]::new));
    }

    @Test
    void theArchiveHasNoTestLibrariesAndIncludesAnSbom() throws Exception {
        Outcome listed =
                run("tar", "-tzf", findArtifact("slotkeeper-[0-9]*.tar.gz").toString());
        assertThat(listed.output())
                .contains("bin/slotkeeper", "share/man/man1/slotkeeper-coordinator-backup.1", "lib/jvm/agent.args")
                .doesNotContain(
                        "slotkeeper-testkit",
                        "jedis",
                        "slotkeeper-bench",
                        "slotkeeper-simulation",
                        "junit",
                        "selenium",
                        "jmh",
                        "lettuce",
                        "kubernetes");
        assumeFalse(
                "offline=true".equals(System.getProperty("slotkeeper.tests.maven")),
                "the CycloneDX plugin does not run offline");
        assertThat(listed.output()).contains("slotkeeper.cdx.json");
    }

    private static Path findArtifact(String name) throws IOException {
        try (Stream<Path> files = Files.list(Path.of("target"))) {
            Set<Path> found = files.filter(file -> file.getFileName()
                            .toString()
                            .matches(name.replace(".", "\\.").replace("*", ".*")))
                    .collect(Collectors.toSet());
            assertThat(found).as(name).hasSize(1);
            return found.iterator().next().toAbsolutePath();
        }
    }

    private Outcome run(String... command) throws Exception {
        Process process = builder(List.of(command)).start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Outcome(process.waitFor(), output);
    }

    private ProcessBuilder builder(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().keySet().removeIf(name -> name.startsWith("SLOTKEEPER_"));
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment()
                .put("SLOTKEEPER_CACHE_DIR", directory.resolve("cache").toString());
        // Use the embedded server, as on a machine without redis-server.
        builder.environment().put("SLOTKEEPER_JAVA_OPTS", "-Dslotkeeper.redis.binary=embedded");
        return builder;
    }
}
