package io.slotkeeper.core.group;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.raftlog.GroupChanged;
import io.slotkeeper.core.raftlog.ManagementModeChanged;
import io.slotkeeper.core.raftlog.RecordType;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Builds the {@link GroupChanged} records for the current state. */
record GroupRecords(ClusterModel context) {
    GroupChanged change(Shard group, String code, String text) {
        return record(group.id(), Optional.of(group), new TreeMap<>(), code, text);
    }

    /** Builds the record that makes an observed group active, and saves its nodes' settings for a release. */
    GroupChanged adoption(Shard group, String text) {
        SortedMap<NodeId, NodeConfig> original = new TreeMap<>();
        context.view(group)
                .nodes()
                .forEach(node -> node.reportedState()
                        .ifPresent(
                                state -> original.put(node.id(), state.config().withoutSyncGuard())));
        return record(group.id(), Optional.of(group.withState(ShardState.ACTIVE)), original, "ADOPTED", text);
    }

    GroupChanged removal(Shard group, String text) {
        return record(group.id(), Optional.empty(), new TreeMap<>(), "RELEASED", text);
    }

    private GroupChanged record(
            String name, Optional<Shard> after, SortedMap<NodeId, NodeConfig> original, String code, String text) {
        return new GroupChanged(
                name,
                context.state().map().shard(name),
                after,
                original,
                new ManagementModeChanged.Reason(code, text),
                context.now().epochMillis());
    }

    /** Returns the epoch of a group that enters the map. It exceeds that of an earlier group with the same name. */
    long firstEpoch(String name) {
        return 1 + context.state().electedEpochs().getOrDefault(name, 0L);
    }

    /** Returns whether the last change of the group that the history has, apart from observed roles, is a release. */
    boolean wasReleased(Shard group) {
        return context.state().history().stream()
                .filter(entry -> entry.shard().equals(group.id())
                        && entry.event().equals(RecordType.GROUP_CHANGED.name())
                        && !entry.code().equals("OBSERVED"))
                .reduce((earlier, later) -> later)
                .filter(entry -> entry.code().equals("RELEASED"))
                .isPresent();
    }

    /** Describes the roles, as the end of a sentence. */
    static String describe(Shard group) {
        String replicas = group.replicas().stream().map(Node::label).sorted().collect(Collectors.joining(", "));
        return "primary " + group.primary().label()
                + (group.replicas().isEmpty()
                        ? " and no replica."
                        : (group.replicas().size() == 1 ? " and replica " : " and replicas ") + replicas + ".");
    }
}
