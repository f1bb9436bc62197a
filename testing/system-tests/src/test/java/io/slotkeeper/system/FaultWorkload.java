package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.testkit.Ack;
import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.WriteLoadOptions;
import io.slotkeeper.testkit.check.LossCheck;
import io.slotkeeper.testkit.check.OwnerChanges;
import io.slotkeeper.testkit.net.HostLoad;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import redis.clients.jedis.HostAndPort;

/**
 * Writes to a cluster or to groups during faults, and finally verifies the acknowledged writes. Each client writes
 * its own keys. Not thread-safe. There are three kinds of client:
 *
 * <ul>
 *   <li>external clients that follow redirections;
 *   <li>one external client per shard that writes only to the shard's replicas;
 *   <li>clients on the hosts of primaries that write only to those primaries.
 * </ul>
 */
final class FaultWorkload implements AutoCloseable {
    private static final Duration TIMEOUT = Duration.ofMillis(250);
    private static final Duration PACE = Duration.ofMillis(2);
    private static final Duration PACE_OF_MANY = Duration.ofMillis(20);
    private static final Duration LONG_TIMEOUT = Duration.ofSeconds(30);

    private final SystemCluster cluster;
    private final long historyStart;
    private final Map<String, String> primaries = new HashMap<>();
    private final Map<String, WriteLoad> replicaWriters = new HashMap<>();
    private final Map<String, Long> checkedFrom = new HashMap<>();
    private final Map<String, HostLoad> localWriter = new HashMap<>();
    private final List<WriteLoad> queues = new ArrayList<>();
    private final List<History> stopped = new ArrayList<>();
    private final List<LossCheck.Deposed> deposed = new ArrayList<>();
    private final List<WriteLoad> loads;

    private FaultWorkload(SystemCluster cluster) {
        this.cluster = cluster;
        this.historyStart = cluster.historyEnd();
        rememberPrimaries();
        this.loads = cluster.mode().loadsOnAllShards(PACE).stream()
                .map(options -> WriteLoad.start(options.withTimeout(TIMEOUT)))
                .toList();
    }

    /** Starts external writers for all shards, and waits until their writes succeed. */
    static FaultWorkload start(SystemCluster cluster) {
        FaultWorkload watch = new FaultWorkload(cluster);
        watch.awaitMore(200);
        return watch;
    }

    /** Waits until the external clients have made this many more writes, in equal shares. */
    void awaitMore(int writes) {
        // The loads run at the same time, and are awaited one after the other.
        loads.forEach(load -> load.awaitMore(Math.max(1, writes / loads.size()), SystemCluster.SOON));
    }

    /** Records the current primaries as the primaries before the fault. */
    void rememberPrimaries() {
        cluster.shards().forEach(shard -> primaries.put(shard, cluster.primary(shard)));
    }

    /** Returns the agent of the shard's primary before the fault. */
    String primary(String shard) {
        return primaries.get(shard);
    }

    /** Adds external clients with a long timeout that write to the shard. */
    void addClients(String shard, int clients) {
        WriteLoad queue = WriteLoad.start(cluster.mode()
                .loadOn(shard, cluster.mode().seeds(shard))
                .withWriters(clients)
                .withTimeout(LONG_TIMEOUT)
                .withPacing(PACE_OF_MANY));
        queues.add(queue);
        queue.awaitMore(clients * 2L, SystemCluster.SOON);
    }

    /** Adds a client that keeps writing to the shard's replicas, to detect when one of them accepts writes. */
    FaultWorkload writeToReplica(String shard) {
        replicaWriters.put(shard, WriteLoad.start(only(cluster.replicas(shard), shard)));
        return this;
    }

    /** Adds a client on the host of the shard's primary that writes to this primary. Waits until its writes succeed. */
    FaultWorkload localWriter(String shard) {
        String primary = primary(shard);
        WriteLoadOptions options = only(List.of(primary), shard);
        localWriter.put(shard, HostLoad.start(cluster.host(primary), options));
        return this;
    }

    private WriteLoadOptions only(List<String> agents, String shard) {
        List<HostAndPort> nodes =
                agents.stream().map(agent -> cluster.server(agent).address()).toList();
        return cluster.mode()
                .loadOn(shard, nodes)
                .withWriters(1)
                .withoutRedirection()
                .withTimeout(TIMEOUT)
                .withPacing(PACE);
    }

    /**
     * Waits until one of the shard's original replicas accepts a write sent after the fault, and returns the time since the
     * fault.
     */
    Duration awaitReplicaWritable(String shard, long fault) {
        Ack first = replicaWriters.get(shard).awaitAckSentAfter(fault, slot -> true, SystemCluster.SOON);
        return Duration.ofNanos(first.times().acked() - fault);
    }

    /**
     * Stops the client on the primary's host. Returns the time from the fault to its last acknowledged write, which is
     * negative if the write came first.
     */
    Duration stopLocalWriter(String shard, long fault) {
        History history = localWriter.remove(shard).stop();
        stopped.add(history);
        long last = history.acks().get(history.acks().size() - 1).times().acked();
        return Duration.ofNanos(last - fault);
    }

    /** Allows the original primary to lose the writes between the fault and its replacement. */
    void allowLoss(String shard, long fault) {
        HostAndPort former = cluster.server(primary(shard)).address();
        long end = firstAckOfSuccessor(shard, former, fault).orElse(fault);
        deposed.add(new LossCheck.Deposed(former, fault, end));
    }

    /**
     * Allows split-brain for a limited time, for faults that leave no agent to fence the primary. Until then the
     * original primary may accept writes beside its successor and lose them. All checks apply afterwards.
     */
    void allowSplitBrain(String shard, long fault, Duration until) {
        long end = fault + until.toNanos() + 1;
        deposed.add(new LossCheck.Deposed(cluster.server(primary(shard)).address(), fault, end));
        checkedFrom.put(shard, end);
    }

    private Optional<Long> firstAckOfSuccessor(String shard, HostAndPort former, long fault) {
        Predicate<Ack> inShard = cluster.mode().writesOf(shard);
        return History.of(Stream.concat(loads.stream(), Stream.ofNullable(replicaWriters.get(shard)))
                        .map(WriteLoad::history)
                        .toList())
                .acks()
                .stream()
                .filter(ack -> inShard.test(ack)
                        && !ack.node().equals(former)
                        && ack.times().sent() - fault > 0)
                .map(ack -> ack.times().acked())
                .findFirst();
    }

    /** Keeps writing for the given time, and fails if the external clients stall. */
    void writeFor(Duration time) {
        for (long end = System.nanoTime() + time.toNanos(); System.nanoTime() - end < 0; ) {
            awaitMore(20);
        }
    }

    /** Returns the shard's elections since the start. */
    List<JsonNode> elections(String shard) {
        return events(shard, "PRIMARY_ELECTED");
    }

    /** Returns the shard's completed promotions. A coordinator that stalls may abort an election, and repeat it. */
    List<JsonNode> promotions(String shard) {
        return events(shard, "PRIMARY_ACTIVATED");
    }

    private List<JsonNode> events(String shard, String event) {
        return cluster.history(historyStart).stream()
                .filter(entry -> entry.path("event").asText().equals(event)
                        && entry.path("shard").asText().equals(shard))
                .toList();
    }

    /** Heals the cluster, stops all clients, and verifies all acknowledged writes. */
    HistoryChecker.Report verify() {
        cluster.heal();
        awaitMore(100);
        History history = stop();
        HistoryChecker.Report report = cluster.mode().check(history);
        System.out.println("Verified: " + report + ", errors " + history.errors());
        ClusterChecks.assertExplained(history, report, deposed);
        for (String shard : cluster.shards()) {
            assertOnePrimaryAtATime(shard, history);
            assertReplicasAreEqual(shard);
        }
        return report;
    }

    private History stop() {
        loads.forEach(each -> stopped.add(each.stop()));
        replicaWriters.values().forEach(each -> stopped.add(each.stop()));
        replicaWriters.clear();
        queues.forEach(each -> stopped.add(each.stop()));
        queues.clear();
        localWriter.values().forEach(each -> stopped.add(each.stop()));
        localWriter.clear();
        return History.of(stopped);
    }

    private void assertOnePrimaryAtATime(String shard, History history) {
        Predicate<Ack> inShard = cluster.mode().writesOf(shard);
        OwnerChanges changes = OwnerChanges.of(history.acks().stream()
                .filter(ack -> inShard.test(ack) && isChecked(shard, ack))
                .toList());
        assertThat(changes.count())
                .as(
                        "changes of the writable node of %s; evidence: %s; elections: %s",
                        shard, changes.witnesses(), elections(shard))
                .isLessThanOrEqualTo(elections(shard).size());
    }

    private boolean isChecked(String shard, Ack ack) {
        Long from = checkedFrom.get(shard);
        return from == null || ack.times().sent() - from > 0;
    }

    private void assertReplicasAreEqual(String shard) {
        String primary = cluster.primary(shard);
        for (String replica : cluster.replicas(shard)) {
            Await.asserted(SystemCluster.SOON, () -> cluster.mode().assertSameData(primary, replica));
        }
    }

    @Override
    public void close() {
        loads.forEach(WriteLoad::close);
        replicaWriters.values().forEach(WriteLoad::close);
        queues.forEach(WriteLoad::close);
        localWriter.values().forEach(HostLoad::close);
    }
}
