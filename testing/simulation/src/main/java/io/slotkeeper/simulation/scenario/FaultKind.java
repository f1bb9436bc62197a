package io.slotkeeper.simulation.scenario;

import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;

/**
 * All faults and requests that can occur in a {@link Scenario}. Each returns a description of what it did, or an empty
 * string if it did not apply.
 */
enum FaultKind {
    HOST_ISOLATED(NetworkFaults::isolate),
    PRIMARY_ISOLATED(NetworkFaults::isolatePrimary),
    AGENT_OUT_OF_SIGHT(NetworkFaults::cutFromCoordinators),
    PRIMARY_OUT_OF_SIGHT(NetworkFaults::cutPrimaryFromCoordinators),
    HOSTS_APART(NetworkFaults::cutPair),
    ONE_WAY(NetworkFaults::cutOneWay),
    ZONE_APART(NetworkFaults::cutZone),
    COORDINATOR_ISOLATED(NetworkFaults::isolateCoordinator),
    LEADER_ISOLATED(NetworkFaults::isolateLeader),
    LEADER_AND_PRIMARY_APART(NetworkFaults::cutLeaderAndPrimary),
    MESSAGES_LATE(NetworkFaults::delay),
    COMMAND_LATE(NetworkFaults::delayCommand),
    PROMOTION_LATE(NetworkFaults::delayPromotion),
    NODE_CRASH(NodeFaults::crash),
    PRIMARY_CRASH(NodeFaults::crashPrimary),
    NODE_START(NodeFaults::start),
    NODE_RESTART(NodeFaults::restart),
    PRIMARY_RESTART(NodeFaults::restartPrimary),
    RESTART_EMPTY(NodeFaults::restartEmpty),
    PRIMARY_STOPPED(NodeFaults::stopPrimary),
    NODE_SILENT(NodeFaults::silence),
    REPLICATION_FROZEN(NodeFaults::freeze),
    AGENT_PAUSE(ProcessFaults::pauseAgent),
    AGENT_DEATH(ProcessFaults::killAgent),
    COORDINATOR_PAUSE(ProcessFaults::pauseCoordinator),
    LEADER_PAUSE(ProcessFaults::pauseLeader),
    COORDINATOR_DEATH(ProcessFaults::killCoordinator),
    LEADER_DEATH(ProcessFaults::killLeader),
    LEADER_AND_PRIMARY_DEATH(ProcessFaults::killLeaderAndPrimary),
    ALL_COORDINATORS_DEATH(ProcessFaults::killAllCoordinators),
    LEADER_TRANSFER(ProcessFaults::transfer),
    SLOW_DISK(ProcessFaults::slowDisk),
    AGENT_STARVED(ProcessFaults::starveAgent),
    COORDINATOR_STARVED(ProcessFaults::starveCoordinator),
    NODE_STARVED(ProcessFaults::starveNode),
    PROMISER_RESTART(TriggeredFaults::restartAfterPeerLease),
    PAUSED_UNHEARD(TriggeredFaults::freezeReplicasAfterPause),
    PROMOTED_ISOLATED(TriggeredFaults::isolateAfterPromotion),
    PROMOTED_CRASH(TriggeredFaults::crashAfterPromotion),
    SWITCHOVER(ProcessFaults::requestSwitchover),
    FAILOVER(ProcessFaults::requestFailover),
    MAINTENANCE(ProcessFaults::pauseForMaintenance),
    DRAIN(ProcessFaults::drain),
    MOVE(SlotFaults::move),
    REBALANCE(SlotFaults::rebalance),
    STEER(SlotFaults::controlOperation),
    MOVE_BY_HAND(SlotFaults::moveExternally),
    DUMPS_ONLY(DataFaults::useRdbOnly),
    SAVE(DataFaults::save),
    FLUSH(DataFaults::flush),
    BACKUP(DataFaults::backUp),
    PRIMARY_RESTORED(DataFaults::restorePrimary),
    LINK_BROKEN(DataFaults::breakLink),
    COPIES_STALLED(DataFaults::stallFullSyncs),
    DISK_FULL(DataFaults::fillDisk),
    PASSWORD_WRONG(DataFaults::setWrongPassword),
    MEMORY_FULL(DataFaults::fillMemory),
    ADDRESS_TAKEN(NodeFaults::loseHost),
    RELEASE(GroupFaults::release),
    POWER_LOSS(GroupFaults::losePower),
    EMPTY_WITHOUT_AGENT(GroupFaults::restartEmptyWithoutAgent),
    CHAINED(GroupFaults::chain),
    PAUSER_DEATH(GroupFaults::killAgentAfterPause),
    REPLICATE_LATE(NetworkFaults::delayReplicate),
    PRIMARY_EMPTIED(ReplicaFaults::restartPrimaryEmpty),
    REPLICA_SLOW(ReplicaFaults::slowDown),
    REPLICA_STALLED(ReplicaFaults::stall),
    REPLICA_CUT_OFF(ReplicaFaults::cutOff),
    REPLICA_DOWN(ReplicaFaults::killAndStart),
    REPLICA_CRASH(ReplicaFaults::kill),
    PRIORITY_CHANGED(ReplicaFaults::changePriority),
    REPLICA_REMOVED(ReplicaFaults::remove),
    REPLICA_ADDED(ReplicaFaults::add),

    FOREIGN_REPLICA_SYNC(ForeignDataFaults::syncReplica),
    FOREIGN_PRIMARY_SYNC(ForeignDataFaults::syncPrimary),
    FOREIGN_FILES(ForeignDataFaults::replaceFiles),
    SERVER_HIDDEN(NodeFaults::hide),
    LEADER_LOST(ProcessFaults::loseLeader),
    FSYNC_ALWAYS(ShardRestarts::syncEveryWrite),
    SHARD_SHUTDOWN(ShardRestarts::shutDown),
    SHARD_POWER_CUT(ShardRestarts::cutPower);

    private static final Set<FaultKind> SET_UP_AT_START =
            EnumSet.of(PROMISER_RESTART, PAUSED_UNHEARD, PROMOTED_ISOLATED, PROMOTED_CRASH, DUMPS_ONLY, FSYNC_ALWAYS);

    private final BiFunction<Storm, Fault, String> effect;

    FaultKind(BiFunction<Storm, Fault, String> effect) {
        this.effect = effect;
    }

    /** Returns the general faults: all kinds that belong to no particular part of a scenario. */
    static List<FaultKind> general() {
        return Arrays.stream(values())
                .filter(kind -> !maintenance().contains(kind) && !resharding().contains(kind) && !data().contains(kind))
                .filter(kind -> !groups().contains(kind)
                        && kind != PRIMARY_EMPTIED
                        && !replicas().contains(kind)
                        && !foreignData().contains(kind)
                        && !absences().contains(kind)
                        && kind != FSYNC_ALWAYS
                        && !restarts().contains(kind))
                .toList();
    }

    /** Returns the maintenance requests that an operator makes. */
    static List<FaultKind> maintenance() {
        return List.of(MAINTENANCE, DRAIN);
    }

    static List<FaultKind> resharding() {
        return List.of(MOVE, REBALANCE, STEER, MOVE_BY_HAND);
    }

    /** Returns the faults that occur only without cluster mode. */
    static List<FaultKind> groups() {
        return List.copyOf(EnumSet.range(RELEASE, REPLICATE_LATE));
    }

    /** Returns the faults of replicas that occur only in runs with confirmed writes. */
    static List<FaultKind> replicas() {
        return List.copyOf(EnumSet.range(REPLICA_SLOW, REPLICA_ADDED));
    }

    /** Returns the faults that bring in the data of an unrelated server. */
    static List<FaultKind> foreignData() {
        return List.copyOf(EnumSet.range(FOREIGN_REPLICA_SYNC, FOREIGN_FILES));
    }

    /** Returns the faults after which a component is silent for long, without any evidence of its state. */
    static List<FaultKind> absences() {
        return List.of(SERVER_HIDDEN, LEADER_LOST);
    }

    /** Returns the restarts of several nodes of a shard. They occur only in runs with confirmed writes. */
    static List<FaultKind> restarts() {
        return List.of(SHARD_SHUTDOWN, SHARD_POWER_CUT);
    }

    /** Returns the faults that make data outdated or destroy it. */
    static List<FaultKind> data() {
        return List.copyOf(EnumSet.range(DUMPS_ONLY, ADDRESS_TAKEN));
    }

    /**
     * Returns whether this fault is set up at the start of the run, because it applies throughout or waits for an
     * event.
     */
    boolean isSetUpAtStart() {
        return SET_UP_AT_START.contains(this);
    }

    /** Injects the fault. Returns a description of what happened; empty if nothing did. */
    String inject(Storm storm, Fault fault) {
        return effect.apply(storm, fault);
    }
}
