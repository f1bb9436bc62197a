package io.slotkeeper.bench.transfer;

import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.BenchDirectory;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.ProcessesContender;
import io.slotkeeper.bench.data.DataFingerprint;
import io.slotkeeper.bench.data.DataSet;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Ratio;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.testkit.ClusterView;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.NativeCluster;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.check.CheckingClient;
import io.slotkeeper.transfer.backup.Backup;
import io.slotkeeper.transfer.backup.BackupOpener;
import io.slotkeeper.transfer.backup.FolderTarget;
import io.slotkeeper.transfer.backup.Restore;
import io.slotkeeper.transfer.backup.RestoreOptions;
import io.slotkeeper.transfer.backup.RestoreResult;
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
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Backs up a cluster under load, restores the backup into a cluster of a different size, and compares every key. The
 * baselines are {@code redis-cli --rdb} and {@code --pipe} on each primary.
 */
public final class BackupBench {
    static final NodeAccess NO_AUTH = new NodeAccess(RedisAccess.none(), Optional.empty(), false);
    private static final int CLIENTS = 2;
    private static final int KEYS_PER_CLIENT = 1_000;
    private static final long WARM_ANSWERS = 5_000;
    private static final long IDLE_NANOS = 3_000_000_000L;

    private final BenchSetup layout;
    private final int restoredShards;
    private final DataSet data;
    private final Consumer<String> progress;
    private DataFingerprint before;

    /**
     * Creates the benchmark without starting anything.
     *
     * @param restoredShards the number of shards in the cluster that the backup is restored into
     */
    public BackupBench(BenchSetup layout, int restoredShards, int keys, Consumer<String> progress) {
        this.layout = layout;
        this.restoredShards = restoredShards;
        this.data = new DataSet(keys);
        this.progress = progress;
    }

    /** Runs the benchmark. The baseline is measured only if a redis-cli is given. */
    public TransferReport run(BenchSession session, Optional<Path> redisCli) {
        try (BenchDirectory directory = BenchDirectory.create()) {
            Path backup = directory.path().resolve("backup");
            List<Variant> saved = session.with(
                    () -> ProcessesContender.start(layout, 0, layout::debuggable),
                    cluster -> save(cluster, backup, directory.path(), redisCli));
            BenchSetup other = new BenchSetup(layout.binary(), restoredShards, layout.replicas());
            progress.accept("restoring into " + restoredShards + " shards");
            return session.with(
                    () -> ProcessesContender.start(other, 0, other::debuggable),
                    cluster ->
                            restore(cluster, backup, saved, redisCli.map(cli -> new RedisCli(cli, directory.path()))));
        }
    }

    private List<Variant> save(ProcessesContender cluster, Path backup, Path directory, Optional<Path> redisCli) {
        progress.accept("writing " + data.keys() + " keys");
        DataFingerprint.write(data, cluster.addresses());
        before = DataFingerprint.of(data, cluster.addresses());
        List<Integer> slots = IntStream.range(0, NativeCluster.SLOTS).boxed().toList();
        try (CheckingClient client = new CheckingClient(cluster.addresses(), Login.NONE, Duration.ofMillis(1))
                .start(CLIENTS, slots, KEYS_PER_CLIENT, data.seed())) {
            while (client.answers() < WARM_ANSWERS) {
                LockSupport.parkNanos(10_000_000);
            }
            long idleFrom = System.nanoTime();
            // Measure the client latencies while no backup runs.
            LockSupport.parkNanos(IDLE_NANOS);
            Distribution idle = distribution(client.latencies(idleFrom, System.nanoTime()));
            long keys = DataFingerprint.count(cluster.addresses());
            List<Variant> variants = new ArrayList<>();
            progress.accept("slotkeeper backup");
            long from = System.nanoTime();
            try (FolderTarget target = FolderTarget.open(new LocalFolder(backup))) {
                new Backup(DataScope.select(cluster.client(), Optional.empty()), NO_AUTH, 0, progress).run(target);
            } catch (IOException e) {
                throw new BenchFailure("The backup cannot be written: " + e.getMessage(), e);
            }
            long to = System.nanoTime();
            variants.add(new Variant(
                    "slotkeeper backup", (to - from) / 1e9, keys, idle, distribution(client.latencies(from, to)), 0));
            redisCli.ifPresent(cli -> {
                progress.accept("redis-cli --rdb of each primary");
                long begun = System.nanoTime();
                new RedisCli(cli, directory).dump(cluster.addresses());
                long ended = System.nanoTime();
                variants.add(new Variant(
                        "redis-cli --rdb",
                        (ended - begun) / 1e9,
                        keys,
                        idle,
                        distribution(client.latencies(begun, ended)),
                        0));
            });
            return variants;
        }
    }

    private static Distribution distribution(long[] nanos) {
        if (nanos.length == 0) {
            throw new BenchFailure("No client request was sent during the measurement: use more --keys.");
        }
        return Distribution.ofNanos(Arrays.stream(nanos).boxed().toList());
    }

    private TransferReport restore(
            ProcessesContender cluster, Path backup, List<Variant> saved, Optional<RedisCli> redisCli) {
        long from = System.nanoTime();
        RestoreResult result;
        try (Storage storage = new Storage(StorageOptions.of(Map.of()), message -> {});
                BackupOpener opener = new BackupOpener(storage, InputStream.nullInputStream(), series -> {})) {
            result = new Restore(
                            DataScope.select(cluster.client(), Optional.empty()),
                            NO_AUTH,
                            RestoreOptions.FULL,
                            progress)
                    .run(opener.open(List.of(backup.toString()), Optional::empty));
        } catch (IOException e) {
            throw new BenchFailure("The backup cannot be read: " + e.getMessage(), e);
        }
        double seconds = (System.nanoTime() - from) / 1e9;
        progress.accept("comparing");
        int wrong = before.differences(DataFingerprint.of(data, cluster.addresses()));
        List<Variant> variants = new ArrayList<>(saved);
        Variant ours = variants.get(0);
        variants.set(0, new Variant(ours.name(), ours.seconds(), ours.keys(), ours.idle(), ours.busy(), wrong));
        List<String> notes = new ArrayList<>();
        notes.add(String.format(
                Locale.ROOT,
                "restored into %d shards: %d keys in %.1f s, %.0f keys/s; of %d keys %d differ",
                restoredShards,
                result.restored(),
                seconds,
                result.restored() / seconds,
                data.keys(),
                wrong));
        redisCli.map(cli -> pipe(cli, cluster, backup))
                .ifPresent(piped -> notes.add(String.format(
                        Locale.ROOT,
                        "redis-cli --pipe of prepared RESTORE commands: %.1f s; restore ratio %s",
                        piped,
                        Ratio.text(piped / seconds))));
        return new TransferReport("backup of " + layout.shards() + " shards under load", variants, notes);
    }

    /** Empties the cluster, and returns how many seconds redis-cli needs to load the same keys. */
    private static double pipe(RedisCli redisCli, ProcessesContender cluster, Path backup) {
        try (Stream<Path> files = Files.list(backup)) {
            redisCli.preparePipe(
                    files.filter(file -> file.toString().endsWith(".rdb")).toList(), cluster.addresses());
        } catch (IOException e) {
            throw new BenchFailure("The backup cannot be converted: " + e.getMessage(), e);
        }
        for (ClusterView.Primary primary : ClusterView.read(cluster.addresses()).primaries()) {
            try (RedisProbe node = new RedisProbe(primary.address())) {
                node.command("FLUSHALL", "SYNC");
                node.command("WAIT", "1", "10000");
            }
        }
        long from = System.nanoTime();
        redisCli.pipe(cluster.addresses());
        return (System.nanoTime() - from) / 1e9;
    }
}
