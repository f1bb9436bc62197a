package io.slotkeeper.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Installs and runs the built packages as a user would. */
class PackagesIT {
    /** Hazelcast, Ratis, the embedded server and the S3 client make up three quarters of this. */
    private static final long MAX_ARCHIVE_BYTES = 70_000_000;

    /** The number of cluster ports to reserve. The agents' port is ten above the coordinator's. */
    private static final int CLUSTER_PORTS = 11;

    private static final String AGENT_LINK = "etc/systemd/system/multi-user.target.wants/slotkeeper-agent@a1.service";
    private static final String COORDINATOR_LINK =
            "etc/systemd/system/multi-user.target.wants/slotkeeper-coordinator.service";
    private static final String DROP_IN = "etc/systemd/system/valkey-server@jobs.service.d/slotkeeper.conf";
    private static final String SHIPPED_DROP_IN = "/usr/share/slotkeeper/systemd/valkey-server@.conf";

    private static final String RPM = "slotkeeper-*.noarch.rpm";

    @TempDir
    Path directory;

    /** The value of {@link RedisBinary#PROPERTY}. The default imitates a machine without redis-server. */
    private String server = "embedded";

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
            // No other test runs the data commands with the libraries that are shipped.
            String backup = directory.resolve("backup").toString();
            for (String command : List.of("backup --to " + backup, "restore " + backup)) {
                Outcome outcome = run((program + " " + command + " --coordinator 127.0.0.1:" + http).split(" ", -1));
                assertThat(outcome.code()).as(outcome.output()).isZero();
            }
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
        Path root = install();
        String file = findArtifact("slotkeeper_*_all.deb").toString();
        assertThat(root.resolve("usr/bin/slotkeeper")).isSymbolicLink().exists();
        assertThat(root.resolve("lib/systemd/system/slotkeeper-agent@.service")).exists();
        assertThat(root.resolve("lib/systemd/system/slotkeeper-agents.target")).exists();
        assertThat(root.resolve("usr/share/slotkeeper/systemd/redis-server.conf"))
                .exists();
        assertThat(root.resolve("usr/share/slotkeeper/systemd/drain-before-stop"))
                .isExecutable();
        assertThat(root.resolve("usr/sbin/slotkeeper-hand-back")).isExecutable();
        assertThat(root.resolve("lib/systemd/system/timers.target.wants/slotkeeper-build-cds.timer"))
                .exists();
        assertThat(root.resolve("var/lib/slotkeeper-host/cds-due"))
                .as("the first boot builds the CDS archives")
                .exists();
        assertThat(root.resolve("lib/systemd/system/redis-server.service.d"))
                .as("an unmanaged server must not start fenced")
                .doesNotExist();

        Path settings = root.resolve("etc/slotkeeper/coordinator.yaml");
        Files.writeString(settings, "id: c7\n");
        Path data = Files.createDirectories(root.resolve("var/lib/slotkeeper/coordinator"));
        assertThat(dpkg(root, "-i", file).code()).isZero();
        assertThat(settings).hasContent("id: c7");
        assertThat(dpkg(root, "-r", "slotkeeper").code()).isZero();
        assertThat(root.resolve("usr/bin/slotkeeper")).doesNotExist();
        assertThat(settings).hasContent("id: c7");
        assertThat(dpkg(root, "-P", "slotkeeper").code()).isZero();
        assertThat(settings).doesNotExist();
        assertThat(data).exists();
        assertThat(root.resolve("var/lib/slotkeeper-host")).doesNotExist();
    }

    /** dpkg compares these checksums, and asks about an edited file if they differ between two versions. */
    @Test
    void theConffilesAreThoseOfTheEarlierReleases() throws Exception {
        assertThat(dpkg(install(), "-s", "slotkeeper").output())
                .contains(
                        "/etc/slotkeeper/agent.yaml cee9cccc775f85175dc6102cf03063e8",
                        "/etc/slotkeeper/coordinator.yaml ffad1400f74d22b0df9acf8675f5dd03");
    }

    @Test
    void aPackageThatIsInUseIsNotRemoved() throws Exception {
        Path root = install();
        assertBlocksRemoval(root, link(root, AGENT_LINK, "/lib/systemd/system/slotkeeper-agent@.service"), "agent a1");
        assertBlocksRemoval(root, write(root, "var/lib/slotkeeper-host/agents/a2", ""), "agent a2");
        assertBlocksRemoval(
                root,
                link(root, COORDINATOR_LINK, "/lib/systemd/system/slotkeeper-coordinator.service"),
                "systemctl disable --now slotkeeper-coordinator");
        assertBlocksRemoval(root, link(root, DROP_IN, SHIPPED_DROP_IN), DROP_IN + " has the boot guard");
        assertBlocksRemoval(
                root,
                write(root, "etc/redis/redis-jobs.conf", "repl-diskless-sync-delay 999999999\n"),
                "redis-jobs.conf has the boot guard");

        write(root, "etc/redis/redis.conf", "# repl-diskless-sync-delay 999999999\nrepl-diskless-sync-delay 5\n");
        assertThat(dpkg(root, "-r", "slotkeeper").code()).isZero();
    }

    private void assertBlocksRemoval(Path root, Path file, String message) throws Exception {
        Outcome refused = dpkg(root, "-P", "slotkeeper");
        assertThat(refused.code()).isNotZero();
        assertThat(refused.output()).contains(message, "SLOTKEEPER_FORCE_REMOVE=1");
        assertThat(dpkg(root, "-s", "slotkeeper").output()).contains(" ok installed");
        assertThat(Files.deleteIfExists(file)).as("a refusal changes nothing").isTrue();
    }

    @Test
    void aForcedRemovalKeepsTheBootGuardAndLeavesNoLink() throws Exception {
        Path root = install();
        Path agent = link(root, AGENT_LINK, "/lib/systemd/system/slotkeeper-agent@.service");
        Path coordinator = link(root, COORDINATOR_LINK, "/lib/systemd/system/slotkeeper-coordinator.service");
        Path dropIn = link(root, DROP_IN, SHIPPED_DROP_IN);

        Outcome removed = dpkg(List.of("SLOTKEEPER_FORCE_REMOVE=1"), root, "-r", "slotkeeper");

        assertThat(removed.code()).as(removed.output()).isZero();
        assertThat(removed.output()).contains("keeps the boot guard");
        assertThat(List.of(agent, coordinator, dropIn)).noneMatch(Files::isSymbolicLink);
        assertThat(dropIn).content().contains("--min-replicas-to-write");
    }

    @Test
    void theRpmRunsAClusterWithTheHostsServer() throws Exception {
        String program = unpackRpm().resolve("usr/bin/slotkeeper").toString();

        Outcome refused = run(program, "quickstart");
        assertThat(refused.code()).isNotZero();
        assertThat(refused.output()).contains("has no embedded server").doesNotContain("\tat ");

        server = RedisBinary.find().path().toString();
        quickstart(program);
    }

    @Test
    void theRpmHasTheFilesAndModesOfTheDebianPackage() throws Exception {
        List<String> rpm = queryRpm("[%{FILEMODES:perms} %{FILENAMES}\\n]")
                .lines()
                .filter(line -> !line.startsWith("d"))
                .toList();
        List<String> debian = run("tar", "-tvf", "target/debian-data.tar")
                .output()
                .lines()
                .filter(line -> !line.startsWith("d") && !line.endsWith("/copyright"))
                .map(line -> line.replaceFirst(" -> .*", "")
                        .replaceFirst(" .* ", " /")
                        .replace(" /lib/", " /usr/lib/")
                        .replace("zsh/vendor-completions", "zsh/site-functions"))
                .toList();

        assertThat(rpm).containsExactlyInAnyOrderElementsOf(debian).noneMatch(line -> line.contains("embedded-redis"));
        assertThat(queryRpm("[%{FILEFLAGS:fflags} %{FILENAMES}\\n]").lines())
                .contains("cn /etc/slotkeeper/agent.yaml", "cn /etc/slotkeeper/coordinator.yaml");
    }

    private String queryRpm(String format) throws Exception {
        assumeTrue(RedisBinary.onPath("rpm").isPresent(), "rpm is missing");
        return run(
                        "rpm",
                        "--dbpath",
                        directory.resolve("rpmdb").toString(),
                        "-qp",
                        "--qf",
                        format,
                        findArtifact(RPM).toString())
                .output();
    }

    private Path unpackRpm() throws Exception {
        assumeTrue(
                RedisBinary.onPath("rpm2cpio").isPresent()
                        && RedisBinary.onPath("cpio").isPresent(),
                "rpm2cpio or cpio is missing");
        Path root = Files.createDirectory(directory.resolve("root"));
        Outcome unpacked = run(
                "sh",
                "-c",
                "cd \"$1\" && rpm2cpio \"$0\" | cpio -id",
                findArtifact(RPM).toString(),
                root.toString());
        assertThat(unpacked.code()).as(unpacked.output()).isZero();
        return root;
    }

    /** Supports docs/design/dependencies.md, and shows that no shipped class needs the omitted jackson-databind. */
    @Test
    void noLibraryCallsTheCodeWithAdvisories() throws Exception {
        assertThat(classesThatMention("hazelcast-", "jackson[/.]databind")).isEmpty();
        assertThat(classesThatMention("hazelcast-", "NonBlocking\\w+Parser"))
                .allMatch(name -> name.contains("/jackson/"));
        assertThat(classesThatMention(
                        "ratis-",
                        "SniHandler|SslClientHelloHandler|CorsHandler|HttpServerCodec|HttpConversionUtil"
                                + "|codec/(spdy|rtsp|http/websocketx)"))
                .isNotEmpty()
                .allMatch(name -> name.contains("/io/netty/"));
    }

    private static List<String> classesThatMention(String jarPrefix, String regex) throws IOException {
        Pattern pattern = Pattern.compile(regex);
        List<String> names = new ArrayList<>();
        try (DirectoryStream<Path> jars = Files.newDirectoryStream(Path.of("target/lib"), jarPrefix + "*.jar")) {
            for (Path jar : jars) {
                try (ZipInputStream in = new ZipInputStream(Files.newInputStream(jar))) {
                    for (ZipEntry entry = in.getNextEntry(); entry != null; entry = in.getNextEntry()) {
                        if (entry.getName().endsWith(".class")
                                && pattern.matcher(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1))
                                        .find()) {
                            names.add(entry.getName());
                        }
                    }
                }
            }
        }
        return names;
    }

    @Test
    void theVirtualAddressFollowsTheRole() throws Exception {
        assumeTrue(
                run("sh", "-c", "command -v arping && unshare -n ip link add eth0 type veth peer eth1")
                                .code()
                        == 0,
                "needs root, iproute2 and arping");
        String script = """
                ip link add eth0 type veth peer eth1; ip link set eth0 up; ip link set eth1 up
                ip address add 192.0.2.1/24 dev eth0
                for role in replica primary primary none; do
                  "$0" 192.0.2.10/24 eth0 $role mymaster a1
                  echo $role $(ip -4 -o address show dev eth0 | awk '{ print $4 }')
                done
                setpriv --bounding-set -net_admin "$0" 192.0.2.10/24 eth0 replica || echo failed
                """;
        String hook =
                install().resolve("usr/share/slotkeeper/hooks/virtual-address").toString();

        assertThat(run("unshare", "-n", "sh", "-ec", script, hook).output().lines())
                .containsExactly(
                        "replica 192.0.2.1/24",
                        "primary 192.0.2.1/24 192.0.2.10/24",
                        "primary 192.0.2.1/24 192.0.2.10/24",
                        "none 192.0.2.1/24",
                        "virtual-address: the agent lacks CAP_NET_ADMIN or CAP_NET_RAW; enable the drop-in"
                                + " virtual-address.conf",
                        "failed");
    }

    /** Installs the package into an empty directory, as into a chroot without systemd, and returns that directory. */
    private Path install() throws Exception {
        assumeTrue(Files.isExecutable(Path.of("/usr/bin/dpkg")), "dpkg is missing");
        Path root = directory.resolve("root");
        Files.createDirectories(root.resolve("var/lib/dpkg/info"));
        Files.createDirectories(root.resolve("var/lib/dpkg/updates"));
        Files.createFile(root.resolve("var/lib/dpkg/status"));
        Outcome installed =
                dpkg(root, "-i", findArtifact("slotkeeper_*_all.deb").toString());
        assertThat(installed.code()).as(installed.output()).isZero();
        return root;
    }

    private static Path link(Path root, String path, String target) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.createSymbolicLink(root.resolve(path), Path.of(target));
    }

    private static Path write(Path root, String path, String text) throws IOException {
        Files.createDirectories(root.resolve(path).getParent());
        return Files.writeString(root.resolve(path), text);
    }

    private Outcome dpkg(Path root, String... arguments) throws Exception {
        return dpkg(List.of(), root, arguments);
    }

    private Outcome dpkg(List<String> variables, Path root, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of("env"));
        command.addAll(variables);
        command.addAll(List.of(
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
        builder.environment().put("SLOTKEEPER_JAVA_OPTS", "-D" + RedisBinary.PROPERTY + "=" + server);
        return builder;
    }
}
