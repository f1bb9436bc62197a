package io.slotkeeper.core.raftlog;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.operation.Operations;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.core.slot.SlotSet;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.SortedSet;

/** A mutable copy of a {@link ClusterState}, from which {@link ClusterState#edit} builds the next state. */
final class StateDraft {
    String clusterId;
    Optional<ClusterSettings> settings;
    SlotMap map;
    SortedMap<NodeId, Node> nodes;
    SortedMap<String, Election> elections;
    SortedMap<String, Long> electedEpochs;
    List<HistoryEntry> history;
    long nextSequence;
    int featureLevel;
    SortedMap<String, DataSet> dataSets;
    ReplicaRoles replicaRoles;
    WriteRules writeRules;
    SortedSet<NodeId> sentinelTargets;
    Membership membership;
    Operations operations;
    SortedMap<String, SlotSet> unclaimedSlots;
    ManagementState management;
    Declared declared;
    Maintenance maintenance;

    StateDraft(ClusterState state) {
        clusterId = state.clusterId();
        settings = state.settings();
        map = state.map();
        nodes = state.nodes();
        elections = state.elections();
        electedEpochs = state.electedEpochs();
        history = state.history();
        nextSequence = state.nextSequence();
        featureLevel = state.featureLevel();
        dataSets = state.dataSets();
        replicaRoles = state.replicaRoles();
        writeRules = state.writeRules();
        sentinelTargets = state.sentinelTargets();
        membership = state.membership();
        operations = state.operations();
        unclaimedSlots = state.unclaimedSlots();
        management = state.management();
        declared = state.declared();
        maintenance = state.maintenance();
    }

    ClusterState build() {
        return new ClusterState(
                clusterId,
                settings,
                map,
                nodes,
                elections,
                electedEpochs,
                history,
                nextSequence,
                featureLevel,
                dataSets,
                replicaRoles,
                writeRules,
                sentinelTargets,
                membership,
                operations,
                unclaimedSlots,
                management,
                declared,
                maintenance);
    }
}
