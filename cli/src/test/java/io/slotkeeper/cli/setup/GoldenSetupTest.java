package io.slotkeeper.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.setup.host.InstallPlan;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Inventory;
import io.slotkeeper.cli.setup.inventory.InventoryReader;
import io.slotkeeper.cli.setup.inventory.SetupDirectory;
import io.slotkeeper.commandline.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Help.Ansi;

/**
 * Opens inventories, and what {@code slotkeeper setup} of release 0.4.0 (commit 9e22e78f) made of them. Never change or
 * regenerate the files: a failure here means that users cannot change or repeat their installation after an upgrade.
 *
 * <p>One bundle of each inventory is kept. The keys and tokens were made for this test, and protect nothing.
 */
class GoldenSetupTest {
    private static final Path GOLDEN = Path.of("src/test/resources/golden/0.4.0/setup");

    /** No certificate is due for renewal at this time. */
    private static final Instant SOON_AFTERWARDS = Instant.parse("2027-02-01T00:00:00Z");

    @TempDir
    Path directory;

    @Test
    void installsABundleOfGroups() throws IOException {
        Bundle bundle = Bundle.read(GOLDEN.resolve("groups/bundles/db1.bundle"));

        FakeMachine machine = install(bundle, "redis");

        assertThat(bundle.inventory()).isEqualTo(inventory("groups.yaml"));
        assertThat(machine.running).contains("slotkeeper-coordinator.service", "slotkeeper-agent@db1-6379.service");
        assertThat(machine.read("/etc/slotkeeper/coordinator.yaml")).contains("write-safety", "confirmed");
        assertThat(machine.read("/etc/slotkeeper/redis-password").strip())
                .isEqualTo(Files.readString(GOLDEN.resolve("groups/secrets/redis-password"))
                        .strip());
    }

    @Test
    void installsABundleOfACluster() throws IOException {
        Bundle bundle = Bundle.read(GOLDEN.resolve("cluster/bundles/db1.bundle"));

        FakeMachine machine = install(bundle, "valkey");

        assertThat(bundle.inventory()).isEqualTo(inventory("cluster.yaml"));
        assertThat(machine.running).contains("slotkeeper-agent@db1-6379.service", "slotkeeper-agent@db1-6380.service");
        assertThat(machine.read("/etc/valkey/valkey-db1-6380.conf")).contains("port 6380", "cluster-enabled yes");
    }

    @Test
    void aRepeatedSetupKeepsAllSecrets() throws IOException {
        Bundle before = Bundle.read(GOLDEN.resolve("groups/bundles/db1.bundle"));

        assertThat(repeatSetup().secrets()).containsAllEntriesOf(before.secrets());
    }

    @Test
    void theHostAgentReplacesTheSidecarsOfThatRelease() throws IOException {
        FakeMachine machine = install(Bundle.read(GOLDEN.resolve("groups/bundles/db1.bundle")), "redis");
        machine.actions.clear();

        install(repeatSetup(), machine);

        assertThat(machine.actions)
                .containsSubsequence("restart slotkeeper-host-agent.service", "stop slotkeeper-agent@db1-6379.service")
                .noneMatch(action -> action.contains("redis-server"));
        assertThat(machine.path("/etc/slotkeeper/servers/db1-6379.yaml")).exists();
        assertThat(machine.path("/etc/slotkeeper/agent-db1-6379.env")).doesNotExist();
    }

    private Bundle repeatSetup() throws IOException {
        SetupDirectory output = new SetupDirectory(directory.resolve("groups"));
        Path source = GOLDEN.resolve("groups");
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.toList()) {
                Files.copy(file, output.root().resolve(source.relativize(file)));
            }
        }
        output.update(inventory("groups.yaml"), SOON_AFTERWARDS, line -> {});
        return Bundle.read(output.root().resolve("bundles/db1.bundle"));
    }

    /** That release kept no digests of its files. */
    @Test
    void aChangeOnAHostOfThatReleaseIsRecognized() throws IOException {
        Bundle bundle = Bundle.read(GOLDEN.resolve("groups/bundles/db1.bundle"));
        FakeMachine machine = install(bundle, "redis");
        Files.delete(machine.path("/etc/slotkeeper/installed.sha256"));
        machine.write("/etc/slotkeeper/tokens", "admin 0123456789abcdef\n");

        assertThat(new InstallPlan(machine, bundle).conflicts())
                .containsExactly("/etc/slotkeeper/tokens was changed on this host.");
    }

    private static Inventory inventory(String file) throws IOException {
        return InventoryReader.read(file, Files.readString(GOLDEN.resolve(file)));
    }

    private FakeMachine install(Bundle bundle, String server) throws IOException {
        return install(bundle, new FakeMachine(directory, server));
    }

    private static FakeMachine install(Bundle bundle, FakeMachine machine) {
        PrintWriter output = new PrintWriter(Writer.nullWriter());
        new Installation(machine, bundle, new Terminal(output, output, Ansi.OFF)).run(false, false, false);
        return machine;
    }
}
