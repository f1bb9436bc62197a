package io.slotkeeper.simulation.comparison;

import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.simulation.redis.FakeNode;
import io.slotkeeper.simulation.redis.Release;
import io.slotkeeper.simulation.redis.SimulatedNodes;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.stream.IntStream;

/** The simulated nodes of a comparison. After each step, enough virtual time passes for all its effects. */
final class SimulatorNodes implements Nodes {
    /**
     * Short enough that a whole schedule fits into the one-minute ban of {@code CLUSTER FORGET}, as it does on real
     * servers.
     */
    private static final long SETTLE_MILLIS = 3000;

    private final Layout layout;
    private final SimulatedNodes nodes;

    SimulatorNodes(Layout layout, Release release) {
        this.layout = layout;
        this.nodes = layout.isStandalone()
                ? SimulatedNodes.standalone(
                        layout.nodes(),
                        layout.mode() == Layout.Mode.STANDALONE_WITH_REPLICAOF,
                        layout.appendOnly(),
                        release)
                : SimulatedNodes.cluster(layout.nodes(), slots(layout), layout.appendOnly(), release);
        nodes.run(SETTLE_MILLIS);
    }

    private static List<SlotSet> slots(Layout layout) {
        return IntStream.range(0, layout.shards())
                .mapToObj(shard -> SlotSet.of(new SlotRange(layout.firstSlot(shard), layout.firstSlot(shard + 1) - 1)))
                .toList();
    }

    /** Sets the order in which messages arrive. */
    void setMessageOrder(Race race) {
        IntStream.range(0, layout.nodes())
                .forEach(node -> nodes.race(node, race.receivesPrimaryFirst(node), race.connectsLate(node)));
    }

    @Override
    public boolean perform(Step step, int number) {
        boolean otherUnavailable =
                step.action() == NodeAction.MEET && condition(nodes.node(step.other())) != NodeAction.Condition.RUNNING;
        if (step.action().condition() != condition(nodes.node(step.node())) || otherUnavailable) {
            return false;
        }
        boolean done = done(step, number);
        nodes.run(SETTLE_MILLIS);
        return done;
    }

    private static NodeAction.Condition condition(FakeNode node) {
        if (!node.isUp()) {
            return NodeAction.Condition.DOWN;
        }
        return node.isHung() ? NodeAction.Condition.STOPPED : NodeAction.Condition.RUNNING;
    }

    private boolean done(Step step, int number) {
        int node = step.node();
        switch (step.action()) {
            case WRITE -> {
                return nodes.write(node, number);
            }
            case SAVE -> {
                return nodes.save(node);
            }
            case REPLICATE -> {
                return nodes.replicate(node, step.other());
            }
            case TAKE_OVER -> {
                return nodes.takeOver(node);
            }
            case FORGET -> {
                return nodes.forget(node, step.other());
            }
            case MEET -> nodes.meet(node, step.other());
            case STOP -> nodes.stop(node, true);
            case CONTINUE -> nodes.stop(node, false);
            case BACK_UP -> nodes.backUp(node);
            case KILL -> nodes.kill(node);
            case START -> nodes.start(node, false);
            case START_OLD -> {
                nodes.restore(node);
                nodes.start(node, false);
            }
            case START_EMPTY -> nodes.start(node, true);
            case HOLD_COPIES -> nodes.configureFullSyncs(node, true, false);
            case STALL_COPIES -> nodes.configureFullSyncs(node, false, true);
            case ALLOW_COPIES -> {
                nodes.configureFullSyncs(node, false, false);
                nodes.node(node).fenced = false;
            }
            case BREAK_LINK -> nodes.setAuthFails(node, true);
            case MEND_LINK -> nodes.setAuthFails(node, false);
        }
        return true;
    }

    @Override
    public List<Optional<ServerState>> readStates() {
        return IntStream.range(0, layout.nodes()).mapToObj(this::readState).toList();
    }

    private Optional<ServerState> readState(int number) {
        FakeNode node = nodes.node(number);
        if (condition(node) != NodeAction.Condition.RUNNING) {
            return Optional.empty();
        }
        long epoch = nodes.epochOf(number);
        Map<Integer, String> known = new HashMap<>();
        node.known().stream().map(nodes::numberOf).forEach(other -> known.put(other, known(nodes.node(other))));
        return Optional.of(new ServerState(
                node.listedPrimary().map(nodes::numberOf).map(OptionalInt::of).orElse(OptionalInt.empty()),
                node.role() == NodeRole.PRIMARY
                        ? new ServerState.Replicas(
                                nodes.countOnlineReplicas(number), nodes.countSyncingReplicas(number))
                        : new ServerState.Replicas(0, 0),
                new ServerState.Link(node.link.up, node.isSynced(), node.link.inFullSync),
                new ServerState.History(node.runId(), node.replicationId(), node.formerReplicationId(), node.offset()),
                nodes.keys(number),
                epoch,
                layout.isStandalone() ? Map.of() : known,
                IntStream.range(0, layout.isStandalone() ? 0 : layout.shards())
                        .map(shard -> nodes.ownerOf(layout.firstSlot(shard), number))
                        .boxed()
                        .toList()));
    }

    private static String known(FakeNode node) {
        return switch (condition(node)) {
            case DOWN -> "?";
            case STOPPED -> "";
            case RUNNING -> node.listedRole() == NodeRole.REPLICA ? "r" : "";
        };
    }

    @Override
    public void close() {
        // Simulated nodes hold no resources.
    }
}
