package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.core.raftlog.DecisionRecorded;
import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/** Runs the members of one Raft group in this JVM, each with a free port and its own directory. */
final class LogGroup implements AutoCloseable {
    /** An admission that behaves as if all members had already agreed to form the group. */
    static final Admission FORMED = Admission.alone("test");

    private final TreeMap<String, String> peers = new TreeMap<>();
    private final Path directory;
    private final ConsensusTuning tuning;
    private final Optional<ClusterIdentity> identity;
    final Map<String, RatisConsensusLog> running = new HashMap<>();
    final Map<String, RecordingListener> listeners = new HashMap<>();

    LogGroup(Path directory, int size, ConsensusTuning tuning) {
        this(directory, size, tuning, Optional.empty());
    }

    /**
     * Creates a group without starting its members.
     *
     * @param identity the TLS identity that all members share
     */
    LogGroup(Path directory, int size, ConsensusTuning tuning, Optional<ClusterIdentity> identity) {
        this.identity = identity;
        this.directory = directory;
        this.tuning = tuning;
        for (int i = 1; i <= size; i++) {
            peers.put("c" + i, "127.0.0.1:" + FreePorts.reserve());
        }
    }

    static ConsensusTuning tuning(long snapshotEvery, long proposeTimeoutMillis) {
        return tuning(snapshotEvery, proposeTimeoutMillis, ConsensusTuning.DEFAULT.segmentBytes());
    }

    static ConsensusTuning tuning(long snapshotEvery, long proposeTimeoutMillis, int segmentBytes) {
        return new ConsensusTuning(
                snapshotEvery, proposeTimeoutMillis, segmentBytes, ConsensusTuning.DEFAULT.electionTimeoutMillis());
    }

    static ConsensusTuning withElectionTimeout(long millis) {
        ConsensusTuning normal = ConsensusTuning.DEFAULT;
        return new ConsensusTuning(
                normal.snapshotEvery(), normal.proposeTimeoutMillis(), normal.segmentBytes(), millis);
    }

    ConsensusOptions options(String id) {
        return new ConsensusOptions(id, peers, directory.resolve(id), identity, Optional.empty());
    }

    RatisConsensusLog start(String id) {
        RecordingListener listener = new RecordingListener();
        listeners.put(id, listener);
        RatisConsensusLog log = RatisConsensusLog.open(options(id), FORMED, listener, tuning);
        running.put(id, log);
        return log;
    }

    /** Starts a member with an empty directory that replaces a lost member. */
    RatisConsensusLog startReplacement(String id) {
        return startReplacement(id, "test");
    }

    /** Starts a replacement member in the group with the given name. */
    RatisConsensusLog startReplacement(String id, String name) {
        RecordingListener listener = new RecordingListener();
        Admission replacing = candidate -> candidate.join(name, id);
        RatisConsensusLog log = RatisConsensusLog.open(options(id), replacing, listener, tuning);
        register(id, listener, log);
        return log;
    }

    /** Starts a member that is new to the group or has a new address. The member keeps its directory if it has one. */
    RatisConsensusLog startAt(String id, String address) {
        peers.put(id, address);
        RecordingListener listener = new RecordingListener();
        Admission joining =
                candidate -> candidate.join("test", Voter.added(id, address).name());
        RatisConsensusLog log = RatisConsensusLog.open(options(id), joining, listener, tuning);
        register(id, listener, log);
        return log;
    }

    /** Returns a running member other than the given ones. */
    String followerOf(String... others) {
        return running.keySet().stream()
                .filter(id -> !List.of(others).contains(id))
                .findFirst()
                .orElseThrow();
    }

    static void delete(Path directory) throws IOException {
        try (Stream<Path> files = Files.walk(directory)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }

    LogGroup startAll() {
        // Starts all members concurrently, because the first would otherwise block waiting for the others.
        CompletableFuture.allOf(peers.keySet().stream()
                        .map(id -> CompletableFuture.supplyAsync(() -> {
                            RecordingListener listener = new RecordingListener();
                            return Map.entry(
                                    id,
                                    Map.entry(listener, RatisConsensusLog.open(options(id), FORMED, listener, tuning)));
                        }))
                        .map(started -> started.thenAccept(entry -> register(
                                entry.getKey(),
                                entry.getValue().getKey(),
                                entry.getValue().getValue())))
                        .toArray(CompletableFuture<?>[]::new))
                .join();
        return this;
    }

    private synchronized void register(String id, RecordingListener listener, RatisConsensusLog log) {
        listeners.put(id, listener);
        running.put(id, log);
    }

    void stop(String id) {
        running.remove(id).close();
    }

    String awaitLeader() {
        return Awaitility.await()
                .pollInterval(Duration.ofMillis(5))
                .atMost(Duration.ofSeconds(60))
                .until(this::leaderId, id -> !id.isEmpty());
    }

    private String leaderId() {
        return running.entrySet().stream()
                .filter(e -> e.getValue().isLeader())
                .map(Map.Entry::getKey)
                .findFirst()
                .orElse("");
    }

    /** Commits {@code count} records. */
    static void commit(ConsensusLog log, int count) throws Exception {
        for (int i = 0; i < count; i++) {
            log.propose(sampleRecord(i)).toCompletableFuture().get(20, TimeUnit.SECONDS);
        }
    }

    static DecisionRecorded sampleRecord(int number) {
        return new DecisionRecorded("s1", "NOTE", "note " + number, number);
    }

    @Override
    public void close() {
        running.values().forEach(RatisConsensusLog::close);
    }
}
