package io.slotkeeper.bench.transfer;

import io.slotkeeper.bench.BenchSession;
import io.slotkeeper.bench.cluster.BenchDirectory;
import io.slotkeeper.bench.cluster.BenchFailure;
import io.slotkeeper.bench.cluster.BenchSetup;
import io.slotkeeper.bench.cluster.ProcessesContender;
import io.slotkeeper.bench.data.DataFingerprint;
import io.slotkeeper.bench.data.DataSet;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.ClusterView;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.importer.Databases;
import io.slotkeeper.transfer.importer.Import;
import io.slotkeeper.transfer.importer.ImportOptions;
import io.slotkeeper.transfer.importer.ImportPlan;
import io.slotkeeper.transfer.importer.SourceAddress;
import io.slotkeeper.transfer.node.DataScope;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import redis.clients.jedis.HostAndPort;

/**
 * Imports a standalone server under write load, and compares every key. The baseline is a loop of {@code SCAN} and
 * {@code MIGRATE COPY}, which misses later writes.
 */
public final class ImportBench {
    private static final int CLIENTS = 2;
    private static final long IDLE_NANOS = 3_000_000_000L;
    private static final Duration START_TIMEOUT = Duration.ofSeconds(30);

    private final BenchSetup layout;
    private final boolean withNative;
    private final DataSet data;
    private final Consumer<String> progress;

    /** Creates the benchmark without starting anything. */
    public ImportBench(BenchSetup layout, int keys, boolean withNative, Consumer<String> progress) {
        this.layout = layout;
        this.withNative = withNative;
        this.data = new DataSet(keys);
        this.progress = progress;
    }

    /** Runs the benchmark. */
    public TransferReport run(BenchSession session) {
        return session.with(() -> ProcessesContender.start(layout, 0, layout::debuggable), this::measure);
    }

    private TransferReport measure(ProcessesContender cluster) {
        int port = FreePorts.reserve();
        try (BenchDirectory directory = BenchDirectory.create();
                RedisServer source = new RedisServer(
                        layout.binary(),
                        layout.debuggable(RedisServerOptions.in(directory.path().resolve("source"), port))
                                .withSyncGuard(false)
                                .withLine("cluster-enabled no"))) {
            source.start().awaitAnswering(START_TIMEOUT);
            progress.accept("writing " + data.keys() + " keys");
            DataFingerprint.writeAt(data, source.address());
            List<Variant> variants = new ArrayList<>();
            List<String> notes = new ArrayList<>();
            variants.add(measureImport(cluster, source.address(), directory, notes));
            if (withNative) {
                resetAfterImport(cluster, source.address());
                variants.add(measureScanAndMigrate(cluster, source.address()));
            }
            return new TransferReport(
                    "import into " + layout.shards() + " shards from a server that is written to", variants, notes);
        } finally {
            FreePorts.release(port);
        }
    }

    private Variant measureImport(
            ProcessesContender cluster, HostAndPort source, BenchDirectory directory, List<String> notes) {
        try (SourceLoad load = new SourceLoad(source, "ours", CLIENTS)) {
            Distribution idle = idle(load);
            progress.accept("slotkeeper import");
            long from = System.nanoTime();
            Import running = new Import(
                    new ImportOptions(
                            SourceAddress.parse(source.toString()),
                            BackupBench.NO_AUTH,
                            Databases.parse(List.of()),
                            Optional.empty(),
                            new ImportOptions.Managed(false, false),
                            directory.path(),
                            progress),
                    new RestoreTarget(DataScope.select(cluster.client(), Optional.empty()), BackupBench.NO_AUTH));
            running.cutOver();
            Import.Result result = running.run(ImportPlan.FRESH);
            long to = System.nanoTime();
            progress.accept("comparing");
            long missing = load.missingAt(cluster.addresses());
            int differ = DataFingerprint.at(data, source).differences(DataFingerprint.of(data, cluster.addresses()));
            notes.add(String.format(
                    Locale.ROOT,
                    "cut-over: writes were blocked for %.1f ms; of %d writes acknowledged meanwhile %d are missing, of %d"
                            + " keys %d differ",
                    result.pauseMillis(),
                    load.acknowledged(),
                    missing,
                    data.keys(),
                    differ));
            return new Variant(
                    "slotkeeper import",
                    (to - from) / 1e9,
                    data.keys(),
                    idle,
                    load.latencies(from, to),
                    missing + differ);
        } catch (IOException e) {
            throw new BenchFailure("The import failed: " + e.getMessage(), e);
        }
    }

    private static Distribution idle(SourceLoad load) {
        long from = System.nanoTime();
        // Measure the client latencies while no import runs.
        LockSupport.parkNanos(IDLE_NANOS);
        return load.latencies(from, System.nanoTime());
    }

    private static void resetAfterImport(ProcessesContender cluster, HostAndPort source) {
        ClusterView.read(cluster.addresses()).primaries().forEach(primary -> {
            try (RedisProbe probe = new RedisProbe(primary.address())) {
                probe.command("FLUSHALL", "ASYNC");
            }
        });
        try (RedisProbe probe = new RedisProbe(source)) {
            probe.command("CONFIG", "SET", "min-replicas-to-write", "0");
        }
    }

    private Variant measureScanAndMigrate(ProcessesContender cluster, HostAndPort source) {
        try (SourceLoad load = new SourceLoad(source, "loop", CLIENTS)) {
            Distribution idle = idle(load);
            progress.accept("SCAN and MIGRATE COPY");
            long from = System.nanoTime();
            new ScanAndMigrate(source, cluster.addresses()).run();
            long to = System.nanoTime();
            load.stop();
            int differ = DataFingerprint.at(data, source).differences(DataFingerprint.of(data, cluster.addresses()));
            return new Variant(
                    "SCAN, MIGRATE COPY", (to - from) / 1e9, data.keys(), idle, load.latencies(from, to), differ);
        }
    }
}
