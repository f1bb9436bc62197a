package io.slotkeeper.transfer.backup;

import static io.slotkeeper.transfer.backup.Backups.shard;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.transfer.storage.LocalFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs a schedule of backups, by default one an hour with {@code --keep 1}. */
class HousekeepingTest {
    @TempDir
    Path directory;

    private Instant now = Instant.parse("2026-12-07T00:00:00Z");
    private Duration interval = Duration.ofHours(1);
    private Retention retention = new Retention(1, 0, 0);
    private DropRule rule = DropRule.DEFAULT;
    private Optional<String> doubt = Optional.empty();

    /** The data before and after an event. */
    record Change(String name, List<Backups.Shard> before, List<Backups.Shard> after, boolean kept, boolean suspect) {
        @Override
        public String toString() {
            return name;
        }
    }

    static Stream<Change> changes() {
        List<Backups.Shard> one = List.of(shard("s1", "a", 1000));
        List<Backups.Shard> four =
                List.of(shard("s1", "a", 1000), shard("s2", "b", 1000), shard("s3", "c", 1000), shard("s4", "d", 1000));
        return Stream.of(
                new Change("failover", one, List.of(shard("s1", "ab", 1000)), false, false),
                new Change("new shard", one, List.of(shard("s1", "a", 500), shard("s2", "b", 500)), false, false),
                new Change("removed shards", four, List.of(shard("s3", "c", 4000)), false, false),
                new Change("moderate drop", one, List.of(shard("s1", "a", 700)), false, false),
                new Change(
                        "drop of a few keys", List.of(shard("s1", "a", 9)), List.of(shard("s1", "a", 2)), false, false),
                new Change(
                        "loss of the only key", List.of(shard("s1", "a", 1)), List.of(shard("s1", "a", 0)), true, true),
                new Change("FLUSHALL", one, List.of(shard("s1", "a", 0)), true, true),
                new Change("emptied values", one, List.of(shard("s1", "a", 1000).withBytes(9000)), true, true),
                new Change(
                        "one flushed shard",
                        four,
                        List.of(four.get(0), four.get(1), four.get(2), shard("s4", "d", 0)),
                        true,
                        true),
                new Change("rebuilt empty", one, List.of(shard("s1", "x", 0)), true, true),
                new Change("rebuilt and refilled", one, List.of(shard("s1", "x", 1000)), true, false),
                new Change(
                        "one replaced shard",
                        four,
                        List.of(four.get(0), four.get(1), four.get(2), shard("s4", "x", 1000)),
                        true,
                        false));
    }

    @ParameterizedTest
    @MethodSource("changes")
    void theLastBackupBeforeALossIsKept(Change change) throws IOException {
        Path before = backUp(change.before().toArray(Backups.Shard[]::new));
        Path first = backUp(change.after().toArray(Backups.Shard[]::new));
        backUp(change.after().toArray(Backups.Shard[]::new));

        assertThat(Files.exists(before)).isEqualTo(change.kept());
        assertThat(doubt.isPresent()).isEqualTo(change.suspect());
        assertThat(first).doesNotExist();
    }

    @Test
    void aHoldOutlastsTheRecoveryOfTheDataUntilItIsReleased() throws IOException {
        Path good = backUp(shard("s1", "a", 1000));
        backUp(shard("s1", "a", 0));
        backUp(shard("s1", "a", 1000));
        backUp(shard("s1", "a", 1000));
        assertThat(good).exists();
        assertThat(doubt).isEmpty();

        release(good);
        backUp(shard("s1", "a", 1000));

        assertThat(good).doesNotExist();
    }

    @Test
    void aReleaseEndsTheDoubtAboutAnotherIdentity() throws IOException {
        Path former = backUp(shard("s1", "a", 1000));
        backUp(shard("s1", "x", 0));

        release(former);
        backUp(shard("s1", "x", 0));

        assertThat(doubt).isEmpty();
        assertThat(former).doesNotExist();
    }

    @Test
    void aRunThatDiesBeforeItsHousekeepingHidesNoDrop() throws IOException {
        Path good = backUp(shard("s1", "a", 1000));
        write(shard("s1", "a", 0));

        backUp(shard("s1", "a", 0));

        assertThat(good.resolve("held")).content().contains("from 1000 to 0");
    }

    @Test
    void twoClustersInOneLocationPruneOnlyTheirOwnBackups() throws IOException {
        Path first = backUp(shard("s1", "a", 1000));
        Path other = backUp(shard("s1", "x", 1000));
        backUp(shard("s1", "a", 1000));

        assertThat(first).doesNotExist();
        assertThat(other).exists();
    }

    @Test
    void theFirstRunDeletesNoBackupOfAnEarlierRelease() throws IOException {
        Path unrelated = write(shard("s1", "x", 1000).ofEarlierRelease());
        Path beforeDrop = write(shard("s1", "a", 2000).ofEarlierRelease());
        Path ordinary = write(shard("s1", "a", 1000).ofEarlierRelease());

        backUp(shard("s1", "ab", 1000));
        assertThat(List.of(unrelated, beforeDrop, ordinary)).allMatch(Files::exists);

        backUp(shard("s1", "ab", 1000));
        assertThat(List.of(unrelated, beforeDrop)).allMatch(Files::exists);
        assertThat(ordinary).doesNotExist();
    }

    @Test
    void aDamagedBackupNeitherCountsNorIsDeleted() throws IOException {
        retention = new Retention(2, 0, 0);
        Path intact = backUp(shard("s1", "a", 1000));
        Path damaged = backUp(shard("s1", "a", 1000));
        Files.delete(damaged.resolve("s1.rdb"));

        backUp(shard("s1", "a", 1000));

        assertThat(List.of(intact, damaged)).allMatch(Files::exists);
    }

    @Test
    void theDropRuleCanBeTurnedOff() throws IOException {
        rule = new DropRule(100);
        Path full = backUp(shard("s1", "a", 1000));

        backUp(shard("s1", "a", 0));

        assertThat(full).doesNotExist();
    }

    @Test
    void daysAndWeeksKeepTheirLastBackupAndASlowDeclineHoldsNone() throws IOException {
        retention = new Retention(2, 3, 3);
        interval = Duration.ofHours(8);
        List<Path> all = new ArrayList<>();
        for (int i = 0; i < 69; i++) {
            all.add(backUp(shard("s1", "a", (int) (2000 * Math.pow(0.95, i)))));
        }

        assertThat(all)
                .filteredOn(Files::exists)
                .extracting(folder -> folder.getFileName().toString())
                .containsExactly(
                        "2026-12-20T16-00-00Z",
                        "2026-12-27T16-00-00Z",
                        "2026-12-28T16-00-00Z",
                        "2026-12-29T16-00-00Z",
                        "2026-12-30T00-00-00Z");
    }

    private BackupSeries series() {
        return new BackupSeries(new LocalFolder(directory), Optional.empty());
    }

    private Path write(Backups.Shard... shards) throws IOException {
        now = now.plus(interval);
        return Backups.write(series(), now, shards);
    }

    private Path backUp(Backups.Shard... shards) throws IOException {
        Path folder = write(shards);
        Housekeeping housekeeping = new Housekeeping(series(), now, rule, message -> {});
        doubt = housekeeping.doubt();
        housekeeping.run(Optional.of(retention));
        return folder;
    }

    private static void release(Path backup) throws IOException {
        StoredBackup.read("any", new LocalFolder(backup)).orElseThrow().release();
    }
}
