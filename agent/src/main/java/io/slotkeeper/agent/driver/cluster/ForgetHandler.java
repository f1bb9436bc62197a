package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.ClusterNodeLine;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes the node forget all nodes that are not members of the cluster. A node that owns slots is never forgotten. */
final class ForgetHandler implements CommandHandler<AgentCommand.Forget> {
    private final NodeWatch node;

    ForgetHandler(NodeWatch node) {
        this.node = node;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Forget command, Validity validity) {
        return node.refresh().compose(read -> {
            List<ClusterNodeLine> nonMembers = nonMembers(Set.copyOf(command.members()));
            List<ClusterNodeLine> owners =
                    nonMembers.stream().filter(line -> !line.slots().isEmpty()).toList();
            List<ClusterNodeLine> forgettable =
                    nonMembers.stream().filter(line -> line.slots().isEmpty()).toList();
            Future<Outcome> forgotten = forgettable.isEmpty()
                    ? Future.succeededFuture(Outcome.DONE)
                    : node.runAndRefresh(forgettable.stream()
                                    .map(line -> RedisRequest.of(
                                            "CLUSTER", "FORGET", line.id().hex()))
                                    .toList())
                            .map(Outcome::ofReplies);
            return forgotten.map(outcome -> outcome.result() == Result.DONE && !owners.isEmpty()
                    ? Outcome.failed("nodes that do not belong to the cluster own slots: " + names(owners)
                            + "; move the slots back to members, and these nodes will be forgotten")
                    : outcome.markFresh());
        });
    }

    /** Lists the non-members that the node knows, without forgetting any. */
    Future<Outcome> survey(AgentCommand.CheckMembers command, Validity validity) {
        return node.refresh().map(read -> {
            Set<NodeId> members = Set.copyOf(command.members());
            List<ClusterNodeLine> nonMembers = nonMembers(members);
            Map<String, Long> known = Map.of(
                    AgentCommand.CheckMembers.KNOWN,
                    node.clusterNodes().map(ClusterNodesReply::lines).orElse(List.of()).stream()
                            .filter(line -> !line.myself() && members.contains(line.id()))
                            .count());
            return nonMembers.isEmpty()
                    ? Outcome.DONE.withStats(known).markFresh()
                    : Outcome.failed("Nodes without an agent: "
                                    + nonMembers.stream()
                                            .map(line ->
                                                    line.id().abbreviated() + " at " + line.host() + ":" + line.port())
                                            .collect(Collectors.joining(", "))
                                    + "; start an agent next to each node.")
                            .withStats(known)
                            .markFresh();
        });
    }

    private List<ClusterNodeLine> nonMembers(Set<NodeId> members) {
        return node.clusterNodes().map(ClusterNodesReply::lines).orElse(List.of()).stream()
                .filter(line -> !line.myself() && !line.inHandshake() && !members.contains(line.id()))
                .toList();
    }

    private static String names(List<ClusterNodeLine> lines) {
        return lines.stream()
                .map(line -> line.id().abbreviated() + " (" + line.slots().abbreviated() + ")")
                .collect(Collectors.joining(", "));
    }
}
