package io.slotkeeper.core.overview;

import io.slotkeeper.core.diagnosis.BootGuardCheck;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.group.GroupNodes;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardNames;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.GroupReport;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.raftlog.ManagementMode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Summarizes groups for the {@link ClusterOverview}. The first matching row gives the phase:
 *
 * <pre>
 * gathering     the map has no group yet
 * handing-back  a group is being released
 * observing     no group is managed
 * degraded      a group has a problem
 * forming       a group is being formed
 * active        otherwise; a group that is only observed is no problem
 * </pre>
 */
record GroupSummary(ClusterModel context) {

    String phase(boolean healthy) {
        if (context.state().map().shards().isEmpty()) {
            return "gathering";
        }
        if (groups().anyMatch(group -> group.state() == ShardState.RELEASING)) {
            return ManagementMode.HANDING_BACK.label();
        }
        if (groups().noneMatch(context::isManaging)) {
            return ManagementMode.OBSERVING.label();
        }
        if (!healthy) {
            return "degraded";
        }
        return groups().anyMatch(group -> group.state() == ShardState.FORMING) ? "forming" : "active";
    }

    private Stream<Shard> groups() {
        return context.state().map().shards().stream();
    }

    /** Returns the sentence for groups without problems; empty if none is formed. */
    Stream<String> allServing() {
        List<Shard> formed =
                groups().filter(group -> group.state() != ShardState.FORMING).toList();
        return switch (formed.size()) {
            case 0 -> Stream.empty();
            case 1 -> Stream.of("Group " + formed.get(0).id() + " is serving clients.");
            default -> Stream.of("All " + formed.size() + " groups are serving clients.");
        };
    }

    /** Returns sentences about the groups that are not fully protected, and about the agents that are in no group. */
    Stream<String> notices(List<NodeStatus> nodes) {
        return Stream.of(
                        groups().filter(context::isSuperseded)
                                .map(group -> "The agents of " + group.id() + " follow other coordinators."),
                        groups().flatMap(group -> notice(group).stream()),
                        GroupNodes.byName(context).values().stream()
                                .filter(reported -> context.state()
                                        .map()
                                        .shard(reported.name())
                                        .isEmpty())
                                .map(reported ->
                                        "Group " + reported.name() + " is not formed yet: " + reason(reported) + "."),
                        nodes.stream()
                                .filter(node -> node.node().isEmpty() && node.problem() != NodeProblem.CLUSTER_ENABLED)
                                .map(node -> node.agent() + ": " + node.note() + "."),
                        nodes.stream().flatMap(node -> removalNotice(node).stream()))
                .flatMap(Function.identity());
    }

    /** A removed node is no problem, but an operator who has started it again would wonder why it does not join. */
    private Optional<String> removalNotice(NodeStatus status) {
        return status.node()
                .filter(node -> status.agentAlive() && context.state().isRemoved(node.id()))
                .map(node -> node.label() + " was removed from its group; stop it, or add it again with `slotkeeper"
                        + " add-replica --nodes " + node.agent() + "`.");
    }

    private Optional<String> notice(Shard group) {
        String name = ShardNames.capitalized(group);
        return switch (group.state()) {
            case FORMING -> Optional.of(name + " is forming, and serves once its replicas are in sync.");
            case RELEASING -> Optional.of(name + " is being released.");
            case OBSERVED ->
                Optional.of(name + " is not managed, so Slotkeeper does not fail it over. To take it over, run"
                        + " `slotkeeper adopt --group " + group.id()
                        + new GroupWarnings(context)
                                .sentinels(group).stream()
                                        .findFirst()
                                        .map(address -> " --sentinel " + address)
                                        .orElse("")
                        + "`.");
            case ACTIVE ->
                Optional.of(name + " has no replica, so it becomes unavailable if "
                                + group.primary().label() + " fails. Start an empty server and an agent with --group "
                                + group.id() + ".")
                        .filter(text -> group.replicas().isEmpty()
                                && context.options().desiredSize().replicas() > 0);
            case FAILING_OVER, SWITCHING_OVER, LOST -> Optional.empty();
        };
    }

    /** Returns why a group that agents report is not in the map. */
    private String reason(GroupNodes nodes) {
        String down = nodes.all().stream()
                .filter(node -> !node.isUpWithState())
                .map(ObservedNode::name)
                .collect(Collectors.joining(", "));
        if (!down.isEmpty()) {
            return "it waits for " + down + " to answer";
        }
        if (!nodes.isKnown()) {
            return "its agents are listening for Sentinels, which takes " + GroupReport.HELLO_WINDOW_MILLIS / 1000
                    + " s";
        }
        int wanted = 1 + context.options().desiredSize().replicas();
        if (nodes.isUnused() && !context.options().adopt() && nodes.all().size() < wanted) {
            return nodes.all().size() + " of " + wanted + " servers have an agent; start the others with --group "
                    + nodes.name() + ", or lower the coordinators' --replicas";
        }
        Optional<String> unguarded = BootGuardCheck.ofNewNodes(nodes.all());
        if (nodes.isUnused() && !context.options().adopt() && unguarded.isPresent()) {
            return unguarded.get();
        }
        if (new GroupWarnings(context).hasRivalPrimaries(nodes)) {
            return "it has " + nodes.primaries().size() + " primaries";
        }
        return nodes.primaries().isEmpty() ? nodes.whyNoPrimary() : "it is about to be added";
    }
}
