package io.slotkeeper.cli.setup;

import static io.slotkeeper.cli.setup.Inventories.CLUSTER;
import static io.slotkeeper.cli.setup.Inventories.GROUP;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.certs.Credential;
import io.slotkeeper.cli.config.TextFiles;
import io.slotkeeper.cli.setup.host.Change;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Rotation;
import io.slotkeeper.cli.setup.inventory.SetupDirectory;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.net.PemCertificates;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine.Help.Ansi;

@Tag("full")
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

        assertThat(machine.running).contains("valkey-server@db1-6380.service", "slotkeeper-host-agent.service");
        assertThat(machine.read("/etc/valkey/valkey-db1-6380.conf"))
                .contains("port 6380", "dir /var/lib/valkey/db1-6380", "cluster-enabled yes");
        assertThat(machine.read("/etc/systemd/system/slotkeeper-host-agent.service.d/user.conf"))
                .contains("User=valkey");
        assertThat(machine.ownerOf(machine.path("/etc/slotkeeper/db1-6380.key")))
                .isEqualTo("valkey");
    }

    @ParameterizedTest
    @CsvSource({"redis-server.service, /etc/redis/redis.conf", "jobs.service, /srv/jobs/redis.conf"})
    void aServerInUseStaysInPlaceBesideItsSentinel(String unit, String config) throws IOException {
        runServer(unit, config);
        machine.foreignPorts.add(26379);

        assertThat(install(GROUP, false, false)).contains("runs on unchanged", "topology port is 26400");

        assertThat(machine.actions).noneMatch(action -> action.contains(unit));
        assertThat(machine.serverCommands).isEmpty();
        assertThat(machine.read(config)).isEqualTo("requirepass secret\n");
        assertThat(machine.path("/etc/systemd/system/" + unit + ".d"))
                .isDirectoryNotContaining("glob:**/slotkeeper.conf");
        machine.foreignPorts.clear();
        assertThat(install(GROUP, false, false)).contains("is up to date");
    }

    @Test
    void anExistingServerThatDoesNotAnswerIsNeverSetUp() throws IOException {
        writeSecret("redis-password", "secret");

        assertRefused(GROUP.replace("db3]}", "db3], existing: true}"), true, "does not answer");
    }

    @ParameterizedTest
    @ValueSource(strings = {"tokens", "redis-password", "ca.crt", "coordinator.yaml", "drain.env"})
    void aChangeOnTheHostIsUndoneOnlyOnRequest(String name) throws IOException {
        install(GROUP, false, false);
        String file = "/etc/slotkeeper/" + name;
        String original = machine.read(file);
        machine.write(file, original + "# changed\n");

        assertThatThrownBy(() -> install(bundle, false, false, false)).hasMessageContaining(file + " was changed");
        assertThat(machine.read(file)).endsWith("# changed\n");
        install(bundle, false, false, true);
        assertThat(machine.read(file)).isEqualTo(original);
    }

    @Test
    void aPasswordThatWasChangedOnTheServerIsKept() throws IOException {
        install(GROUP, false, false);
        machine.write(CONFIG, machine.read(CONFIG) + "requirepass newer\n");

        assertThatThrownBy(() -> install(bundle, false, true, false))
                .hasMessageContaining("password of db1-6379 was changed");
    }

    @Test
    void anOlderBundleAndOneFromAnOutdatedDirectoryAreRefused() throws IOException {
        Bundle older = Inventories.firstBundle(directory, GROUP + "tokens: {alice: {role: admin}}");
        String revisions = Files.readString(directory.resolve("production/secrets/revisions"));
        install(GROUP, false, false);
        writeSecret("revisions", revisions);
        Bundle forked = Inventories.firstBundle(directory, GROUP + "name: other");

        for (Bundle outdated : List.of(older, forked)) {
            assertThatThrownBy(() -> install(outdated, false, false, false))
                    .hasMessageContaining("has changes that this one lacks");
        }
        assertThat(machine.read("/etc/slotkeeper/tokens")).doesNotContain("alice");
    }

    @Test
    void aNewPasswordOverlapsTheOldOneWithoutARestart() throws IOException {
        runServer("jobs.service", CONFIG);
        install(GROUP, false, false);
        writeSecret("redis-password.next", "newer");
        machine.passwords.add("newer");
        machine.actions.clear();
        List<String> files = new ArrayList<>();
        Rotation rotation = new Rotation(new SetupDirectory(directory.resolve("production")).secrets(), step -> {
            install(GROUP, false, false);
            files.add((machine.read("/etc/slotkeeper/redis-password")
                            + machine.read("/etc/slotkeeper/topology-passwords"))
                    .replace('\n', ' '));
        });

        rotation.begin(List.of(Bundle.PASSWORD));
        assertThat(machine.serverCommands).noneMatch(command -> command.contains("!"));
        rotation.finish(List.of(Bundle.PASSWORD));

        assertThat(files)
                .containsExactly("secret secret newer ", "newer newer secret ", "newer newer secret ", "newer newer ");
        assertThat(machine.serverCommands)
                .anyMatch(command -> command.endsWith("!" + TextFiles.digest("secret")))
                .endsWith("CONFIG REWRITE");
        assertThat(machine.actions).isEmpty();
    }

    /** Each run is interrupted at another step, and then repeated. */
    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 3})
    void aNewCaIsTrustedBeforeItIsUsed(int interruptedStep) throws IOException, CertificateException {
        install(GROUP, false, false);
        String old = bundle.secret(Bundle.CA);
        AtomicInteger steps = new AtomicInteger();
        Rotation rotation = new Rotation(new SetupDirectory(directory.resolve("production")).secrets(), step -> {
            if (steps.getAndIncrement() == interruptedStep) {
                throw new IOException("interrupted");
            }
            Bundle before = bundle;
            install(GROUP, false, false);
            assertTrusts(before, bundle);
            assertTrusts(bundle, before);
        });

        for (Change.Action command : List.<Change.Action>of(rotation::beginAuthority, rotation::finishAuthority)) {
            try {
                command.run();
            } catch (IOException interrupted) {
                command.run();
            }
        }

        assertThat(steps).hasValueGreaterThan(interruptedStep);
        assertThat(PemCertificates.parse("ca.crt", machine.read("/etc/slotkeeper/ca.crt")))
                .hasSize(1)
                .isNotEqualTo(PemCertificates.parse("ca.crt", old));
    }

    private static void assertTrusts(Bundle verifier, Bundle presenter) {
        try {
            X509Certificate certificate = PemCertificates.parse("db1-6379.crt", presenter.secret("db1-6379.crt"))
                    .get(0);
            assertThat(PemCertificates.parse("ca.crt", verifier.secret(Bundle.CA)))
                    .anyMatch(authority -> Credential.hasIssued(authority, certificate));
        } catch (CertificateException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void aNewCoordinatorJoinsBeforeItsPredecessorIsRemoved() throws IOException {
        Inventories.firstBundle(
                directory,
                GROUP.replace("coordinators: [db1,", "coordinators: [db4,")
                        .replace("hosts:\n", "hosts:\n  db4: {address: 192.0.2.4}\n"));
        machine.members.putAll(Map.of(
                "db2", "192.0.2.2:6701", "db3", "db3.example:6701", "db4", "192.0.2.4:6701", "own", "192.0.2.8:6701"));

        install(GROUP, false, false);

        assertThat(machine.actions)
                .containsSubsequence(
                        "restart slotkeeper-coordinator.service",
                        "POST /v1/coordinators",
                        "DELETE /v1/coordinators/db4")
                .doesNotContain("DELETE /v1/coordinators/own");
    }

    @Test
    void aMemberWithoutARaftLogStartsAsAReplacementOnce() throws IOException {
        machine.members.putAll(Map.of("db1", "192.0.2.1:6701", "db2", "192.0.2.2:6701", "db3", "db3.example:6701"));

        assertThat(install(GROUP, false, false)).contains("replace coordinator db1");
        assertThat(machine.path("/run/systemd/system/slotkeeper-coordinator.service.d"))
                .isEmptyDirectory();
    }

    @Test
    void redHatsUnitGetsTheBootGuard() throws IOException {
        machine.redHat = true;

        install(GROUP, false, false);

        assertThat(machine.actions).contains("start redis.service");
        assertThat(machine.path("/etc/systemd/system/redis.service.d/slotkeeper.conf"))
                .isSymbolicLink();
    }

    @Test
    void aGroupHasItsOwnLoginTlsAndTokens() throws IOException {
        install(
                GROUP.replace("db3]}", "db3], user: keeper, password-file: my-password, tls: true}")
                                .replace("zone: a", "priority: 7")
                        + "tokens: {ci: {role: admin, group: mymaster}}",
                false,
                false);

        assertThat(machine.read(CONFIG))
                .contains("user keeper on #", "masteruser keeper", "tls-port 6379", "port 0", "tls-replication yes");
        assertThat(machine.read("/etc/slotkeeper/servers/db1-6379.yaml"))
                .contains(
                        "priority: \"7\"",
                        "redis-user: \"keeper\"",
                        "redis-tls: \"true\"",
                        "password-file: \"/etc/slotkeeper/my-password\"");
        assertThat(machine.read("/etc/slotkeeper/tokens"))
                .contains(bundle.secret("ci-token") + " name=ci group=mymaster");
    }

    @Test
    void anotherGroupRestartsNoAgent() throws IOException {
        install(GROUP, false, false);
        machine.actions.clear();

        install(GROUP + "  jobs: {hosts: [db1, db2, db3], port: 6380}", false, false);

        assertThat(machine.actions).noneMatch(action -> action.contains("agent"));
        assertThat(machine.read("/etc/slotkeeper/servers/db1-6380.yaml")).contains("group: \"jobs\"");
        assertThat(machine.read("/etc/slotkeeper/db1-agent.crt")).isEqualTo(bundle.secret("db1-agent.crt") + "\n");
        assertThatThrownBy(() -> install(GROUP, false, false)).hasMessageContaining("db1-6380.yaml runs an agent");
    }

    @Test
    void aCustomizedSidecarStays() throws IOException {
        machine.write("/etc/systemd/system/slotkeeper-agent@db1-6379.service.d/virtual-address.conf", "");

        install(GROUP, false, false);

        assertThat(machine.running).contains("slotkeeper-agent@db1-6379.service");
        assertThat(machine.path("/etc/slotkeeper/servers")).isEmptyDirectory();
    }

    @Test
    void aClusterSharesItsHostsWithGroups() throws IOException {
        install(GROUP, false, false);
        Bundle groups = bundle;
        machine.actions.clear();
        Path other = Files.createDirectories(directory.resolve("other"));
        String orders = CLUSTER + "name: orders\nport-offset: 100\n";

        assertThatThrownBy(() -> install(Inventories.firstBundle(other, orders), false, true, true))
                .hasMessageContaining(
                        "Port 6379 (server of db1-6379) belongs to the installation in /etc/slotkeeper/.");
        install(Inventories.firstBundle(other, orders.replace("6379, 6380", "7000, 7001")), false, false, false);

        assertThat(machine.actions)
                .filteredOn(action -> action.startsWith("restart"))
                .containsExactly(
                        "restart slotkeeper-coordinator@orders.service",
                        "restart slotkeeper-host-agent@orders.service");
        assertThat(machine.read("/etc/slotkeeper/installations/orders/coordinator.yaml"))
                .contains(
                        "8180",
                        "192.0.2.2:5801",
                        "db2=192.0.2.2:6801",
                        "26479",
                        "/var/lib/slotkeeper/coordinator@orders");
        assertThat(machine.read("/etc/slotkeeper/installations/orders/client.yaml"))
                .contains("https://192.0.2.1:8180");
        assertThat(install(groups, false, false, false)).isEqualTo("db1 is up to date.\n");
    }

    @Test
    void backupsRunOnATimerUntilTheyLeaveTheInventory() throws IOException {
        install(
                GROUP + "backups: {to: /srv/backups, every: 6h, at: '14:30', keep-daily: 7, settings: {throttle: 50M}}",
                false,
                false);

        assertThat(machine.running).contains("slotkeeper-backup.timer");
        assertThat(machine.read("/etc/systemd/system/slotkeeper-backup.timer")).contains("OnCalendar=*-*-* 02/6:30:00");
        assertThat(machine.read("/etc/slotkeeper/backups/group-mymaster.yaml"))
                .contains("/srv/backups/mymaster", "keep-daily: \"7\"", "throttle: \"50M\"");
        assertThat(machine.read("/etc/slotkeeper/coordinator.yaml")).contains("backup-max-age: \"8h\"");
        assertThat(machine.ownerOf(machine.path("/srv/backups"))).isEqualTo("slotkeeper");

        install(GROUP, false, false);

        assertThat(machine.running).doesNotContain("slotkeeper-backup.timer");
        assertThat(machine.path("/etc/slotkeeper/backups")).isEmptyDirectory();
    }

    @Test
    void theStandbySiteHasItsOwnRaftGroup() throws IOException {
        install(
                GROUP.replace("[db1, db2, db3]\nhosts", "[db2]\nhosts") + "standby: {zone: a, coordinators: [db1]}",
                false,
                false);

        assertThat(machine.read("/etc/slotkeeper/coordinator.yaml"))
                .contains(
                        "standby-site: \"a\"",
                        "peers: \"db1=192.0.2.1:6701\"",
                        "seeds: \"192.0.2.1:5701,192.0.2.2:5701\"");
        assertThat(machine.read("/etc/slotkeeper/servers/db1-6379.yaml")).contains("priority: \"0\"");
    }

    private void runServer(String unit, String config) throws IOException {
        writeSecret("redis-password", "secret");
        machine.runServer(unit, config, "secret");
    }

    private void writeSecret(String name, String text) throws IOException {
        Files.writeString(
                Files.createDirectories(directory.resolve("production/secrets")).resolve(name), text);
    }

    private String install(String inventory, boolean dryRun, boolean restartWithData) throws IOException {
        bundle = Inventories.firstBundle(directory, inventory);
        return install(bundle, dryRun, restartWithData, false);
    }

    private String install(Bundle given, boolean dryRun, boolean restartWithData, boolean overwrite) {
        StringWriter output = new StringWriter();
        PrintWriter writer = new PrintWriter(output);
        new Installation(machine, given, new Terminal(writer, writer, Ansi.OFF))
                .run(dryRun, restartWithData, overwrite);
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
