package io.slotkeeper.core.repair;

import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Fences the primaries of this site once an agent shows that the other site has been promoted. They would otherwise accept writes until their own
 * agents reach the other site's coordinators. An instance belongs to one leadership.
 */
public final class SupersededSite {
    private static final long TIMEOUT_MILLIS = 1000;

    private final LoopContext context;
    private final Set<String> beingFenced = new HashSet<>();

    public SupersededSite(LoopContext context) {
        this.context = context;
    }

    public void reconcile(Shard shard) {
        if (!context.state().sites().twoGroups() || !context.isSuperseded(shard)) {
            return;
        }
        List<ObservedNode> primaries = context.view(shard)
                .nodes()
                .filter(node -> node.isUpAs(NodeRole.PRIMARY))
                .toList();
        primaries.stream()
                .filter(node -> !context.obeysLaterGeneration(node.node())
                        && !node.reportedState().orElseThrow().fenced())
                .filter(node -> primaries.stream().anyMatch(other -> hasReplaced(other, node)))
                .forEach(node -> fence(shard, node));
    }

    private boolean hasReplaced(ObservedNode successor, ObservedNode node) {
        return context.obeysLaterGeneration(successor.node())
                && !context.state()
                        .sites()
                        .isSameSite(successor.node().zone(), node.node().zone());
    }

    private void fence(Shard shard, ObservedNode node) {
        String agent = node.node().agent();
        if (beingFenced.add(agent)) {
            context.send(
                    node.node(),
                    shard.id(),
                    context.state().nextElectionEpoch(shard),
                    new AgentCommand.Fence(),
                    Long.MAX_VALUE,
                    TIMEOUT_MILLIS,
                    _ -> beingFenced.remove(agent));
        }
    }
}
