package io.slotkeeper.core.adopt;

import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.core.analysis.NodeSight;
import io.slotkeeper.core.context.CommandOutcome;
import io.slotkeeper.core.context.Effect;
import io.slotkeeper.core.context.LoopContext;
import io.slotkeeper.core.declare.Agreement;
import io.slotkeeper.core.declare.Declarations;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.Order;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.record.Charge;
import io.slotkeeper.core.record.CustodyChanged;
import io.slotkeeper.core.record.EraBegun;
import io.slotkeeper.core.record.SlotMapRecord;
import io.slotkeeper.core.request.CustodyRequest;
import io.slotkeeper.core.request.CustodyResult;
import io.slotkeeper.core.request.RefusalCode;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Observes, adopts and releases a cluster. The next step depends only on the management mode in the log and on the node
 * reports, so a new leader resumes where the previous one stopped.
 *
 * <pre>
 * mode          request  condition or action                                       next mode
 * IN_CHARGE     observe  no shard exists yet: read the nodes' topology             OBSERVING
 *               adopt    no shard exists yet: check the nodes, read the topology   TAKING_OVER
 *               release  no election or operation, see {@link ReleaseCheck}        HANDING_BACK
 *               (none)   the agents obey another coordinator group, and no         OBSERVING
 *                        operation is unfinished; the nodes are not touched
 * OBSERVING     adopt    check the nodes, read the topology                        TAKING_OVER
 *               (none)   the map follows the nodes, see {@link ClusterReading}     OBSERVING
 * TAKING_OVER   (none)   a new coordinator generation has begun, and every         IN_CHARGE
 *                        running node is configured
 *               release  as from IN_CHARGE                                         HANDING_BACK
 *               (none)   not done within {@link #TAKE_OVER_WITHIN_MILLIS}          HANDING_BACK
 * HANDING_BACK  (none)   every agent has released its node, see {@link HandBack}   OBSERVING
 *               (none)   a primary has died or restarted since the request         TAKING_OVER
 * </pre>
 */
public final class Adoption {
    static final long TAKE_OVER_WITHIN_MILLIS = 30_000;
    /**
     * How long the topology must be stable before the slot map follows. A native failover shows up in several
     * successive heartbeats.
     */
    static final long SETTLED_MILLIS = 300;

    /**
     * How long to wait for a new coordinator generation. A coordinator of an earlier release cannot read that record,
     * and the group then continues without it.
     */
    private static final long ERA_BEGINS_WITHIN_MILLIS = 3000;

    private static final long TIMEOUT_MILLIS = 3000;

    private final LoopContext context;
    private final Declarations declarations;
    private final Arrivals arrivals;
    private final HandBack handBack;
    private List<Shard> lastReading = List.of();
    private long readSinceNanos;
    private long chargeSinceNanos;
    private boolean eraBegun;

    public Adoption(LoopContext context, Declarations declarations) {
        this.context = context;
        this.declarations = declarations;
        this.arrivals = new Arrivals(context);
        this.handBack = new HandBack(context);
        this.chargeSinceNanos = context.now().nanos();
    }

    public void requested(long requestId, CustodyRequest request) {
        boolean dryRun = request.dryRun();
        switch (request.wish()) {
            case OBSERVE -> arrivals.await(() -> observe(requestId, dryRun));
            case ADOPT -> arrivals.await(() -> adopt(requestId, dryRun));
            case RELEASE -> release(requestId, dryRun);
        }
    }

    private Charge charge() {
        return context.custody().charge();
    }

    private boolean isEmpty() {
        return context.state().map().shards().isEmpty();
    }

    private void observe(long requestId, boolean dryRun) {
        if (charge() == Charge.OBSERVING) {
            answer(requestId, "Slotkeeper is already observing the cluster.");
        } else if (charge() != Charge.IN_CHARGE || !isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.ALREADY_IN_CHARGE,
                    "Slotkeeper is " + charge().words() + "; release the cluster first with `slotkeeper release`");
        } else {
            Optional<List<Shard>> reading = ClusterReading.read(context.state().map(), sights());
            if (reading.filter(this::isCompleteEnough).isEmpty()) {
                refuseToObserve(requestId);
            } else {
                change(
                        requestId,
                        dryRun,
                        Charge.OBSERVING,
                        reading.get(),
                        "OBSERVE_REQUESTED",
                        CustodyTexts.shards(reading.get()));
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
                || (!shards.isEmpty() && AdoptionCheck.absences(sights()).isEmpty());
    }

    private void refuseToObserve(long requestId) {
        List<String> absences = AdoptionCheck.absences(sights());
        if (absences.isEmpty() && arrivals.objections().isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.ADOPTION_REFUSED,
                    "no agent has reported a node that owns slots, or the nodes disagree about the owners; start an agent for" + " every node, and run `redis-cli --cluster check`");
        } else {
            refuseAdoption(requestId, absences, "");
        }
    }

    private void adopt(long requestId, boolean dryRun) {
        if (charge() != Charge.OBSERVING && !(charge() == Charge.IN_CHARGE && isEmpty())) {
            context.refuse(
                    requestId,
                    RefusalCode.ALREADY_IN_CHARGE,
                    "Slotkeeper is " + charge().words() + "; there is nothing to adopt");
            return;
        }
        List<NodeSight> sights = AdoptionCheck.members(sights());
        List<String> objections = AdoptionCheck.objections(sights);
        Optional<NodeSight> knowsMore = AdoptionCheck.knowsMore(sights);
        if (knowsMore.isPresent()) {
            List<NodeId> members = sights.stream().map(NodeSight::id).toList();
            order(
                    knowsMore.get().node(),
                    new Order.Survey(members),
                    outcome -> refuseAdoption(requestId, objections, outcome.done() ? "" : " " + outcome.text()));
            return;
        }
        Optional<List<Shard>> reading = ClusterReading.read(context.state().map(), sights);
        if (!objections.isEmpty() || reading.isEmpty()) {
            refuseAdoption(requestId, objections, "");
            return;
        }
        List<Shard> shards = reading.get();
        long version = context.state().map().version();
        declarations.agree(sights.stream().map(NodeSight::node).toList(), agreement -> {
            if (context.state().map().version() == version) {
                String text = CustodyTexts.shards(shards)
                        + CustodyTexts.takeOver(sights)
                        + agreement.map(Agreement::text).orElse("");
                change(requestId, dryRun, Charge.TAKING_OVER, shards, "ADOPT_REQUESTED", text);
            } else {
                refuseAdoption(requestId, List.of("The cluster changed during the check; try again."), "");
            }
        });
    }

    private void refuseAdoption(long requestId, List<String> objections, String more) {
        String why = Stream.concat(arrivals.objections().stream(), objections.stream())
                .collect(Collectors.joining(" "));
        context.refuse(requestId, RefusalCode.ADOPTION_REFUSED, "nothing was changed. " + why + more);
    }

    private void release(long requestId, boolean dryRun) {
        if (charge() == Charge.OBSERVING || charge() == Charge.HANDING_BACK) {
            answer(requestId, "Slotkeeper is already " + charge().words() + ".");
        } else if (isEmpty()) {
            context.refuse(
                    requestId, RefusalCode.CLUSTER_NOT_FORMED, "the cluster has no shards, so there is nothing to release");
        } else if (!context.state().elections().isEmpty()
                || context.state().operations().hasLive()) {
            context.refuse(
                    requestId,
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "a failover, switchover or operation is in progress; wait for it to end, or abort the operation" + " (see `slotkeeper operations`)");
        } else {
            releaseUnlessObjected(requestId, dryRun);
        }
    }

    private void releaseUnlessObjected(long requestId, boolean dryRun) {
        List<String> objections = ReleaseCheck.objections(
                context.state().map().shards().stream().map(context::view).toList());
        if (objections.isEmpty()) {
            List<NodeSight> sights = nodesOfMap().stream().map(context::sight).toList();
            String text = CustodyTexts.release(sights, context.custody());
            change(requestId, dryRun, Charge.HANDING_BACK, List.of(), "RELEASE_REQUESTED", text);
        } else {
            context.refuse(requestId, RefusalCode.ADOPTION_REFUSED, String.join(". ", objections));
        }
    }

    private void change(long requestId, boolean dryRun, Charge to, List<Shard> shards, String code, String text) {
        if (dryRun) {
            answer(requestId, "Would do this: " + text);
            return;
        }
        context.proposeFor(requestId, record(to, changed(shards), code, text), outcome -> outcome.rejection()
                .ifPresentOrElse(
                        why -> context.refuse(requestId, RefusalCode.OPERATION_IN_PROGRESS, why.text()),
                        () -> answer(requestId, text)));
    }

    /** Returns the shards, or an empty list if they equal those in the slot map. */
    private List<Shard> changed(List<Shard> shards) {
        return shards.equals(List.copyOf(context.state().map().shards())) ? List.of() : shards;
    }

    private CustodyChanged record(Charge to, List<Shard> shards, String code, String text) {
        SortedMap<NodeId, NodeConfig> former = new TreeMap<>();
        if (to == Charge.TAKING_OVER && charge() == Charge.HANDING_BACK) {
            former.putAll(context.custody().former());
        } else if (to == Charge.TAKING_OVER) {
            sights().forEach(s ->
                    s.view().ifPresent(view -> former.put(s.id(), view.config().toBeRestored())));
        }
        return new CustodyChanged(
                context.state().map().version(),
                charge(),
                to,
                shards,
                former,
                new CustodyChanged.Note(code, text),
                context.now().epochMillis());
    }

    public void tick() {
        arrivals.tick();
        switch (charge()) {
            case OBSERVING -> follow();
            case TAKING_OVER -> takeOver();
            case HANDING_BACK -> handBack();
            case IN_CHARGE -> {
                if (context.isOutranked()) {
                    yieldToOthers();
                }
            }
        }
    }

    /**
     * Switches to observing, because another coordinator group took over while this one was away. Clients that still
     * query this group then get the real topology.
     */
    private void yieldToOthers() {
        if (!isEmpty() && !context.state().operations().hasLive()) {
            context.propose(record(
                    Charge.OBSERVING,
                    List.of(),
                    "SUPERSEDED",
                    "Another coordinator group has taken over the nodes, and the agents obey that group. This group now only" + " observes. Stop it, or take the nodes back with `slotkeeper adopt`."));
        }
    }

    /**
     * Begins a new coordinator generation, and returns whether the adoption may continue. The agents may have obeyed
     * other coordinators with higher terms and epochs than this group has.
     */
    private boolean outranksAll() {
        if (!eraBegun) {
            context.beginEra();
        }
        return eraBegun || context.now().millisSince(chargeSinceNanos) > ERA_BEGINS_WITHIN_MILLIS;
    }

    /** Updates the slot map from the nodes, once their reports have been stable for a while. */
    private void follow() {
        List<Shard> reading = ClusterReading.read(context.state().map(), sights())
                .map(this::changed)
                .orElse(List.of());
        if (!reading.equals(lastReading)) {
            lastReading = reading;
            readSinceNanos = context.now().nanos();
        }
        if (!reading.isEmpty() && context.now().millisSince(readSinceNanos) >= SETTLED_MILLIS) {
            context.propose(record(
                    Charge.OBSERVING,
                    reading,
                    "OBSERVED",
                    "The topology has changed outside Slotkeeper: " + CustodyTexts.shards(reading)));
        }
    }

    private void takeOver() {
        if (!outranksAll()) {
            return;
        }
        List<NodeSight> left = nodesOfMap().stream()
                .map(context::sight)
                // Skip nodes that are down: their replicas already leave failovers to Slotkeeper, and they are
                // configured when they return.
                .filter(s -> !s.isIn(ProcessState.GONE))
                .filter(s -> s.view().filter(v -> s.isUp() && v.configured()).isEmpty())
                .toList();
        if (left.isEmpty()) {
            context.propose(record(
                    Charge.IN_CHARGE,
                    List.of(),
                    "ADOPTED",
                    "Slotkeeper now manages the cluster. The built-in automatic failover is disabled on all nodes, and their previous settings" + " are saved for `slotkeeper release`."));
        } else if (context.now().millisSince(chargeSinceNanos) > TAKE_OVER_WITHIN_MILLIS) {
            context.propose(record(
                    Charge.HANDING_BACK,
                    List.of(),
                    "ADOPTION_FAILED",
                    "The adoption failed, because these nodes could not be configured within " + TAKE_OVER_WITHIN_MILLIS / 1000 + " s: " + left.stream().map(NodeSight::name).collect(Collectors.joining(", ")) + ". Slotkeeper is restoring the previous settings."));
        }
    }

    private void handBack() {
        Optional<String> risk = handBack.risk();
        if (risk.isPresent()) {
            context.propose(
                    record(
                            Charge.TAKING_OVER,
                            List.of(),
                            "RELEASE_ABORTED",
                            "The release is aborted: " + risk.get()
                                    + ". Slotkeeper manages the cluster again; repeat `slotkeeper release` once it is healthy."));
        } else if (handBack.advance()) {
            context.propose(record(
                    Charge.OBSERVING,
                    List.of(),
                    "RELEASED",
                    "The cluster is released. The nodes have their previous settings and handle failovers themselves again. Slotkeeper only observes."));
        }
    }

    private void order(Node node, Order command, Consumer<CommandOutcome> then) {
        Optional<Shard> shard = context.state().map().shardOf(node.id());
        context.send(
                node,
                shard.map(Shard::id).orElse(""),
                shard.map(context.state()::nextElectionEpoch).orElse(0L),
                command,
                Long.MAX_VALUE,
                TIMEOUT_MILLIS,
                then);
    }

    public void applied(SlotMapRecord record) {
        if (record instanceof CustodyChanged changed) {
            if (changed.from() == Charge.TAKING_OVER && changed.to() == Charge.IN_CHARGE) {
                declarations.takeOver(nodesOfMap());
            }
            chargeSinceNanos = context.now().nanos();
            lastReading = List.of();
            handBack.restart(changed.from() == Charge.IN_CHARGE);
            eraBegun = false;
        } else if (record instanceof EraBegun) {
            eraBegun = true;
        }
    }

    private List<NodeSight> sights() {
        return context.state().nodes().values().stream().map(context::sight).toList();
    }

    private List<Node> nodesOfMap() {
        return context.state().map().shards().stream().flatMap(Shard::nodes).toList();
    }

    private void answer(long requestId, String text) {
        context.emit(new Effect.Answer(requestId, new CustodyResult.Told(text)));
    }
}
