package io.slotkeeper.core.group;

import io.slotkeeper.core.adopt.ClusterRelease;
import io.slotkeeper.core.declare.Declarations;
import io.slotkeeper.core.diagnosis.BootGuardCheck;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.Responder;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.raftlog.GroupChanged;
import io.slotkeeper.core.raftlog.ManagementModeChanged;
import io.slotkeeper.core.raftlog.RecordType;
import io.slotkeeper.core.request.ManagementRequest;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Forms, observes, adopts and releases groups of servers without cluster mode. The next step depends only on the slot map and
 * the heartbeats, so a new leader continues where the previous one stopped.
 *
 * <pre>
 * state       condition or request                                                 next state
 * (none)      enough nodes, all unused; see {@link GroupNodes#isUnused}            FORMING
 * (none)      the nodes are in use, and one of them is clearly the primary         OBSERVED
 * FORMING     the replicas have synced                                             ACTIVE
 * OBSERVED    the nodes or their roles have changed                                OBSERVED
 * OBSERVED    adopt; see {@link GroupChecks#ofAdoption}                            ACTIVE
 * OBSERVED    an agent has missed its release; its node is released now            OBSERVED
 * ACTIVE      release                                                              RELEASING
 * ACTIVE      its agents obey other coordinators; the nodes are not touched        OBSERVED
 * RELEASING   every agent has released its node                                    OBSERVED
 * RELEASING   a node has failed or restarted; see {@link GroupChecks#ofRelease}    ACTIVE
 * any         release, while all its agents are lost                               (none)
 * </pre>
 */
public final class Groups {
    private final LoopContext context;
    private final Declarations declarations;
    private final Map<String, ClusterRelease> releases = new HashMap<>();

    public Groups(LoopContext context, Declarations declarations) {
        this.context = context;

        this.declarations = declarations;
    }

    /** Returns whether a request is about groups, and not about a cluster. */
    public boolean handles(ManagementRequest request) {
        Collection<Node> nodes = context.state().nodes().values();
        return request.group().isPresent()
                || context.state().map().isStandalone()
                || (context.state().map().shards().isEmpty()
                        && nodes.stream()
                                .filter(node -> context.observed(node).isUp())
                                .map(Node::isStandalone)
                                .distinct()
                                .toList()
                                .equals(List.of(true)));
    }

    public void onRequest(Responder responder, ManagementRequest request) {
        new GroupRequests(context, this, declarations, responder).onRequest(request);
    }

    public void tick() {
        SlotMap map = context.state().map();
        if (!map.shards().isEmpty() && !map.isStandalone()) {
            return;
        }
        SortedMap<String, GroupNodes> reported = GroupNodes.byName(context);
        reported.values().stream()
                .filter(nodes -> map.shard(nodes.name()).isEmpty())
                .forEach(this::add);
        releases.keySet()
                .removeIf(name -> map.shard(name)
                        .filter(group -> group.state() == ShardState.RELEASING || group.state() == ShardState.OBSERVED)
                        .isEmpty());
        for (Shard group : map.shards()) {
            if (group.state() == ShardState.OBSERVED) {
                Optional.ofNullable(reported.get(group.id())).ifPresent(nodes -> follow(group, nodes));
                completeRelease(group);
            } else if (context.isSuperseded(group)) {
                yieldToOtherCoordinators(group);
            } else if (group.state() == ShardState.RELEASING) {
                continueRelease(group);
            }
        }
    }

    private void add(GroupNodes nodes) {
        if (!nodes.isKnown()) {
            return;
        }
        if (context.options().adopt() || !nodes.isUnused()) {
            nodes.primary(Optional.empty())
                    .ifPresent(
                            primary -> observe(nodes.asShard(firstEpoch(nodes.name()), ShardState.OBSERVED, primary)));
        } else if (nodes.all().size() > context.options().desiredSize().replicas()
                && BootGuardCheck.ofNewNodes(nodes.all()).isEmpty()) {
            plan(nodes);
        }
    }

    private void plan(GroupNodes nodes) {
        nodes.primaryOfNewGroup(context.options().failover().preferredZone())
                .map(primary -> nodes.asShard(firstEpoch(nodes.name()), ShardState.FORMING, primary))
                .ifPresent(this::form);
    }

    /** A new generation affects all groups, so once there are any, only the operator's adoption begins one. */
    private void form(Shard group) {
        if (!context.isSuperseded(group)) {
            change(group, "FORMATION_PLANNED", "Group " + group.id() + " is formed from " + describe(group));
        } else if (context.state().map().shards().isEmpty()) {
            context.beginGeneration();
        } else {
            observe(group.withState(ShardState.OBSERVED));
        }
    }

    /** Keeps the published roles of an observed group current. The primary stays until another node has clearly replaced it. */
    private void follow(Shard group, GroupNodes nodes) {
        if (group.nodes().map(context::observed).anyMatch(ObservedNode::awaitsFirstHeartbeat)) {
            return;
        }
        Node primary = nodes.primary(Optional.of(group.primary())).orElse(group.primary());
        long epoch = primary.id().equals(group.primary().id())
                ? group.epoch()
                : context.state().nextElectionEpoch(group);
        Shard current = nodes.asShard(epoch, ShardState.OBSERVED, primary);
        if (!current.equals(group)) {
            observe(current);
        }
    }

    private void observe(Shard group) {
        change(group, "OBSERVED", "Group " + group.id() + " runs without Slotkeeper, with " + describe(group));
    }

    private void yieldToOtherCoordinators(Shard group) {
        if (context.state().election(group.id()).isEmpty()) {
            change(
                    group.withState(ShardState.OBSERVED),
                    "SUPERSEDED",
                    "Other coordinators have taken over the nodes, so these only observe group " + group.id()
                            + ". Stop them, or take the group back with `slotkeeper adopt`.");
        }
    }

    /**
     * Releases the nodes whose agents were cut off when the group was released. Such an agent fences its primary, and no lease would
     * ever lift that fence. A former primary that was down has kept its boot guard, and is released once it is a replica.
     */
    private void completeRelease(Shard group) {
        ShardView view = context.view(group);
        if (view.anyNode(Groups::isStillManaged)
                && !context.isSuperseded(group)
                && wasReleased(group)
                && GroupChecks.ofRelease(view).isEmpty()) {
            releaseOf(group).advance();
        }
    }

    private static boolean isStillManaged(ObservedNode node) {
        return node.isUpWithState()
                && (node.isGuarded() || node.reports(state -> state.configured() || state.fenced()));
    }

    private ClusterRelease releaseOf(Shard group) {
        return releases.computeIfAbsent(
                group.id(),
                name -> new ClusterRelease(context, shard -> shard.id().equals(name)));
    }

    private void continueRelease(Shard group) {
        ShardView view = context.view(group);
        if (view.anyNode(ObservedNode::awaitsFirstHeartbeat)) {
            return;
        }

        Optional<String> risk = GroupChecks.ofRelease(view).stream().findFirst();
        if (risk.isPresent()) {
            change(
                    group.withState(ShardState.ACTIVE),
                    "RELEASE_ABORTED",
                    "The release is aborted: " + risk.get() + ". Slotkeeper manages group " + group.id()
                            + " again; repeat `slotkeeper release` once it is healthy.");
        } else if (releaseOf(group).advance()) {
            change(
                    group.withState(ShardState.OBSERVED),
                    "RELEASED",
                    "Group " + group.id()
                            + " is released, and its nodes have their previous settings. Slotkeeper no longer fails it over.");
        }
    }

    private void change(Shard group, String code, String text) {
        context.propose(record(group.id(), Optional.of(group), new TreeMap<>(), code, text));
    }

    /** Builds the record that replaces a group in the current slot map, or removes it. */
    GroupChanged record(
            String name, Optional<Shard> after, SortedMap<NodeId, NodeConfig> original, String code, String text) {
        return new GroupChanged(
                name,
                context.state().map().shard(name),
                after,
                original,
                new ManagementModeChanged.Reason(code, text),
                context.now().epochMillis());
    }

    /** Describes the roles, as the end of a sentence. */
    static String describe(Shard group) {
        String replicas = group.replicas().stream().map(Node::label).sorted().collect(Collectors.joining(", "));
        return "primary " + group.primary().label()
                + (group.replicas().isEmpty()
                        ? " and no replica."
                        : (group.replicas().size() == 1 ? " and replica " : " and replicas ") + replicas + ".");
    }

    /** Returns the epoch of a group that enters the map. It exceeds that of an earlier group with the same name. */
    private long firstEpoch(String name) {
        return 1 + context.state().electedEpochs().getOrDefault(name, 0L);
    }

    /** Returns whether the last change of the group that the history has, apart from observed roles, is a release. */
    private boolean wasReleased(Shard group) {
        return context.state().history().stream()
                .filter(entry -> entry.shard().equals(group.id())
                        && entry.event().equals(RecordType.GROUP_CHANGED.name())
                        && !entry.code().equals("OBSERVED"))
                .reduce((earlier, later) -> later)
                .filter(entry -> entry.code().equals("RELEASED"))
                .isPresent();
    }
}
