package io.slotkeeper.cli.setup;

import static io.slotkeeper.cli.setup.Inventories.CLUSTER;
import static io.slotkeeper.cli.setup.Inventories.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.Terminal;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Help.Ansi;

class InstallationTest {
    private static final String CONFIG = "/etc/redis/redis.conf";
    private static final String WITH_KEYS = "role:master\r\ndb3:keys=1,expires=0\r\n";

    @TempDir
    Path directory;

    private FakeMachine machine;
    private Bundle bundle;

    @BeforeEach
    void createHost() throws IOException {
        machine = new FakeMachine(directory.resolve("host"), "redis");
    }

    @Test
    void aDryRunShowsTheChangesWithoutSecrets() throws IOException {
        machine.write(CONFIG, machine.read(CONFIG) + "rename-command CONFIG c-5f2a\n");

        String output = install(GROUP, true, false);

        assertThat(output)
                .contains(
                        "+ bind 192.0.2.1 127.0.0.1 -::1",
                        "+ requirepass (hidden)",
                        "add the boot guard",
                        "stop redis-server")
                .doesNotContain(bundle.secrets().values())
                .doesNotContain("c-5f2a");
        assertUnchanged();
    }

    @Test
    void aRepeatedRunChangesNothingEvenAfterConfigRewrite() throws IOException {
        Files.createDirectories(directory.resolve("production/secrets"));
        Files.writeString(directory.resolve("production/secrets/redis-password"), "a \"b\" \\c");
        install(GROUP, false, false);
        assertThat(machine.read(CONFIG)).contains("requirepass \"a \\\"b\\\" \\\\c\"\n");
        machine.write(CONFIG, machine.read(CONFIG).replace("masterauth", "primaryauth") + "user default on #abc\n");
        machine.info = WITH_KEYS;
        machine.actions.clear();

        assertThat(install(GROUP, false, false)).isEqualTo("db1 is up to date.\n");
        assertThat(machine.actions).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {WITH_KEYS, "role:slave", "role:master\nconnected_slaves:1", "role:master\nloading:1", "NOAUTH"})
    void aServerThatMayBeInUseIsNotTouched(String info) {
        machine.info = info;

        assertRefused(GROUP, false, "--restart-with-data");
    }

    @Test
    void aStoppedServerIsJudgedByItsFiles() throws IOException {
        machine.running.clear();
        machine.write("/var/lib/redis/dump.rdb", "REDIS0010\u00fe\0\u00fb\1\0\0\1k\1v\u00ff");
        assertRefused(GROUP, false, "has data in");

        machine.write("/var/lib/redis/dump.rdb", "REDIS0010\u00ff");
        assertThat(install(GROUP, false, false)).contains("is installed");
    }

    @Test
    void aServerWithDataSavesItAndGetsNoAof() throws IOException {
        machine.info = WITH_KEYS;

        install(GROUP, false, true);

        assertThat(machine.actions)
                .containsSubsequence("SAVE", "stop redis-server.service", "start redis-server.service");
        assertThat(machine.read(CONFIG)).doesNotContain("appendonly yes");
    }

    @Test
    void aServerThatWouldStartFromAMissingAofIsNotStopped() throws IOException {
        machine.info = WITH_KEYS + "aof_enabled:0";
        machine.write(CONFIG, machine.read(CONFIG) + "appendonly yes\n");

        assertThatThrownBy(() -> install(GROUP, false, true)).hasMessageContaining("does not report an AOF");
        assertThat(machine.running).contains("redis-server.service");
    }

    @Test
    void aServerWithDataNeverBecomesAClusterNode() {
        machine.info = WITH_KEYS;

        assertRefused(CLUSTER, true, "cannot become a node of a new cluster");
    }

    @ParameterizedTest
    @CsvSource({
        "rename-command REPLICAOF \"\", commands that a failover needs: REPLICAOF",
        "port 7000, has port 7000",
        "cluster-enabled yes, enables cluster mode",
        "user default on nopass, would override the Redis password"
    })
    void aDirectiveInAnIncludedFileCanPreventTheInstallation(String directive, String message) throws IOException {
        machine.write(CONFIG, machine.read(CONFIG) + "include /etc/redis/conf.d/*.conf\n");
        machine.write("/etc/redis/conf.d/local.conf", directive);

        assertRefused(GROUP, true, message);
    }

    @Test
    void anUnsuitableHostIsRefused() {
        assertRefused(GROUP.replace("192.0.2.1", "192.0.2.9"), true, "not an address of this host");
        assertRefused(GROUP + "server: valkey", true, "valkey-server.service is missing");
        machine.foreignPorts.add(6701);
        assertRefused(GROUP, true, "Another process uses port 6701 (Raft)");
    }

    @Test
    void aBundleOfAnotherCaIsRefused() throws IOException {
        machine.write("/etc/slotkeeper/ca.crt", "another");

        assertRefused(GROUP, true, "another CA");
    }

    @Test
    void newSettingsRestartOnlyTheirServiceEvenAfterAnInterruptedRun() throws IOException {
        install(GROUP, false, false);
        String changed = GROUP + "coordinator-settings: {lease: 2s}";
        machine.failingAction = "restart slotkeeper-coordinator.service";
        assertThatThrownBy(() -> install(changed, false, false)).hasMessageContaining("repeat this command");
        machine.failingAction = "";
        machine.actions.clear();

        install(changed, false, false);

        assertThat(machine.actions).containsExactly("daemon-reload", "restart slotkeeper-coordinator.service");
    }

    @Test
    void eachValkeyServerGetsItsOwnFilesAndUser() throws IOException {
        machine = new FakeMachine(directory.resolve("valkey"), "valkey");

        install(CLUSTER + "server: valkey", false, false);

        assertThat(machine.running).contains("valkey-server@db1-6380.service", "slotkeeper-agent@db1-6380.service");
        assertThat(machine.read("/etc/valkey/valkey-db1-6380.conf"))
                .contains("port 6380", "dir /var/lib/valkey/db1-6380", "cluster-enabled yes");
        assertThat(machine.read("/etc/systemd/system/slotkeeper-agent@db1-6380.service.d/user.conf"))
                .contains("User=valkey");
        assertThat(machine.ownerOf(machine.path("/etc/slotkeeper/db1-6380.key")))
                .isEqualTo("valkey");
    }

    private String install(String inventory, boolean dryRun, boolean restartWithData) throws IOException {
        bundle = Inventories.firstBundle(directory, inventory);
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        new Installation(machine, bundle, new Terminal(writer, writer, Ansi.OFF)).run(dryRun, restartWithData);
        return output.toString();
    }

    private void assertRefused(String inventory, boolean restartWithData, String message) {
        assertThatThrownBy(() -> install(inventory, false, restartWithData))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining(message);
        assertUnchanged();
    }

    private void assertUnchanged() {
        assertThat(machine.actions).isEmpty();
        assertThat(machine.path("/etc/slotkeeper/redis-password")).doesNotExist();
        assertThat(machine.path(CONFIG)).content().doesNotContain("requirepass");
    }
}
