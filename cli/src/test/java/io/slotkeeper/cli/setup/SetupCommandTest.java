package io.slotkeeper.cli.setup;

import static io.slotkeeper.cli.setup.Inventories.CLUSTER;
import static io.slotkeeper.cli.setup.Inventories.GROUP;
import static io.slotkeeper.cli.setup.Inventories.HOSTS;
import static io.slotkeeper.cli.setup.Inventories.firstBundle;
import static io.slotkeeper.cli.setup.Inventories.setup;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import io.slotkeeper.cli.CommandRun;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Inventory;
import io.slotkeeper.cli.setup.inventory.InventoryNode;
import io.slotkeeper.cli.setup.inventory.SetupDirectory;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

class SetupCommandTest {
    private static final String WITH_FOURTH_HOST =
            HOSTS + "  db4: {address: 192.0.2.4}\ngroups:\n  mymaster: {hosts: [db1, db2, db3, db4]}\n";

    @TempDir
    Path directory;

    @Test
    void aBundleIsPrivateAndHasOnlyTheSecretsOfItsHost() throws IOException {
        CommandRun run = setup(directory, WITH_FOURTH_HOST);

        Bundle bundle = Bundle.read(directory.resolve("production/bundles/db4.bundle"));
        assertThat(bundle.secrets().entrySet())
                .filteredOn(secret -> secret.getValue().contains("PRIVATE KEY"))
                .extracting(Map.Entry::getKey)
                .containsExactlyInAnyOrder("db4-6379.key", "db4-agent.key");
        assertThat(Files.readString(directory.resolve("production/bundles/db4.bundle")))
                .doesNotContain(Files.readString(directory.resolve("production/secrets/admin-token"))
                        .strip());
        assertThat(run.out() + run.err()).doesNotContain(bundle.secrets().values());
        for (String file :
                List.of("bundles/db4.bundle", "secrets/ca.key", "secrets/admin-token", "secrets/redis-password")) {
            assertThat(Files.getPosixFilePermissions(
                            directory.resolve("production").resolve(file)))
                    .isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
    }

    @Test
    void addingAHostKeepsAllSecrets() throws IOException {
        Bundle before = firstBundle(directory, GROUP);

        assertThat(firstBundle(directory, WITH_FOURTH_HOST).secrets()).isEqualTo(before.secrets());
    }

    @Test
    void aCertificateIsReplacedForANewGroupOrAddressAndBeforeItExpires() throws IOException {
        Bundle first = firstBundle(directory, GROUP);
        Bundle regrouped = firstBundle(directory, GROUP.replace("mymaster", "my"));
        Bundle moved = firstBundle(directory, GROUP.replace("mymaster", "my").replace("192.0.2.1", "192.0.2.9"));
        SetupDirectory output = new SetupDirectory(directory.resolve("production"));
        output.update(moved.inventory(), Instant.now().plus(Duration.ofDays(310)), line -> {});
        List<Bundle> all = List.of(first, regrouped, moved, Bundle.read(output.bundleOf(moved.host())));

        assertThat(all).extracting(bundle -> bundle.secret("db1-6379.crt")).doesNotHaveDuplicates();
        assertThat(all).extracting(bundle -> bundle.secret("ca.crt")).containsOnly(first.secret("ca.crt"));
    }

    @Test
    void aLostSecretIsNotReplaced() throws IOException {
        setup(directory, GROUP);
        Files.delete(directory.resolve("production/secrets/redis-password"));

        CommandRun run = setup(directory, GROUP);

        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("redis-password is missing");
    }

    @Test
    void filesFromWindowsAreRead() throws IOException {
        Files.createDirectories(directory.resolve("production/secrets"));
        Files.writeString(directory.resolve("production/secrets/redis-password"), "\uFEFFmy password\r\n");

        Bundle bundle = firstBundle(directory, "\uFEFF" + CLUSTER.replace("\n", "\r\n"));

        assertThat(bundle.secret(Bundle.PASSWORD)).isEqualTo("my password");
        assertThat(bundle.inventory().nodes()).hasSize(6);
    }

    @Test
    void aliasesLeadingZerosAndIpv6AddressesMeanWhatTheySay() throws IOException {
        Inventory inventory = firstBundle(directory, """
                hosts:
                  db1: {address: "2001:DB8:0:0::1", zone: no}
                  all: {address: 192.0.2.2}
                coordinators: [db1]
                groups:
                  jobs: &jobs {hosts: &all [db1, all], port: 06370}
                  cache: {hosts: *all}
                  mail: {<<: *jobs, port: 6371}
                """).inventory();

        assertThat(inventory.nodes())
                .extracting(InventoryNode::name)
                .containsExactly("db1-6370", "all-6370", "db1-6379", "all-6379", "db1-6371", "all-6371");
        assertThat(inventory.coordinatorUrls()).containsExactly(URI.create("https://[2001:db8::1]:8080"));
        assertThat(inventory.hosts().get(0).zone()).isEqualTo("no");
        assertThat(setup(directory, inventory.text()).out()).contains("New certificates: 0");
    }

    @Test
    void aTokenThatReturnsToTheInventoryHasANewValue() throws IOException {
        String withToken = GROUP + "tokens: {alice: {role: admin}}";
        String first = firstBundle(directory, withToken).secret("alice-token");
        setup(directory, GROUP);

        assertThat(firstBundle(directory, withToken).secret("alice-token")).isNotEqualTo(first);
    }

    @Test
    void aDamagedBundleIsNotQuoted() throws IOException {
        Path file = Files.writeString(directory.resolve("db1.bundle"), "{\"secrets\": hunter2");

        CommandRun run = CommandRun.of("install", file.toString());

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("is not a complete bundle").doesNotContain("hunter2");
    }

    static Stream<Arguments> mistakes() {
        return Stream.of(
                arguments("", "the inventory is missing"),
                arguments(GROUP.replace("groups", "grups"), "unknown key \"grups\". Did you mean \"groups\"?"),
                arguments(GROUP.replace("zone: b", "zome: b"), "hosts.db2 has the unknown key \"zome\""),
                arguments(
                        GROUP.replace("{hosts: [db1", "{hosts: [bd1"),
                        "groups.mymaster.hosts names the unknown host \"bd1\""),
                arguments(
                        GROUP.replace("  db2:", "  db1:"),
                        ":4: invalid YAML: while constructing a mapping: found duplicate key db1"),
                arguments(GROUP.replace("  db2:", "\tdb2:"), "TAB"),
                arguments(GROUP + "---\nname: x\n", "expected a single document"),
                arguments(GROUP.replace("192.0.2.2", "192.0.2.256"), "hosts.db2.address is \"192.0.2.256\""),
                arguments(GROUP.replace("192.0.2.2", "192.0.2.1"), "same address"),
                arguments(GROUP.replace("192.0.2.2", "127.0.0.1"), "other hosts cannot reach"),
                arguments(GROUP.replace("  db2:", "  ../db2:"), "invalid name"),
                arguments(GROUP.replace("coordinators: [db1, ", "coordinators: ["), "needs 1, 3 or 5"),
                arguments(GROUP + "  jobs: {hosts: [db1, db2]}\n", "hosts.db1 needs port 6379 twice"),
                arguments(GROUP + "  jobs: {hosts: [db1, db2], port: 8080}\n", "REST API"),
                arguments(GROUP + "cluster: {shards: 1}\n", "either \"groups\" or \"cluster\""),
                arguments(GROUP + "server: keydb\n", "redis or valkey"),
                arguments(WITH_FOURTH_HOST.replace(", db4]", "]"), "hosts.db4 runs nothing"),
                arguments(
                        CLUSTER.replace("shards: 3", "shards: 4"),
                        "has 6 servers, but shards: 4 with replicas: 1 needs 8"),
                arguments(CLUSTER.replace("shards: 3", "shards: three"), "cluster.shards is \"three\""),
                arguments(GROUP + "coordinator-settings: {leese: 2s}\n", "Did you mean \"lease\"?"),
                arguments(GROUP + "coordinator-settings: {write-safety: maybe}\n", "maybe"),
                arguments(GROUP.replace("{hosts: [db1, db2, db3]}", "{hosts: *all}"), "undefined alias all"),
                arguments(GROUP + "name: &loop [*loop]\n", "invalid YAML"),
                arguments(GROUP + "coordinator-settings: {allow-data-loss: [mymastr]}\n", "Did you mean \"mymaster\"?"),
                arguments(CLUSTER + "coordinator-settings: {allow-data-loss: cache}\n", "A cluster has shards"),
                arguments(
                        GROUP + "tokens: {ci: {role: admin, group: jobs}}\n",
                        "tokens.ci.group names the unknown group"),
                arguments(GROUP.replace("db3]}", "db3], password-file: ../ca.key}"), "ends with -password"),
                arguments(GROUP.replace("db3]}", "db3], password-file: none}"), "need a password"),
                arguments(GROUP.replace("db3]}", "db3], port: 30001}"), "agent-ports: 20000"),
                arguments(GROUP + "agent-settings: {http-port: 1}\n", "agent-settings.http-port cannot be set here"));
    }

    @ParameterizedTest(name = "{1}")
    @MethodSource("mistakes")
    void aMistakeIsNamedAndNothingIsWritten(String inventory, String message) throws IOException {
        CommandRun run = setup(directory, inventory);

        assertThat(run.err()).contains("production.yaml", message);
        assertThat(run.code()).isEqualTo(2);
        assertThat(directory.resolve("production")).doesNotExist();
    }
}
