package io.slotkeeper.core.adopt;

import io.slotkeeper.core.declare.CommonNodeConfig;
import io.slotkeeper.core.declare.Declarations;
import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.Responder;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.slot.KeySlot;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Checks the requests to observe, adopt and release a cluster, and proposes the change of mode that each one starts.
 * {@link Adoption} has the table of transitions, and completes them.
 */
final class ManagementRequests {
    private static final long TIMEOUT_MILLIS = 3000;

    /** How often an adoption is checked before it is refused because the slot map changes during each check. */
    private static final int ADOPTION_CHECKS = 3;

    private static final long MAX_WAIT_MILLIS = 2000;

    private final LoopContext context;
    private final Declarations declarations;
    private final Adoption adoption;
    private final Deque<Waiter> waiters = new ArrayDeque<>();

    ManagementRequests(LoopContext context, Declarations declarations, Adoption adoption) {
        this.context = context;
        this.declarations = declarations;
        this.adoption = adoption;
    }

    void onRequest(Responder responder, ManagementRequest request) {
        boolean dryRun = request.dryRun();
        switch (request.action()) {
            case OBSERVE -> awaitRegistrations(responder, () -> observe(responder, dryRun));
            case ADOPT -> awaitRegistrations(responder, () -> adopt(responder, dryRun, ADOPTION_CHECKS));
            case RELEASE -> release(responder, dryRun);
        }
    }

    /** Operators often run a command right after starting the agents, so a request that needs all nodes waits briefly for their registrations. */
    private void awaitRegistrations(Responder responder, Runnable step) {
        waiters.add(new Waiter(context.now().nanos(), () -> responder.attempt(step)));
        tick();
    }

    private void observe(Responder responder, boolean dryRun) {
        if (adoption.mode() == ManagementMode.OBSERVING) {
            responder.answer(new ManagementResult.Accepted("Slotkeeper is already observing the cluster."));
        } else if (adoption.mode() != ManagementMode.IN_CHARGE || !adoption.isEmpty()) {
            throw new RefusedException(
                    RefusalCode.ALREADY_IN_CHARGE,
                    "Slotkeeper is " + adoption.mode().displayName()
                            + "; release the cluster first with `slotkeeper release`");
        } else {
            Optional<List<Shard>> topology = TopologyReader.read(context.state().map(), adoption.observedNodes());
            if (topology.filter(this::isCompleteEnough).isEmpty()) {
                refuseToObserve(responder);
            } else {
                change(
                        responder,
                        dryRun,
                        ManagementMode.OBSERVING,
                        topology.get(),
                        "OBSERVE_REQUESTED",
                        ManagementTexts.shards(topology.get()));
            }
        }
    }

    /**
     * Returns whether the topology can be published. Slots without an owner may belong to a node whose agent is silent,
     * and a slot map without them would mislead clients.
     */
    private boolean isCompleteEnough(List<Shard> shards) {
        int slots = shards.stream().mapToInt(shard -> shard.slots().size()).sum();
        return slots == KeySlot.SLOTS
                || (!shards.isEmpty()
                        && AdoptionCheck.unavailableNodes(adoption.observedNodes())
                                .isEmpty());
    }

    private void refuseToObserve(Responder responder) {
        List<String> unavailableNodes = AdoptionCheck.unavailableNodes(adoption.observedNodes());
        if (unavailableNodes.isEmpty() && unregistered().findAny().isEmpty()) {
            throw new RefusedException(
                    RefusalCode.ADOPTION_REFUSED,
                    "no agent has reported a node that owns slots, or the nodes disagree about the owners; start an agent for"
                            + " every node, and run `redis-cli --cluster check`");
        } else {
            refuseAdoption(responder, unavailableNodes, "");
        }
    }

    private void adopt(Responder responder, boolean dryRun, int checksLeft) {
        if (adoption.mode() != ManagementMode.OBSERVING
                && !(adoption.mode() == ManagementMode.IN_CHARGE && adoption.isEmpty())) {
            throw new RefusedException(
                    RefusalCode.ALREADY_IN_CHARGE,
                    "Slotkeeper is " + adoption.mode().displayName() + "; there is nothing to adopt");
        }
        List<ObservedNode> observedNodes = AdoptionCheck.members(adoption.observedNodes());
        List<String> problems = AdoptionCheck.problems(observedNodes);
        Optional<ObservedNode> nodeWithUnknownPeers = AdoptionCheck.findNodeWithUnknownPeers(observedNodes);
        if (nodeWithUnknownPeers.isPresent()) {
            List<NodeId> members = observedNodes.stream().map(ObservedNode::id).toList();
            Node node = nodeWithUnknownPeers.get().node();
            Optional<Shard> shard = context.state().map().shardOf(node.id());
            context.send(
                    node,
                    shard.map(Shard::id).orElse(""),
                    shard.map(context.state()::nextElectionEpoch).orElse(0L),
                    new AgentCommand.CheckMembers(members),
                    Long.MAX_VALUE,
                    TIMEOUT_MILLIS,
                    outcome -> refuseAdoption(responder, problems, outcome.done() ? "" : " " + outcome.text()));
            return;
        }
        Optional<List<Shard>> topology = TopologyReader.read(context.state().map(), observedNodes);
        if (!problems.isEmpty() || topology.isEmpty()) {
            refuseAdoption(responder, problems, "");
            return;
        }
        List<Shard> shards = topology.get();
        long version = context.state().map().version();
        declarations.findCommonConfig(
                observedNodes.stream().map(ObservedNode::node).toList(), agreement -> {
                    if (context.state().map().version() == version) {
                        String text = ManagementTexts.shards(shards)
                                + ManagementTexts.standbys(context, shards)
                                + ManagementTexts.adoption(observedNodes)
                                + agreement.map(CommonNodeConfig::text).orElse("");
                        change(responder, dryRun, ManagementMode.TAKING_OVER, shards, "ADOPT_REQUESTED", text);
                    } else if (checksLeft > 1) {
                        responder.attempt(() -> adopt(responder, dryRun, checksLeft - 1));
                    } else {
                        refuseAdoption(responder, List.of("The cluster changed during the check; try again."), "");
                    }
                });
    }

    private void refuseAdoption(Responder responder, List<String> problems, String details) {
        // The usual advice to start an agent would not help where one runs, but has not registered its node.
        Stream<String> unregistered =
                unregistered().map(ManagementRequests::problemText).sorted();
        String reason = Stream.concat(unregistered, problems.stream()).collect(Collectors.joining(" "));
        responder.refuse(RefusalCode.ADOPTION_REFUSED, "nothing was changed. " + reason + details);
    }

    private void release(Responder responder, boolean dryRun) {
        if (adoption.mode() == ManagementMode.OBSERVING || adoption.mode() == ManagementMode.HANDING_BACK) {
            responder.answer(new ManagementResult.Accepted(
                    "Slotkeeper is already " + adoption.mode().displayName() + "."));
        } else if (adoption.isEmpty()) {
            throw new RefusedException(
                    RefusalCode.CLUSTER_NOT_FORMED, "the cluster has no shards, so there is nothing to release");
        } else if (!context.state().elections().isEmpty()
                || context.state().operations().hasLive()) {
            throw new RefusedException(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "a failover, switchover or operation is in progress; wait for it to end, or abort the operation"
                            + " (see `slotkeeper operations`)");
        } else {
            List<ShardView> shards =
                    context.state().map().shards().stream().map(context::view).toList();
            List<String> problems = ReleaseCheck.problems(shards);
            if (!problems.isEmpty()) {
                throw new RefusedException(RefusalCode.ADOPTION_REFUSED, String.join(". ", problems));
            }
            String text = ManagementTexts.release(
                    context.state().members().stream().map(context::observed).toList(), context.management());
            change(responder, dryRun, ManagementMode.HANDING_BACK, List.of(), "RELEASE_REQUESTED", text);
        }
    }

    private void change(
            Responder responder, boolean dryRun, ManagementMode to, List<Shard> shards, String code, String text) {
        if (dryRun) {
            responder.answer(new ManagementResult.Accepted(ManagementTexts.dryRun(to) + text));
        } else {
            responder.commit(
                    adoption.record(to, adoption.changed(shards), code, text),
                    () -> responder.answer(new ManagementResult.Accepted(text)));
        }
    }

    private record Waiter(long sinceNanos, Runnable callback) {}

    /** Continues the requests that wait for agents to register. */
    void tick() {
        while (!waiters.isEmpty() && isDue(waiters.peek())) {
            waiters.remove().callback().run();
        }
    }

    private boolean isDue(Waiter waiter) {
        return context.now().millisSince(waiter.sinceNanos()) >= MAX_WAIT_MILLIS
                || unregistered().noneMatch(report -> report.problem() == NodeProblem.NONE);
    }

    private static String problemText(AgentReport report) {
        String server = "The server " + report.identity().host() + ":"
                + report.identity().port() + " of agent " + report.identity().name();
        return report.problem() == NodeProblem.NONE
                ? server + " has not responded yet; start it, or correct the agent's --redis option."
                : server + " cannot be used: " + report.problem().text() + ".";
    }

    private Stream<AgentReport> unregistered() {
        Set<String> registered =
                context.state().nodes().values().stream().map(Node::agent).collect(Collectors.toSet());
        return context.detector().sessions().stream()
                .map(AgentSession::report)
                .filter(report -> context.detector().isAlive(report.identity().name(), context.now()))
                .filter(report -> !registered.contains(report.identity().name()));
    }
}
