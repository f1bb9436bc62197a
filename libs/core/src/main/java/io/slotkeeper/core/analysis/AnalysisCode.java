package io.slotkeeper.core.analysis;

import static io.slotkeeper.core.analysis.Action.ALERT;
import static io.slotkeeper.core.analysis.Action.FENCE_AND_PROMOTE;
import static io.slotkeeper.core.analysis.Action.PROMOTE;
import static io.slotkeeper.core.analysis.Action.RECONCILE;
import static io.slotkeeper.core.analysis.Action.SWITCH_OVER;
import static io.slotkeeper.core.analysis.Action.WAIT_AND_PROMOTE;

import io.slotkeeper.core.protocol.ProcessState;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The analysis table: one row per diagnosis, most urgent first. The names are stable: they stand in the history, the
 * metrics and the interfaces.
 *
 * <pre>
 * code                     evidence                                                            action
 * SHARD_LOST               every node's agent says: process gone                               alert
 * PRIMARY_KILLED           the primary's agent says: process gone, and that it has killed it    promote
 * PRIMARY_CRASHED          the primary's agent says: process gone, or another node there        promote
 * PRIMARY_RESTARTED_EMPTY  the primary came back with less than a replica holds                fence and promote
 * PRIMARY_LOADING          it has restarted and reads its data from disk, a replica has it ready  fence and promote
 * PRIMARY_HUNG             no answer, and stopped or stuck, or longer than busy-after          fence and promote
 * PRIMARY_BUSY             no answer, but at work, or nobody can see what it does              alert
 * PRIMARY_UNREACHABLE      agent lost, it answers neither the leader nor any replica's agent   wait and promote
 * PRIMARY_PARTITIONED      agent lost, no answer to the leader, but to a replica's agent       wait and promote
 * PRIMARY_REFUSES_WRITES   it answers, but refuses writes or clients: a full disk, for example  switch over
 * AGENT_LOST               an agent is lost and neither row above holds                        alert
 * SPLIT_CLAIM              a node that is not the primary claims slots of the shard            reconcile
 * WRONG_PRIMARY            a replica follows another node, or none                             reconcile
 * OPEN_SLOT                a node has slots on their way that no operation moves               reconcile
 * FOREIGN_CHANGE           the primary owns more or fewer slots than in the slot map           reconcile
 * NODE_UNUSABLE            an agent says: the node answers, but does not let it work           alert
 * COPY_WITHHELD            primary and replica may each hold writes that the other lacks       alert
 * REPLICA_REFUSES_WRITES   a replica would refuse writes or clients, were it promoted          alert
 * REPLICA_DOWN             its agent says: process gone or silent, or another node there       alert
 * REPLICA_CUT_OFF          a replica is up and has received nothing for some seconds           alert
 * SHARD_WITHOUT_REPLICA    no replica is up                                                    alert
 * COPY_POSTPONED           a restarted primary waits for a replica that may hold more          alert
 * </pre>
 */
public enum AnalysisCode {
    SHARD_LOST(ALERT, Evidence::allGone, Sentence::shardLost),
    PRIMARY_KILLED(PROMOTE, view -> view.primary().isKilled(), Sentence::primaryKilled),
    PRIMARY_CRASHED(PROMOTE, view -> view.primary().isGone() && !view.primary().isKilled(), Sentence::primaryCrashed),
    PRIMARY_RESTARTED_EMPTY(FENCE_AND_PROMOTE, Evidence::restartedEmpty, Sentence::restartedEmpty),
    PRIMARY_LOADING(FENCE_AND_PROMOTE, Evidence::loading, Sentence::primaryLoading),
    PRIMARY_HUNG(FENCE_AND_PROMOTE, view -> view.primary().isIn(ProcessState.HUNG), Sentence::primaryHung),
    PRIMARY_BUSY(ALERT, view -> view.primary().isIn(ProcessState.BUSY, ProcessState.SILENT), Sentence::primaryBusy),
    PRIMARY_UNREACHABLE(WAIT_AND_PROMOTE, Evidence::primaryUnreachable, Sentence::primaryUnreachable),
    PRIMARY_PARTITIONED(WAIT_AND_PROMOTE, Evidence::primaryPartitioned, Sentence::primaryPartitioned),
    PRIMARY_REFUSES_WRITES(SWITCH_OVER, Evidence::refusesWrites, Sentence::refusesWrites),
    AGENT_LOST(ALERT, Evidence::agentLost, Sentence::agentLost),
    SPLIT_CLAIM(RECONCILE, Evidence::splitClaim, Sentence::splitClaim),
    WRONG_PRIMARY(RECONCILE, Evidence::wrongPrimary, Sentence::wrongPrimary),
    OPEN_SLOT(RECONCILE, view -> !view.orphans().isEmpty(), Sentence::openSlot),
    FOREIGN_CHANGE(RECONCILE, view -> !view.foreignSlots().isEmpty(), Sentence::foreignChange),
    NODE_UNUSABLE(ALERT, view -> view.anyNode(NodeSight::isUnusable), Sentence::nodeUnusable),
    COPY_WITHHELD(ALERT, Evidence::copyWithheld, Sentence::copyWithheld),
    REPLICA_REFUSES_WRITES(
            ALERT, view -> view.anyReplica(r -> r.obstacle().isPresent()), Sentence::replicaRefusesWrites),
    REPLICA_DOWN(ALERT, Evidence::replicaDown, Sentence::replicaDown),
    REPLICA_CUT_OFF(ALERT, Evidence::replicaCutOff, Sentence::replicaCutOff),
    SHARD_WITHOUT_REPLICA(ALERT, Evidence::withoutReplica, Sentence::withoutReplica),
    COPY_POSTPONED(ALERT, Evidence::copyPostponed, Sentence::copyPostponed);

    private final Action action;
    private final Predicate<ShardView> evidence;
    private final Function<ShardView, String> sentence;

    AnalysisCode(Action action, Predicate<ShardView> evidence, Function<ShardView, String> sentence) {
        this.action = action;
        this.evidence = evidence;
        this.sentence = sentence;
    }

    public Action action() {
        return action;
    }

    boolean holds(ShardView view) {
        return evidence.test(view);
    }

    String describe(ShardView view) {
        return sentence.apply(view);
    }
}
