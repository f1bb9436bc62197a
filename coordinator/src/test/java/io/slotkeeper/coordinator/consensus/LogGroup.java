package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.core.record.DecisionRecorded;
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

/** Members of one group in this JVM, on free ports and with directories of their own. */
final class LogGroup implements AutoCloseable {
    /** As if all had been there and agreed. */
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

    /** @param identity by which all of them know each other */
    LogGroup(Path directory, int size, ConsensusTuning tuning, Optional<ClusterIdentity> identity) {
        this.identity = identity;
        this.directory = directory;
        this.tuning = tuning;
        for (int i = 1; i <= size; i++) {
            peers.put("c" + i, "127.0.0.1:" + FreePorts.reserve());
        }
    }

    ConsensusOptions options(String id) {
        return new ConsensusOptions(id, peers, directory.resolve(id), identity);
    }

    RatisConsensusLog start(String id) {
        RecordingListener listener = new RecordingListener();
        listeners.put(id, listener);
        RatisConsensusLog log = RatisConsensusLog.open(options(id), FORMED, listener, tuning);
        running.put(id, log);
        return log;
    }

    /** Starts one with an empty directory that is to stand in for a lost one. */
    RatisConsensusLog startReplacement(String id) {
        return startReplacement(id, "test");
    }

    /** The same, in a group of that name. */
    RatisConsensusLog startReplacement(String id, String name) {
        RecordingListener listener = new RecordingListener();
        Admission replacing = candidate -> candidate.enter(name, Admission.DirectoryState.REPLACING);
        RatisConsensusLog log = RatisConsensusLog.open(options(id), replacing, listener, tuning);
        register(id, listener, log);
        return log;
    }

    /** Starts one that the group does not know, or not at this address; it keeps its directory, if it has one. */
    RatisConsensusLog startAt(String id, String address) {
        peers.put(id, address);
        RecordingListener listener = new RecordingListener();
        Admission joining =
                candidate -> candidate.join("test", Voter.added(id, address).name());
        RatisConsensusLog log = RatisConsensusLog.open(options(id), joining, listener, tuning);
        register(id, listener, log);
        return log;
    }

    /** One that runs and is none of these. */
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
        // At the same time: the first would otherwise wait for the others.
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
            log.propose(note(i)).toCompletableFuture().get(20, TimeUnit.SECONDS);
        }
    }

    static DecisionRecorded note(int number) {
        return new DecisionRecorded("s1", "NOTE", "note " + number, number);
    }

    @Override
    public void close() {
        running.values().forEach(RatisConsensusLog::close);
    }
}
