package io.slotkeeper.core.diagnosis;

import static io.slotkeeper.core.diagnosis.Action.ALERT;
import static io.slotkeeper.core.diagnosis.Action.FENCE_AND_PROMOTE;
import static io.slotkeeper.core.diagnosis.Action.PROMOTE;
import static io.slotkeeper.core.diagnosis.Action.RECONCILE;
import static io.slotkeeper.core.diagnosis.Action.SWITCH_OVER;
import static io.slotkeeper.core.diagnosis.Action.WAIT_AND_PROMOTE;

import io.slotkeeper.core.protocol.ProcessState;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * The analysis table, with one row for each diagnosis, most urgent first. The names are stable, because they appear in
 * the history, the metrics and the APIs. A test compares the codes and actions below with the constants.
 *
 * <pre>
 * code                     condition                                                              action
 * SHARD_LOST               the agents report that every node is down                              alert
 * PRIMARY_CRASHED          the primary is down, or a different node answers at its address        promote
 * PRIMARY_RESTARTED_EMPTY  the primary has foreign data, or less than a replica                   fence and promote
 * PRIMARY_LOADING          the primary is loading after a restart, and a replica has the data     fence and promote
 * PRIMARY_HUNG             the primary is stopped or stuck, or unresponsive beyond busy-after     fence and promote
 * PRIMARY_BUSY             the primary does not respond; it is busy, or its state is unknown      alert
 * PRIMARY_UNREACHABLE      no heartbeats; neither the leader nor a replica's agent reaches it     wait and promote
 * PRIMARY_PARTITIONED      no heartbeats; a replica's agent reaches it, but the leader does not   wait and promote
 * PRIMARY_REFUSES_WRITES   the primary rejects writes or clients, for example on a full disk      switch over
 * AGENT_LOST               an agent sends no heartbeats, and no row above explains it             alert
 * NODE_HIDDEN              a node is running, but its own agent cannot reach it                   alert
 * FOREIGN_DATA             a node holds data that does not come from the shard                    alert
 * SPLIT_CLAIM              a node other than the primary claims slots of the shard                reconcile
 * WRONG_PRIMARY            a replica replicates from the wrong node, or from none                 reconcile
 * OPEN_SLOT                slots are IMPORTING or MIGRATING without an operation                  reconcile
 * FOREIGN_CHANGE           the primary's slots differ from the slot map                           reconcile
 * NODE_UNUSABLE            a node responds, but its agent cannot work with it                     alert
 * COPY_WITHHELD            the primary and a replica may each have writes that the other lacks    alert
 * REPLICA_REFUSES_WRITES   a replica would reject writes or clients if it were promoted           alert
 * REPLICA_DIVERGED         a replica has failed to apply commands of its primary                  alert
 * REPLICA_DOWN             a replica is down or unresponsive, or another node has its address     alert
 * REPLICA_CUT_OFF          a replica is up, but has received no replication data for seconds      alert
 * SHARD_WITHOUT_REPLICA    no replica is up                                                       alert
 * COPY_POSTPONED           a restarted primary waits for a replica that may have newer data       alert
 * </pre>
 */
public enum AnalysisCode {
    SHARD_LOST(ALERT, ShardConditions::allDown, FindingMessages::shardLost),
    PRIMARY_CRASHED(PROMOTE, view -> view.primary().isDown(), FindingMessages::primaryCrashed),
    PRIMARY_RESTARTED_EMPTY(FENCE_AND_PROMOTE, ShardConditions::primaryLacksData, DataMessages::primaryLacksData),
    PRIMARY_LOADING(FENCE_AND_PROMOTE, ShardConditions::loading, FindingMessages::primaryLoading),
    PRIMARY_HUNG(FENCE_AND_PROMOTE, view -> view.primary().isIn(ProcessState.HUNG), FindingMessages::primaryHung),
    PRIMARY_BUSY(ALERT, ShardConditions::primaryBusy, FindingMessages::primaryBusy),
    PRIMARY_UNREACHABLE(WAIT_AND_PROMOTE, ShardConditions::primaryUnreachable, FindingMessages::primaryUnreachable),
    PRIMARY_PARTITIONED(WAIT_AND_PROMOTE, ShardConditions::primaryPartitioned, FindingMessages::primaryPartitioned),
    PRIMARY_REFUSES_WRITES(SWITCH_OVER, ShardConditions::refusesWrites, FindingMessages::refusesWrites),
    AGENT_LOST(ALERT, ShardConditions::agentLost, FindingMessages::agentLost),
    NODE_HIDDEN(ALERT, view -> view.anyNode(ObservedNode::isHidden), FindingMessages::nodeHidden),
    FOREIGN_DATA(ALERT, ShardConditions::foreignData, DataMessages::foreignData),
    SPLIT_CLAIM(RECONCILE, ShardConditions::splitClaim, FindingMessages::splitClaim),
    WRONG_PRIMARY(RECONCILE, ShardConditions::wrongPrimary, FindingMessages::wrongPrimary),
    OPEN_SLOT(RECONCILE, view -> !view.orphanedSlots().isEmpty(), FindingMessages::openSlot),
    FOREIGN_CHANGE(RECONCILE, view -> !view.foreignSlots().isEmpty(), FindingMessages::foreignChange),
    NODE_UNUSABLE(ALERT, view -> view.anyNode(ObservedNode::isUnusable), FindingMessages::nodeUnusable),
    COPY_WITHHELD(ALERT, ShardConditions::fullSyncWithheld, DataMessages::fullSyncWithheld),
    REPLICA_REFUSES_WRITES(
            ALERT, view -> view.anyReplica(r -> r.obstacle().isPresent()), FindingMessages::replicaRefusesWrites),
    REPLICA_DIVERGED(ALERT, view -> view.anyReplica(ObservedNode::hasDiverged), FindingMessages::replicaDiverged),
    REPLICA_DOWN(ALERT, ShardConditions::replicaDown, FindingMessages::replicaDown),
    REPLICA_CUT_OFF(ALERT, ShardConditions::replicaCutOff, FindingMessages::replicaCutOff),
    SHARD_WITHOUT_REPLICA(ALERT, ShardConditions::withoutReplica, FindingMessages::withoutReplica),
    COPY_POSTPONED(ALERT, ShardConditions::fullSyncPostponed, DataMessages::fullSyncPostponed);

    private final Action action;
    private final Predicate<ShardView> condition;
    private final Function<ShardView, String> message;

    AnalysisCode(Action action, Predicate<ShardView> condition, Function<ShardView, String> message) {
        this.action = action;
        this.condition = condition;
        this.message = message;
    }

    public Action action() {
        return action;
    }

    boolean matches(ShardView view) {
        return condition.test(view);
    }

    String describe(ShardView view) {
        return message.apply(view);
    }
}
