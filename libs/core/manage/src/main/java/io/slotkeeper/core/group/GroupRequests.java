package io.slotkeeper.core.group;

import io.slotkeeper.core.adopt.ManagementTexts;
import io.slotkeeper.core.declare.Declarations;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.loop.Responder;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.map.SlotMap;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.raftlog.GroupChanged;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Checks one request to adopt or release a group, and proposes the change. {@link Groups} has the table of transitions. */
record GroupRequests(LoopContext context, Groups groups, Declarations declarations, Responder responder) {
    void onRequest(ManagementRequest request) {
        SlotMap map = context.state().map();
        if (!map.shards().isEmpty() && !map.isStandalone()) {
            throw new RefusedException(
                    RefusalCode.WRONG_STATE, "these coordinators manage a cluster, which has no groups");
        }
        switch (request.action()) {
            case OBSERVE -> answer("Slotkeeper observes every group that it does not manage, without a request.");
            case ADOPT -> adoptIfSettingsFit(request);
            case RELEASE -> release(select(request, true), request.dryRun());
        }
    }

    /** Returns the group that the request names. Otherwise returns the only group, or the only one that qualifies. */
    private Shard select(ManagementRequest request, boolean managed) {
        SlotMap map = context.state().map();
        if (request.group().isPresent()) {
            return map.shard(request.group().get()).orElseThrow(() -> unpublished(request.group()));
        }
        List<Shard> qualifying = map.shards().stream()
                .filter(group -> map.shards().size() == 1 || group.state().isManaged() == managed)
                .toList();
        if (map.shards().isEmpty()) {
            throw unpublished(Optional.empty());
        }
        if (qualifying.size() != 1) {
            throw new RefusedException(
                    RefusalCode.WRONG_STATE,
                    "name the group with --group; the groups are "
                            + map.shards().stream()
                                    .map(group ->
                                            group.id() + " (" + group.state().label() + ")")
                                    .collect(Collectors.joining(", ")));
        }
        return qualifying.get(0);
    }

    /** Explains why a group is not in the map. */
    private RefusedException unpublished(Optional<String> name) {
        Optional<GroupNodes> reported = GroupNodes.byName(context).values().stream()
                .filter(nodes -> name.map(nodes.name()::equals).orElse(true))
                .findFirst();
        if (reported.isEmpty()) {
            return new RefusedException(
                    RefusalCode.UNKNOWN_SHARD,
                    "no agent has reported "
                            + name.map(each -> "group '" + each + "'").orElse("a group")
                            + "; start an agent with --group beside each of its servers");
        }
        GroupNodes nodes = reported.get();
        if (!nodes.isKnown()) {
            return stillListening(nodes);
        }
        return new RefusedException(
                RefusalCode.ADOPTION_REFUSED,
                nodes.isUnused() && !context.options().adopt()
                        ? "the servers of group " + nodes.name() + " are empty, so it forms by itself when "
                                + (1 + context.options().desiredSize().replicas()) + " of them have an agent"
                        : nodes.whyNoPrimary());
    }

    private static RefusedException stillListening(GroupNodes nodes) {
        return new RefusedException(
                RefusalCode.OPERATION_IN_PROGRESS,
                "an agent of group " + nodes.name()
                        + " has just started, or its server does not answer; try again in a few seconds");
    }

    /** The memory check asks the primary, so the group is selected and checked again when the answer arrives. */
    private void adoptIfSettingsFit(ManagementRequest request) {
        Shard group = select(request, false);
        checkAdoptable(group);
        declarations.findMemoryRisk(
                group,
                risk -> responder.attempt(() -> {
                    refuseAdoptionIfAny(group, risk.stream().toList());
                    Optional<Shard> current = context.state().map().shard(group.id());
                    adopt(current.orElseThrow(() -> unpublished(Optional.of(group.id()))), request.dryRun());
                }));
    }

    private GroupNodes checkAdoptable(Shard group) {
        if (group.state() != ShardState.OBSERVED) {
            throw new RefusedException(
                    RefusalCode.ALREADY_IN_CHARGE,
                    "group " + group.id() + " is " + group.state().label() + "; there is nothing to adopt");
        }
        GroupNodes nodes =
                GroupNodes.byName(context).getOrDefault(group.id(), new GroupNodes(group.id(), List.of(), Map.of()));
        refuseAdoptionIfAny(group, GroupChecks.ofAdoption(context.view(group), nodes));
        if (!nodes.isKnown()) {
            throw stillListening(nodes);
        }
        return nodes;
    }

    private static void refuseAdoptionIfAny(Shard group, List<String> problems) {
        if (!problems.isEmpty()) {
            throw new RefusedException(
                    RefusalCode.ADOPTION_REFUSED,
                    "group " + group.id() + " cannot be adopted: " + String.join("; and ", problems));
        }
    }

    private void adopt(Shard group, boolean dryRun) {
        GroupNodes nodes = checkAdoptable(group);
        String roles = Groups.describe(group)
                + ManagementTexts.standbys(context, List.of(group))
                + (context.state().declared().ofGroup(group.id()).values().isEmpty()
                        ? ""
                        : " The managed users, settings and functions apply to it too.")
                + ManagementTexts.adoption(nodes.all());
        String sentinels = String.join(", ", nodes.sentinels());
        if (dryRun) {
            answer("Slotkeeper would manage group " + group.id() + ", with " + roles
                    + (sentinels.isEmpty()
                            ? ""
                            : " The group must first be removed from the Sentinels " + sentinels + "."));
            return;
        }
        if (!sentinels.isEmpty()) {
            throw new RefusedException(
                    RefusalCode.SENTINELS_ACTIVE,
                    "the Sentinels " + sentinels + " still watch group " + group.id()
                            + ", and would undo Slotkeeper's failovers;" + " run `slotkeeper adopt --sentinel "
                            + nodes.sentinels().get(0) + "`, or stop them");
        }
        beginGenerationIfNeeded(group);
        // Save the nodes' settings for a release.
        SortedMap<NodeId, NodeConfig> original = new TreeMap<>();
        for (ObservedNode node : context.view(group).nodes().toList()) {
            node.reportedState()
                    .ifPresent(state -> original.put(node.id(), state.config().withoutSyncGuard()));
        }
        String text = "Slotkeeper now manages group " + group.id() + ", with " + roles;
        propose(groups.record(group.id(), Optional.of(group.withState(ShardState.ACTIVE)), original, "ADOPTED", text));
    }

    /** The agents may have obeyed other coordinators, with higher terms and epochs than these have. */
    private void beginGenerationIfNeeded(Shard adopted) {
        Collection<Shard> all = context.state().map().shards();
        if (context.isSuperseded(adopted) || all.stream().allMatch(group -> group.state() == ShardState.OBSERVED)) {
            if (all.stream()
                    .anyMatch(group -> group.state().isManaged()
                            && context.state().election(group.id()).isPresent())) {
                throw new RefusedException(
                        RefusalCode.OPERATION_IN_PROGRESS,
                        "another group is changing its primary; try again in a moment");
            }
            context.beginGeneration();
        }
    }

    private void release(Shard group, boolean dryRun) {
        if (context.state().operations().of(group.id()).hasLive()) {
            throw new RefusedException(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "an operation on group " + group.id() + " is running; wait for it to finish, or abort it");
        }
        ShardView view = context.view(group);
        // A leader that was stalled reads the waiting heartbeats before its probe of the primary ends.
        if (view.nodes().allMatch(ObservedNode::agentLost)
                && view.primary().reachable().isPresent()) {
            String text =
                    " removed from the map, because none of its agents sends heartbeats. Its servers are not changed, unless their agents return: then they are released.";
            answerOrPropose(
                    dryRun,
                    "Group " + group.id() + " would be" + text,
                    groups.record(
                            group.id(),
                            Optional.empty(),
                            new TreeMap<>(),
                            "RELEASED",
                            "Group " + group.id() + " is" + text));
            return;
        }
        if (!group.state().isManaged()) {
            throw new RefusedException(
                    RefusalCode.NOT_IN_CHARGE,
                    "group " + group.id() + " is " + group.state().label() + "; there is nothing to release");
        }
        if (group.state() != ShardState.ACTIVE) {
            throw new RefusedException(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "group " + group.id() + " is " + group.state().label() + "; wait until it is active");
        }
        List<String> problems = GroupChecks.ofRelease(view);
        if (!problems.isEmpty()) {
            throw new RefusedException(
                    RefusalCode.CLUSTER_NOT_HEALTHY,
                    "group " + group.id() + " cannot be released: " + String.join("; and ", problems));
        }
        answerOrPropose(
                dryRun,
                "The nodes of group " + group.id()
                        + " would get their previous settings back, and Slotkeeper would no longer fail it over."
                        + ManagementTexts.restoredSettings(view.nodes().toList(), context.management()),
                groups.record(
                        group.id(),
                        Optional.of(group.withState(ShardState.RELEASING)),
                        new TreeMap<>(),
                        "RELEASE_REQUESTED",
                        "The nodes of group " + group.id() + " are getting their previous settings back."));
    }

    private void answerOrPropose(boolean dryRun, String prediction, GroupChanged record) {
        if (dryRun) {
            answer(prediction);
        } else {
            propose(record);
        }
    }

    private void propose(GroupChanged record) {
        context.proposeFor(
                responder.requestId(),
                record,
                outcome -> outcome.rejection()
                        .ifPresentOrElse(
                                rejection -> responder.refuse(
                                        RefusalCode.OPERATION_IN_PROGRESS, rejection.text() + "; try again"),
                                () -> answer(record.reason().text())));
    }

    private void answer(String text) {
        responder.answer(new ManagementResult.Accepted(text));
    }
}
