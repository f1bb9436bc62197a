package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.candidate.FailoverSettings;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.options.Policies;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.Persistence;
import io.slotkeeper.core.raftlog.GroupChanged;
import io.slotkeeper.core.raftlog.LayoutRecord.ClusterInitialized;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardFormed;
import io.slotkeeper.core.raftlog.LayoutRecord.ShardsPlanned;
import io.slotkeeper.core.raftlog.ManagementModeChanged;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRegistered;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.FakeCluster;
import io.slotkeeper.simulation.cluster.FakeGroups;
import io.slotkeeper.simulation.cluster.FakeRaft;
import io.slotkeeper.simulation.cluster.Flaw;
import io.slotkeeper.simulation.redis.ClusterCommandEffects;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Release;
import io.slotkeeper.simulation.redis.Write;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.UnaryOperator;

/** Builds a cluster or groups that are already formed, because the formation would take longer than most runs. */
final class ReadyCluster {
    private static final long AT_MILLIS = 1_750_000_000_000L;
    private static final int WARM_UP_ROUNDS = 3;
    private static final int HEARTBEAT_MICROS = 100_000;
    private static final int REDIS_PORT = 6379;
    private static final int KEYS = 100;
    private static final int BUS_PORT = 16379;

    /**
     * Returns options that let several sources send to one target at a time, which exposes more races than the
     * defaults.
     */
    private static MigrationOptions concurrentMigrations() {
        return new MigrationOptions(1024, 3, 4, 16, 20);
    }

    private final Setup setup;
    private final Optional<GroupSetup> groups;
    private final Random random;
    private final FakeCluster cluster;
    private final List<Shard> shards = new ArrayList<>();

    private ReadyCluster(
            Setup setup,
            Optional<GroupSetup> groups,
            UnaryOperator<ControlOptions> change,
            Random random,
            Set<Flaw> flaws,
            boolean traced) {
        this.setup = setup;
        this.groups = groups;
        this.random = random;
        ControlOptions sized = ControlOptions.of(new ClusterSettings(setup.shards(), setup.replicas()));
        ControlOptions options = new ControlOptions(
                sized.desiredSize(),
                sized.clusterExpected(),
                sized.detection(),
                FailoverSettings.defaults().withPromotePartitioned(setup.promotePartitioned()),
                sized.leaseMillis(),
                Policies.DEFAULTS.with(setup.strict() ? WriteSafety.STRICT : WriteSafety.LEASE),
                false,
                WARM_UP_ROUNDS,
                concurrentMigrations());
        cluster = FakeCluster.withRaft(change.apply(options), setup.coordinators(), random, flaws, traced);
        cluster.redis().reportPersistence(setup.saves() ? Persistence.RDB : Persistence.NONE);
    }

    static FakeCluster of(Setup setup, Optional<GroupSetup> groups, Random random, Set<Flaw> flaws, boolean traced) {
        return of(setup, groups, UnaryOperator.identity(), random, flaws, traced);
    }

    /** Builds a cluster whose coordinators have other options than those of the setup. */
    static FakeCluster of(
            Setup setup,
            Optional<GroupSetup> groups,
            UnaryOperator<ControlOptions> change,
            Random random,
            Set<Flaw> flaws,
            boolean traced) {
        return new ReadyCluster(setup, groups, change, random, flaws, traced).build();
    }

    /** Returns the ID of the shard or group with this index, from 0. */
    static String shardId(int index, boolean standalone) {
        return (standalone ? "g" : "s") + (index + 1);
    }

    private FakeCluster build() {
        for (int i = 0; i < setup.shards(); i++) {
            shards.add(shard(shardId(i, groups.isPresent()), i));
        }
        if (groups.filter(GroupSetup::bystander).isPresent()) {
            shards.add(shard(GroupSetup.BYSTANDER, setup.shards()));
        }
        List<FakeNode> nodes = List.copyOf(cluster.redis().nodes());
        for (FakeNode node : nodes) {
            if (groups.isEmpty()) {
                nodes.forEach(other -> node.known.add(other.id()));
                node.currentEpoch = setup.shards();
            }
            ClusterCommandEffects.configure(node);
            node.syncHeld = false;
            node.receivesPrimaryFirst = setup.release() == Release.REDIS_7_2 && random.nextBoolean();
            node.link.connectsLate = node.port % 2 == 0;
        }
        cluster.redis().release(setup.release());
        FakeRaft raft = (FakeRaft) cluster.consensus();
        raft.stepDownMicros(setup.stepDownMicros());
        raft.begin(records());
        cluster.dataInvariants().begin();
        cluster.redis().lag(setup.impairments().lagMicros());
        cluster.redis().gossipSoon();
        return cluster;
    }

    private Shard shard(String id, int index) {
        SlotSet slots = groups.isPresent() ? SlotSet.all() : slots(index);
        List<Node> nodes = new ArrayList<>();
        FakeNode primary = null;
        Write data = new Write(null);
        for (int i = 0; i <= setup.replicas(); i++) {
            nodes.add(place(id, "z" + ((index + i) % setup.zones() + 1)));
            FakeNode node = cluster.redis().node(nodes.get(i).id());
            if (primary == null) {
                primary = node;
                node.own(slots);
                node.configEpoch = groups.isPresent() ? 0 : index + 1L;
            } else {
                node.follow(primary.id);
                node.primarySlots = slots;
                node.replicationId = primary.replicationId;
                node.link.up = true;
                node.link.primaryRunId = primary.runId;
                node.link.canPartialResync = true;
            }
            node.link.synced = true;
            node.backlogFrom = 0;
            node.keys = KEYS;
            node.data = data;
            node.history = ReplicationHistory.NONE.advancedTo(String.format(Locale.ROOT, "%012x", index + 1), 0, 0);
            node.disk.backUp(node);
        }
        groups.ifPresent(groupSetup -> groupSetup.configure(
                nodes.stream().map(Node::id).map(cluster.redis()::node).toList(), random));
        return new Shard(id, 1, slots, ShardState.FORMING, nodes.get(0), nodes.subList(1, nodes.size()));
    }

    private SlotSet slots(int index) {
        int from = KeySlot.SLOTS * index / setup.shards();
        int to = KeySlot.SLOTS * (index + 1) / setup.shards() - 1;
        return SlotSet.of(new SlotRange(from, to));
    }

    /** Starts a node with its agent. */
    private Node place(String shard, String zone) {
        long firstReportMicros = 1L + random.nextInt(HEARTBEAT_MICROS);
        FakeAgent agent = groups.isPresent()
                ? FakeGroups.addAgent(cluster, shard, zone, firstReportMicros)
                : addClusterAgent(cluster, zone, firstReportMicros);
        AgentIdentity self = agent.identity();
        return new Node(agent.node().id, self.host(), self.port(), self.busPort(), zone, self.name());
    }

    /** Starts an empty cluster node with its agent. */
    static FakeAgent addClusterAgent(FakeCluster cluster, String zone, long firstReportMicros) {
        FakeNode node = cluster.addNode();
        int number = cluster.redis().nodes().size();
        AgentIdentity identity = new AgentIdentity("a" + number, "i1", zone, "10.0.0." + number, REDIS_PORT, BUS_PORT);
        return cluster.addAgent(node, identity, firstReportMicros);
    }

    private List<SlotMapRecord> records() {
        List<SlotMapRecord> records = new ArrayList<>();
        records.add(
                new ClusterInitialized("cluster-1", new ClusterSettings(setup.shards(), setup.replicas()), AT_MILLIS));
        shards.forEach(shard -> shard.nodes().forEach(node -> records.add(new NodeRegistered(node, AT_MILLIS))));
        if (groups.isPresent()) {
            shards.forEach(group -> records.add(planned(group)));
        } else {
            records.add(new ShardsPlanned(shards, AT_MILLIS));
        }
        shards.forEach(shard -> records.add(new ShardFormed(shard.id(), 1000, AT_MILLIS)));
        return records;
    }

    private static GroupChanged planned(Shard group) {
        ManagementModeChanged.Reason reason = new ManagementModeChanged.Reason("FORMATION_PLANNED", "");
        return new GroupChanged(group.id(), Optional.empty(), Optional.of(group), new TreeMap<>(), reason, AT_MILLIS);
    }
}
