package io.slotkeeper.core.repair;

import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.diagnosis.ObservedNode;
import io.slotkeeper.core.diagnosis.ShardConditions;
import io.slotkeeper.core.diagnosis.ShardView;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.Effect;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.observation.ForgetBlacklist;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandOutcome;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.raftlog.ManagementMode;
import io.slotkeeper.core.raftlog.ProposalSubject;
import io.slotkeeper.core.replication.DataSets;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;

/**
 * Brings nodes to the state that the slot map describes, by the rules of {@link RepairRule}, and records each repair in
 * the history. It works from heartbeats alone, so forming a cluster is the same work as repairing one. The
 * {@link RepairDispatcher} decides when a rule is due.
 *
 * <pre>
 * situation                                  allowed repairs
 * the shard has an open election             none
 * its nodes have just failed over natively   only fences, see {@link NativeFailovers}
 * the cluster is being adopted               only settings
 * </pre>
 */
public final class Reconciler {
    private final LoopContext context;
    private final Leases leases;
    private final RepairDispatcher dispatcher;
    private final RestartedPrimaries restarted;
    private final NativeFailovers nativeFailovers = new NativeFailovers();

    /** By agent, when its node last completed a {@code MEET} repair. */
    private final Map<String, Long> introducedNanos = new HashMap<>();

    public Reconciler(LoopContext context, Leases leases, RepairDispatcher dispatcher) {
        this.context = context;
        this.leases = leases;
        this.dispatcher = dispatcher;
        this.restarted = new RestartedPrimaries(context);
    }

    public void reconcile(Shard shard) {
        restarted.check(context.view(shard));
        boolean adopting = context.management().mode() == ManagementMode.TAKING_OVER;
        if (!context.isManaging(shard) && !adopting) {
            return;
        }
        if (context.state().election(shard.id()).isPresent()
                || context.isProposing(ProposalSubject.shard(shard.id()))) {
            nativeFailovers.onElection(shard);
            return;
        }
        ShardView view = context.view(shard);
        if (!shard.isStandalone()) {
            context.claims().update(view);
        }
        boolean settling = nativeFailovers.checkSettling(view, context.now());
        Predicate<RepairRule> withheld =
                rule -> (adopting && rule != RepairRule.CONFIGURE) || (settling && rule != RepairRule.FENCE);
        view.nodes().forEach(node -> {
            if (!node.isUp()) {
                dispatcher.onNodeDown(node.node());
            } else if (node.reportedState().isPresent()) {
                RepairCase repairCase =
                        new RepairCase(context, view, node, node.reportedState().orElseThrow());
                dispatcher.next(repairCase, withheld).ifPresent(rule -> repair(repairCase, rule));
            }
        });
    }

    private void repair(RepairCase node, RepairRule rule) {
        RepairIntent intent = rule.intent(node);
        if (!hasAuthority(intent) || !ensureLossReported(node.shard(), rule)) {
            return;
        }
        Shard shard = intent.shard();
        boolean setup = node.isBeingSetUp();
        dispatcher.send(rule, intent, (outcome, attempts) -> {
            if (intent.command() instanceof AgentCommand.BumpEpoch bump) {
                context.configEpochs().onBumpCompleted(shard, node.observed(), bump.above(), outcome.done());
            }
            if (!setup) {
                recordInHistory(shard, node.observed(), rule, attempts, outcome);
            }
            if (outcome.done()) {
                context.state().map().shard(shard.id()).ifPresent(this::reconcile);
            }
        });
    }

    /**
     * Returns whether this leader may send the command. A change of slot ownership needs a recently confirmed
     * leadership, because an agent cannot always reject a deposed leader: it may be partitioned together with that
     * leader, or have lost the terms that it saw in a restart.
     */
    private boolean hasAuthority(RepairIntent intent) {
        return !intent.decidesOwner() || (leases.maySendCommand(intent.node()) && leases.isLeadershipFresh());
    }

    /**
     * Reports a restart before full syncs are allowed, and returns whether the repair may proceed. Afterwards, a new
     * leader could no longer tell that the primary has restarted.
     */
    private boolean ensureLossReported(ShardView view, RepairRule rule) {
        return rule != RepairRule.ALLOW_SYNC
                || (restarted.report(view.shard(), view.primary()) && new DataSets(context).ensureRecognized(view));
    }

    /**
     * Returns whether a successful repair goes into the history. {@code MEET} is recorded at most once a minute per
     * node, because a blacklisted node is forgotten again after each introduction.
     */
    private boolean checkWorthRecording(RepairRule rule, Node node) {
        if (rule != RepairRule.MEET) {
            return true;
        }
        Long last = introducedNanos.put(node.agent(), context.now().nanos());
        return last == null || context.now().millisSince(last) >= ForgetBlacklist.MILLIS;
    }

    private void recordInHistory(
            Shard shard, ObservedNode observed, RepairRule rule, int attempts, CommandOutcome outcome) {
        if (rule.isRoutine() || (outcome.done() && !rule.isRecordedOnSuccess())) {
            return;
        }
        if (outcome.done() && attempts == 1 && checkWorthRecording(rule, observed.node())) {
            context.recordEvent(
                    Effect.ReportEvent.Level.INFO, shard.id(), rule.code(), rule.successText(observed.name()));
        } else if (attempts == NodeDispatcher.EAGER_ATTEMPTS) {
            context.recordEvent(
                    Effect.ReportEvent.Level.WARNING,
                    shard.id(),
                    "REPAIR_REPEATED",
                    "Repair " + rule + " has not helped after " + attempts + " attempts: " + observed.name() + " "
                            + rule.problem() + (outcome.text().isEmpty() ? "" : ". Last error: " + outcome.text())
                            + ".");
        }
    }

    /**
     * Detects replicas that have just become primaries without a Slotkeeper election, for example by {@code CLUSTER
     * FAILOVER}.
     *
     * <p>Two nodes appear to claim the slots until the old primary has learned of the change and its agent has reported
     * that. A repair in that time would act against the rightful primary. This is soft state of one leader.
     */
    private static final class NativeFailovers {
        /**
         * The time that the nodes get to settle. The new primary notifies all nodes at once, but a busy node reads that
         * late.
         */
        private static final long SETTLE_MILLIS = 2000;

        /** The run IDs of the nodes that were up as replicas at the last check of their shard. */
        private final Map<NodeId, String> replicas = new HashMap<>();

        private final Map<NodeId, Long> promotedNanos = new HashMap<>();

        /** Updates the state of a shard, and returns whether its nodes are still settling which one is the primary. */
        boolean checkSettling(ShardView view, Moment now) {
            boolean settling = false;
            for (ObservedNode node : view.replicas()) {
                if (node.isUpAs(NodeRole.REPLICA)) {
                    replicas.put(node.id(), node.runId());
                    promotedNanos.remove(node.id());
                } else if (node.runId().equals(replicas.remove(node.id())) && hasTakenOver(view, node)) {
                    promotedNanos.put(node.id(), now.nanos());
                }
                Long since = promotedNanos.get(node.id());
                settling |= since != null && now.millisSince(since) < SETTLE_MILLIS;
            }
            return settling;
        }

        /**
         * Returns whether a former replica has taken over. Its keys count too, because the agent may report the new role
         * before the slots. A replica that was reset has no keys, and in a cluster no slots.
         */
        private static boolean hasTakenOver(ShardView view, ObservedNode node) {
            return (!view.shard().isStandalone() && ShardConditions.claims(view, node))
                    || (node.isUpAs(NodeRole.PRIMARY)
                            && node.reportedState().orElseThrow().keys() > 0);
        }

        /** Clears the state of a shard that has an election. A node that becomes primary now was promoted by Slotkeeper. */
        void onElection(Shard shard) {
            shard.nodes().forEach(node -> {
                replicas.remove(node.id());
                promotedNanos.remove(node.id());
            });
        }
    }
}
