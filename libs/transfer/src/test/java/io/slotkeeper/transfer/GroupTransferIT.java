package io.slotkeeper.transfer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.transfer.backup.Backup;
import io.slotkeeper.transfer.backup.BackupOpener;
import io.slotkeeper.transfer.backup.FolderTarget;
import io.slotkeeper.transfer.backup.Restore;
import io.slotkeeper.transfer.backup.RestoreOptions;
import io.slotkeeper.transfer.backup.RestoreOptions.Flag;
import io.slotkeeper.transfer.backup.RestoreResult;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.importer.Databases;
import io.slotkeeper.transfer.importer.Import;
import io.slotkeeper.transfer.importer.ImportOptions;
import io.slotkeeper.transfer.importer.ImportPlan;
import io.slotkeeper.transfer.importer.SourceAddress;
import io.slotkeeper.transfer.node.DataScope;
import io.slotkeeper.transfer.node.NodeAccess;
import io.slotkeeper.transfer.storage.LocalFolder;
import io.slotkeeper.transfer.storage.Storage;
import io.slotkeeper.transfer.storage.StorageOptions;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Copies data from the group {@code old} to the group {@code new}, whose replica has only 8 databases. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class GroupTransferIT {
    private static final Duration SOON = Duration.ofSeconds(30);
    private static final NodeAccess OPEN = new NodeAccess(RedisAccess.none(), Optional.empty(), false);

    private final List<String> messages = new CopyOnWriteArrayList<>();
    private RedisServer source;
    private RedisServer primary;
    private RedisServer replica;
    private FakeGroups coordinator;
    private Path temporary;

    @BeforeAll
    void startServers(@TempDir Path directory) {
        source = start(directory.resolve("source"), 16);
        primary = start(directory.resolve("primary"), 16);
        replica = start(directory.resolve("replica"), 8);
    }

    private static RedisServer start(Path directory, int databases, String... lines) {
        RedisServerOptions options = RedisServerOptions.in(directory, FreePorts.reserve())
                .withRedisDefaults()
                .withLine("cluster-enabled no")
                .withLine("repl-diskless-sync-delay 0")
                .withLine("databases " + databases);
        for (String line : lines) {
            options = options.withLine(line);
        }
        return new RedisServer(RedisBinary.find(), options).start().awaitAnswering(SOON);
    }

    @BeforeEach
    void reset(@TempDir Path directory) throws IOException {
        temporary = directory;
        messages.clear();
        for (RedisServer server : List.of(source, primary, replica)) {
            run(
                    server,
                    "ACL SETUSER default +@all",
                    "REPLICAOF NO ONE",
                    "CONFIG SET min-replicas-to-write 0",
                    "FLUSHALL");
        }
        run(source, "SET a 0", "SELECT 3", "SET a 3", "RPUSH list x y");
        coordinator = new FakeGroups();
        coordinator.publish("old", "active", source);
        coordinator.publish("new", "active", primary, replica);
    }

    @AfterEach
    void stopCoordinator() {
        coordinator.close();
    }

    @AfterAll
    void stopServers() {
        for (RedisServer server : List.of(source, primary, replica)) {
            server.close();
            FreePorts.release(server.port());
        }
    }

    private static Object run(RedisServer server, String... commands) {
        try (RedisProbe probe = new RedisProbe(server.address())) {
            Object last = null;
            for (String command : commands) {
                last = probe.command(command.split(" ", -1));
            }
            return last;
        }
    }

    /** Returns the number of keys in each of the first 8 databases, each with its value of the key {@code a}. */
    private static String contents(RedisServer server) {
        try (RedisProbe probe = new RedisProbe(server.address())) {
            StringBuilder contents = new StringBuilder();
            for (int database = 0; database < 8; database++) {
                probe.command("SELECT", Integer.toString(database));
                contents.append(probe.dbSize())
                        .append(probe.get("a").map(value -> "=" + value).orElse(""))
                        .append(' ');
            }
            return contents.toString().strip();
        }
    }

    private Path backUp() throws IOException {
        Path folder = Files.createTempDirectory(temporary, "backup");
        try (FolderTarget target = FolderTarget.open(new LocalFolder(folder))) {
            new Backup(coordinator.select("old"), OPEN, 0, messages::add).run(target);
        }
        return folder;
    }

    private RestoreResult restore(Path backup, Flag... flags) throws IOException {
        RestoreOptions options = new RestoreOptions(Optional.empty(), Optional.empty(), Set.of(flags), Set.of());
        try (Storage storage = new Storage(StorageOptions.of(Map.of()), message -> {});
                BackupOpener opener = new BackupOpener(storage, InputStream.nullInputStream(), series -> {})) {
            return new Restore(coordinator.select("new"), OPEN, options, messages::add)
                    .run(opener.open(List.of(backup.toString()), Optional::empty));
        }
    }

    private Import importFrom(String address) throws IOException {
        return new Import(
                new ImportOptions(
                        SourceAddress.parse(address),
                        OPEN,
                        Databases.forGroup(List.of()),
                        Optional.empty(),
                        new ImportOptions.Managed(false, false),
                        temporary,
                        messages::add),
                new RestoreTarget(coordinator.select("new"), OPEN));
    }

    /** Imports, and cuts over with verification once the changes are made. */
    private void importWhile(Runnable changes) throws Exception {
        Import running = importFrom(source.address().toString());
        FutureTask<Import.Result> result =
                new FutureTask<>(() -> running.run(new ImportPlan(false, false, true, false)));
        new Thread(result).start();
        try {
            await().atMost(SOON)
                    .untilAsserted(() -> assertThat(messages).anyMatch(text -> text.contains("copy is complete")));
            changes.run();
            running.cutOver();
            assertThat(result.get(SOON.toSeconds(), TimeUnit.SECONDS).fenced())
                    .containsExactly(source.address().toString());
        } finally {
            result.cancel(true);
        }
    }

    private void replicate(RedisServer follower, RedisServer leader) {
        run(follower, "REPLICAOF 127.0.0.1 " + leader.port());
        try (RedisProbe probe = new RedisProbe(follower.address())) {
            await().atMost(SOON).until(() -> probe.role().linkUp());
        }
    }

    @Test
    void aRestoreKeepsEveryDatabaseUnderItsNumber() throws IOException {
        assertThat(restore(backUp())).isEqualTo(new RestoreResult(3, 0, 0, 0, List.of()));
        assertThat(contents(primary)).isEqualTo("1=0 0 0 2=3 0 0 0 0");
    }

    /** The renamed {@code ROLE} lists "master", which stands for the name of an index. */
    @Test
    void searchIndexesThatTheTargetLacksAreNamedBeforehand() throws IOException {
        RedisServer indexed = start(temporary.resolve("indexed"), 8, "rename-command ROLE FT._LIST");
        try (indexed) {
            run(indexed, "SET a 0");
            coordinator.publish("old", "active", indexed);
            Path backup = backUp();

            assertThatThrownBy(() -> restore(backup)).hasMessageContainingAll("FT.CREATE", "master", "--force");
            assertThatThrownBy(() -> importFrom(indexed.address().toString()).run(ImportPlan.FRESH))
                    .hasMessageContainingAll("FT.CREATE", "master", "--skip-module-data");
            assertThat(contents(primary)).isEqualTo("0 0 0 0 0 0 0 0");

            restore(backup, Flag.FORCE);
            assertThat(contents(primary)).isEqualTo("1=0 0 0 0 0 0 0 0");
        } finally {
            FreePorts.release(indexed.port());
        }
    }

    @Test
    void aKeyInAnyDatabaseMakesTheTargetNonEmpty() throws IOException {
        run(primary, "SELECT 5", "SET a mine");
        assertThatThrownBy(() -> restore(backUp())).hasMessageContaining("group new holds 1 keys");
        assertThatThrownBy(() -> importFrom(source.address().toString()).run(ImportPlan.FRESH))
                .hasMessageContaining("group new holds 1 keys");
        assertThat(restore(backUp(), Flag.RESUME, Flag.SKIP_OTHER_DATABASES).restored())
                .isEqualTo(1);
        assertThat(contents(primary)).isEqualTo("1=0 0 0 0 0 1=mine 0 0");
    }

    @Test
    void aDatabaseThatOneNodeLacksIsRefusedFirst() {
        run(source, "SELECT 9", "SET a 9");
        assertThatThrownBy(() -> restore(backUp(), Flag.FORCE))
                .hasMessageContainingAll("Nothing was restored", "`databases 10`");
        assertThatThrownBy(() -> importFrom(source.address().toString()).run(ImportPlan.FRESH))
                .hasMessageContainingAll("Nothing was imported", "`databases 10`");
        assertThat(contents(primary)).isEqualTo("0 0 0 0 0 0 0 0");
    }

    @Test
    void anObservedGroupIsBackedUpButNotWrittenTo() throws IOException {
        coordinator.publish("old", "observed", source);
        coordinator.publish("new", "observed", primary, replica);
        Path backup = backUp();
        assertThatThrownBy(() -> restore(backup)).hasMessageContaining("adopt --group new");
        assertThatThrownBy(() -> importFrom(source.address().toString()).run(ImportPlan.FRESH))
                .hasMessageContaining("adopt --group new");
    }

    @Test
    void theGroupMustBeClear() {
        assertThatThrownBy(() -> DataScope.select(coordinator.client(), Optional.empty()))
                .hasMessageContaining("are new, old");
        assertThatThrownBy(() -> coordinator.select("other")).hasMessageContaining("no group 'other'");
        coordinator.publish("third", "active", primary);
        assertThatThrownBy(() -> restore(backUp())).hasMessageContaining("now belongs to group third");
    }

    @Test
    void managedValuesChangeOtherGroupsOnlyOnRequest() throws IOException {
        coordinator.declarations = "{\"settings\":[{\"name\":\"maxclients\",\"value\":\"77\"}]}";
        Path backup = backUp();
        assertThat(restore(backup, Flag.REPLACE, Flag.DRY_RUN).problems()).isEmpty();
        coordinator.declarations = "{}";
        assertThat(restore(backup, Flag.SKIP_MANAGED).restored()).isEqualTo(3);
        assertThat(coordinator.declared).isEmpty();
        restore(backup, Flag.RESUME, Flag.FORCE);
        assertThat(coordinator.declared).singleElement().asString().contains("maxclients", "\"group\"");
        coordinator.declared.clear();
        restore(backup, Flag.RESUME, Flag.FORCE, Flag.CHANGE_OTHER_GROUPS);
        assertThat(coordinator.declared)
                .singleElement()
                .asString()
                .contains("maxclients")
                .doesNotContain("force", "\"group\"");
    }

    @Test
    void anImportFollowsCommandsAcrossDatabases() throws Exception {
        importCommandsAcrossDatabases();
    }

    @Test
    void soDoesAnImportFromASourceThatRefusesReplication() throws Exception {
        run(source, "ACL SETUSER default -psync");
        importCommandsAcrossDatabases();
        assertThat(messages).anyMatch(text -> text.contains("Falling back to SCAN"));
    }

    private void importCommandsAcrossDatabases() throws Exception {
        importWhile(() -> {
            run(source, "SELECT 1", "SET gone 1", "SWAPDB 1 3", "SELECT 3", "FLUSHDB");
            await().atMost(SOON).until(() -> contents(primary).equals("2=0 2=3 0 0 0 0 0 0"));
            run(source, "MULTI", "COPY a a DB 6", "MOVE a 7", "SELECT 1", "INCR a", "MSET b 1 c 2", "EXEC");
        });
        assertThat(contents(primary)).isEqualTo("0 4=4 0 0 0 0 1=0 1=0");
        assertThatThrownBy(() -> run(source, "SET a late")).hasMessageStartingWith("NOREPLICAS");
    }

    @Test
    void anImportCopiesAgainWhatANewPrimaryLacks() throws Exception {
        importWhile(() -> {
            run(replica, "SELECT 2", "SET a deleted-since");
            replicate(primary, replica);
            run(primary, "CLIENT KILL TYPE normal");
            run(source, "SELECT 4", "SET a 4");
            coordinator.publish("new", "active", replica, primary);
        });
        assertThat(contents(replica)).isEqualTo("1=0 0 0 2=3 1=4 0 0 0");
    }

    @Test
    void theTargetAndItsReplicasAreNoSource() {
        replicate(source, primary);
        for (RedisServer server : List.of(primary, replica, source)) {
            assertThatThrownBy(() -> importFrom("localhost:" + server.port()).run(ImportPlan.FRESH))
                    .hasMessageContaining("a server of the destination group new");
        }
    }
}
