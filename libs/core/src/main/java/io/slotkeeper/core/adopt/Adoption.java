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
 * Observes, adopts and releases a cluster. What is done next hangs on the charge in the log and on what the nodes report, so
 * the next leader goes on where this one stopped.
 *
 * <pre>
 * charge         wish     what happens                                                        next charge
 * IN_CHARGE      observe  there is no shard yet: the nodes are read as they are               OBSERVING
 *                adopt    there is no shard yet: the nodes are checked and read               TAKING_OVER
 *                release  no election or operation is under way, see {@link ReleaseCheck}     HANDING_BACK
 *                always   agents obey another group: nothing is done, and without operations    OBSERVING
 * OBSERVING      adopt    the nodes are checked and read                                      TAKING_OVER
 *                always   the map follows the nodes, see {@link ClusterReading}               OBSERVING
 * TAKING_OVER    always   an era has begun, and every node that runs is configured            IN_CHARGE
 *                release  or not every node is configured in {@link #TAKE_OVER_WITHIN_MILLIS}  HANDING_BACK
 * HANDING_BACK   always   every agent is told to let go, see {@link HandBack}; none is left   OBSERVING
 *                always   a primary has died or restarted since the request                   TAKING_OVER
 * </pre>
 */
public final class Adoption {
    static final long TAKE_OVER_WITHIN_MILLIS = 30_000;
    /** A failover of the nodes' own shows in several reports, one after the other. */
    static final long SETTLED_MILLIS = 300;

    /** A coordinator of an earlier release cannot read that an era begins: then the group goes on without one. */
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
            answer(requestId, "Slotkeeper observes already.");
        } else if (charge() != Charge.IN_CHARGE || !isEmpty()) {
            context.refuse(
                    requestId,
                    RefusalCode.ALREADY_IN_CHARGE,
                    "Slotkeeper is " + charge().words() + "; hand the cluster back first: `slotkeeper release`");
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

    /** Slots without an owner may belong to a node whose agent is silent. A map without them would mislead clients. */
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
                    "no agent has presented a node with slots, or nodes disagree about them; start an agent beside"
                            + " every node, and see redis-cli --cluster check");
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
                refuseAdoption(requestId, List.of("The cluster has just changed; try again."), "");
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
            answer(requestId, "Slotkeeper is " + charge().words() + " already.");
        } else if (isEmpty()) {
            context.refuse(
                    requestId, RefusalCode.CLUSTER_NOT_FORMED, "there are no shards; there is nothing to hand back");
        } else if (!context.state().elections().isEmpty()
                || context.state().operations().hasLive()) {
            context.refuse(
                    requestId,
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "a primary is being elected, or an operation has not ended; wait for its end, or abort it"
                            + " (slotkeeper operations)");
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

    /** Empty when the map says the same. */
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

    /** This group has come back after another one took its place: clients that still ask it are to hear what is so. */
    private void yieldToOthers() {
        if (!isEmpty() && !context.state().operations().hasLive()) {
            context.propose(record(
                    Charge.OBSERVING,
                    List.of(),
                    "SUPERSEDED",
                    "The agents obey another group of coordinators, which has taken the nodes over. This one observes from"
                            + " now on; stop it, or take the nodes back with `slotkeeper adopt`."));
        }
    }

    /** Agents may have obeyed other coordinators, whose terms and epochs were higher than those of this group. */
    private boolean outranksAll() {
        if (!eraBegun) {
            context.beginEra();
        }
        return eraBegun || context.now().millisSince(chargeSinceNanos) > ERA_BEGINS_WITHIN_MILLIS;
    }

    /** The map follows the nodes, once they have said the same for a while. */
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
                    "The nodes have changed the cluster by themselves: " + CustodyTexts.shards(reading)));
        }
    }

    private void takeOver() {
        if (!outranksAll()) {
            return;
        }
        List<NodeSight> left = nodesOfMap().stream()
                .map(context::sight)
                // Its replica leaves failovers to Slotkeeper already; what comes back is configured then.
                .filter(s -> !s.isIn(ProcessState.GONE))
                .filter(s -> s.view().filter(v -> s.isUp() && v.configured()).isEmpty())
                .toList();
        if (left.isEmpty()) {
            context.propose(record(
                    Charge.IN_CHARGE,
                    List.of(),
                    "ADOPTED",
                    "Slotkeeper is in charge: the automatic failover of all nodes is switched off, their former settings"
                            + " are in the log."));
        } else if (context.now().millisSince(chargeSinceNanos) > TAKE_OVER_WITHIN_MILLIS) {
            context.propose(record(
                    Charge.HANDING_BACK,
                    List.of(),
                    "ADOPTION_FAILED",
                    "Not every node could be configured: "
                            + left.stream().map(NodeSight::name).collect(Collectors.joining(", "))
                            + ". The former settings are restored."));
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
                    "The nodes have their former settings and their own failover back; Slotkeeper observes."));
        }
    }

    private void order(Node node, Order order, Consumer<CommandOutcome> then) {
        Optional<Shard> shard = context.state().map().shardOf(node.id());
        context.send(
                node,
                shard.map(Shard::id).orElse(""),
                shard.map(context.state()::nextElectionEpoch).orElse(0L),
                order,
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
