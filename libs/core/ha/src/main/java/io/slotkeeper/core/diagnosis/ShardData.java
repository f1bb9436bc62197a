package io.slotkeeper.core.diagnosis;

import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.raftlog.DataBounds;
import io.slotkeeper.core.safety.DataSet;
import io.slotkeeper.core.safety.KeyCountRules;
import io.slotkeeper.core.safety.Origin;
import io.slotkeeper.core.safety.Position;
import io.slotkeeper.core.safety.Relation;
import io.slotkeeper.core.safety.ReplicationHistory;
import io.slotkeeper.core.safety.StreamOffset;
import java.util.Optional;
import java.util.OptionalLong;

/** Compares the data of a shard's nodes. Pure. */
public record ShardData(ShardView view) {

    public Origin originOf(ObservedNode node) {
        return DataOrigins.of(view, node);
    }

    /** Returns whether the node is up with data that is not the shard's. */
    public boolean isForeign(ObservedNode node) {
        return originOf(node).isForeign() && node.isUp();
    }

    /**
     * Returns how the data of one node relates to that of another; empty while a report is awaited. Both must have a reported
     * state.
     */
    public Optional<Relation> compare(ObservedNode one, ObservedNode other) {
        boolean authoritative = one.id().equals(view.primary().id()) && isPrimaryAuthoritative();
        boolean awaited = one.isDataExpected() || other.isDataExpected() || (!authoritative && isOutdated(other));
        Position mine = awaited ? Positions.withoutMarker(view, one) : Positions.of(view, one);
        Position theirs = awaited ? Positions.withoutMarker(view, other) : Positions.of(view, other);
        Relation relation = (authoritative ? Positions.asAuthoritative(view, mine) : mine).compareTo(theirs);
        if (awaited) {
            return Optional.of(relation).filter(known -> authoritative ? known.includesOther() : !known.isConflict());
        }
        boolean marked = history(one).isPresent()
                && history(other).isPresent()
                && (mine.history().last().isPresent() || theirs.history().last().isPresent());
        boolean provablyDiverged =
                relation == Relation.DIVERGED && (!authoritative || theirs.tail() == Position.Tail.UNRECORDED);
        if (marked || !relation.isConflict() || provablyDiverged) {
            return Optional.of(refine(relation, one, other));
        }
        return Optional.of(
                authoritative
                        ? KeyCountRules.ofAuthoritative(server(one), server(other))
                        : KeyCountRules.ofRestarted(server(one), server(other)));
    }

    /** Applies what the positions of two nodes do not show. */
    private Relation refine(Relation relation, ObservedNode one, ObservedNode other) {
        ReportedNodeState theirs = other.reportedState().orElseThrow();
        if (theirs.keys() == 0 && one.reportedState().orElseThrow().keys() == 0) {
            return Relation.SAME;
        }
        if (relation == Relation.BEHIND && theirs.keys() == 0 && !theirs.synced()) {
            // A file does not show who has deleted its keys, so it is kept, but replaces nothing.
            return Relation.UNKNOWN;
        }
        return relation == Relation.UNKNOWN && one.equals(view.primary()) && isPrimaryComplete()
                ? Relation.AHEAD
                : relation;
    }

    /** Returns whether the primary has restarted with every write of its last process, which exited in order or synced them all. */
    private boolean isPrimaryComplete() {
        DataBounds bounds = view.committed().bounds();
        return bounds.epoch() == view.shard().epoch()
                && view.primary().isUpAs(NodeRole.PRIMARY)
                && bounds.primaryFiles()
                        .flatMap(files -> view.primary().data().filter(files::isCompleteIn))
                        .isPresent();
    }

    /** Returns whether a node provably has all that an absent replica can have received, so that waiting for it cannot help. */
    public boolean isAheadOfAbsent(ObservedNode node, ObservedNode replica) {
        StreamOffset ceiling = view.committed().bounds().ceilings().get(replica.id());
        return (replica.agentLost() || replica.isDown())
                && ((ceiling != null
                                && history(node)
                                        .filter(marker -> marker.includes(ceiling))
                                        .isPresent())
                        || (node.equals(view.primary()) && isPrimaryComplete()));
    }

    /** Returns whether the replica lacks writes that the primary had for {@link DataBounds#MAX_LAG_MILLIS} or more. */
    public boolean isStale(ObservedNode replica) {
        return view.committed()
                        .bounds()
                        .required()
                        .filter(end -> lacks(replica, end))
                        .isPresent()
                || wasCutOffBeforeExit(replica);
    }

    /** Returns whether the replica's last reported offset precedes the given one. The primary's stream follows all others. */
    public boolean lacks(ObservedNode replica, StreamOffset end) {
        return replica.reportedState()
                .map(state -> new StreamOffset(state.replicationId(), state.offset()))
                .filter(head -> head.stream().equals(end.stream()) || view.lagBytes(replica) < 0)
                .flatMap(head -> view.committed().dataSet().filter(known -> known.isBefore(head, end)))
                .isPresent();
    }

    /** The two agents show this even if no leader was watching. An idle primary sends only PINGs, which also advance the offset. */
    private boolean wasCutOffBeforeExit(ObservedNode replica) {
        long seconds = replica.data().map(DataReport::linkDownSeconds).orElse(-1L);
        return view.primary().isDown()
                && view.primary()
                        .report()
                        .filter(report -> report.downMicros() > 0
                                && seconds * 1000 - report.downMicros() / 1000 > DataBounds.MAX_LAG_MILLIS)
                        .isPresent()
                && view.lagBytes(replica) > (seconds + 2) * ReportedNodeState.PING_BYTES;
    }

    /** Returns whether the primary's data counts as the shard's: it was elected or verified, and is not foreign. */
    public boolean isPrimaryAuthoritative() {
        return view.primary()
                        .reportedState()
                        .filter(state -> state.role() == NodeRole.PRIMARY)
                        .filter(state -> !state.isUnverified()
                                || view.committed().isRecordedProcess(state)
                                || hasAllConfirmedWrites(state))
                        .isPresent()
                && !originOf(view.primary()).isForeign();
    }

    private boolean hasAllConfirmedWrites(ReportedNodeState primary) {
        return view.checkpoint()
                .filter(checkpoint -> checkpoint.primaryRunId().equals(primary.runId()))
                .isPresent();
    }

    /** Returns whether the node is up, and its data report shows all that it holds. */
    public boolean isSettled(ObservedNode node) {
        return node.isUpWithState() && !node.isDataExpected() && !isOutdated(node);
    }

    /** A link that is reported as up may lead to a process that has exited, so the replica may have more than it reports. */
    private static boolean isOutdated(ObservedNode replica) {
        ReportedNodeState state = replica.reportedState().orElseThrow();
        return (state.synced() && state.linkUp())
                || replica.data().filter(data -> data.isOutdated(state)).isPresent();
    }

    private static Optional<ReplicationHistory> history(ObservedNode node) {
        return node.data().flatMap(DataReport::history);
    }

    private static KeyCountRules.Server server(ObservedNode node) {
        ReportedNodeState state = node.reportedState().orElseThrow();
        Optional<DataReport> data = node.data();
        return new KeyCountRules.Server(
                state.keys(),
                state.offset() - data.map(DataReport::startOffset).orElse(0L),
                state.fenced(),
                data.map(DataReport::uptimeSeconds).orElse(0L),
                state.synced() && data.isPresent()
                        ? OptionalLong.of(data.get().linkDownSeconds())
                        : OptionalLong.empty());
    }

    /** Returns whether the node has data of the shard that the primary lacks, and the primary has none that the node lacks. */
    public boolean hasMoreThanPrimary(ObservedNode node) {
        Relation relation = compare(view.primary(), node).orElse(Relation.UNKNOWN);
        return relation == Relation.BEHIND
                ? !originOf(node).isForeign()
                : relation == Relation.FOREIGN
                        && originOf(node) == Origin.OWN
                        && originOf(view.primary()) != Origin.OWN;
    }

    /** Returns how many of the shard's replicas have no writes that this replica lacks. */
    public long countIncluded(ObservedNode replica) {
        Position position = Positions.of(view, replica);
        return view.replicas().stream()
                .filter(other -> other.reportedState().isPresent())
                .filter(other -> position.compareTo(Positions.of(view, other)).includesOther())
                .count();
    }

    boolean hasUnrecordedWrites(ObservedNode node) {
        return node.reportedState().isPresent() && Positions.of(view, node).tail() == Position.Tail.UNRECORDED;
    }

    /** Includes a node that may be set aside soon, so that no command to attach it is in flight by then. */
    boolean staysDetached(ObservedNode node) {
        return isRecordedAsDiverged(node)
                ? relationOfPrimary(node).map(Relation.DIVERGED::equals).orElse(true)
                : isPrimaryAuthoritative()
                        && hasUnrecordedWrites(node)
                        && relationOfPrimary(node).equals(Optional.of(Relation.DIVERGED));
    }

    /** Returns whether the node is detached, and the Raft log says that it may have writes which no primary has. */
    public boolean isRecordedAsDiverged(ObservedNode node) {
        return !view.isAttached(node) && view.committed().bounds().diverged().contains(node.id());
    }

    /** Such a node stays detached until the operator decides. The primary has all its other writes, and need not wait for that. */
    boolean isSetAside(ObservedNode node) {
        return isRecordedAsDiverged(node) && relationOfPrimary(node).equals(Optional.of(Relation.DIVERGED));
    }

    /** Only a primary that may have started with old data can lack the deletions that have emptied a node. */
    boolean hasNothingToLose(ObservedNode node) {
        return node.isUpWithState()
                && node.reportedState().orElseThrow().keys() == 0
                && (Positions.isBlank(view, node) || (view.primary().isUp() && isPrimaryAuthoritative()));
    }

    /**
     * Returns whether the demoted primary has better data than its successor; empty while a report is awaited. A cluster node
     * that is neither fenced nor unverified was promoted by the operator. In a group, a {@code replicaof} line can do the same.
     */
    Optional<Boolean> isOutdatedSuccessor(ObservedNode successor) {
        ReportedNodeState state = successor.reportedState().orElseThrow();
        if (isForeign(successor) || isForeign(view.primary())) {
            return Optional.of(isForeign(successor));
        }
        boolean unverified = state.isUnverified() && !wasReplicaOfPrimary(successor);
        if (!unverified && !state.fenced() && !state.isStandalone()) {
            return Optional.of(false);
        }
        boolean deposed = newestElection(successor) < newestElection(view.primary());
        if (!unverified) {
            return successor.dataAwaited() || view.primary().dataAwaited() ? Optional.empty() : Optional.of(deposed);
        }
        ReportedNodeState demoted = view.primary().reportedState().orElseThrow();
        // If both have restarted, the demoted primary may have served since, which no marker shows.
        boolean mayHaveServed = view.isPrimaryUnverified()
                && state.fenced()
                && demoted.keys() > 0
                && !demoted.replicationId().equals(state.replicationId());
        return compare(successor, view.primary())
                .map(relation -> relation == Relation.BEHIND
                        || (relation.isConflict() && (deposed || hasOnlyOwnData(successor)))
                        || (relation == Relation.SAME && mayHaveServed));
    }

    /** A cluster replica keeps the sync guard of its start, so it looks unverified after a manual promotion. */
    private boolean wasReplicaOfPrimary(ObservedNode successor) {
        String stream = view.primary().reportedState().orElseThrow().replicationId();
        return !view.shard().isStandalone()
                && successor
                        .data()
                        .filter(data -> !data.noWritesSinceStart()
                                && data.previousReplicationId().equals(stream))
                        .isPresent();
    }

    private static long newestElection(ObservedNode node) {
        return node.data()
                .flatMap(DataReport::history)
                .map(ReplicationHistory::newestElection)
                .orElse(0L);
    }

    private boolean hasOnlyOwnData(ObservedNode successor) {
        return originOf(view.primary()) == Origin.OWN && originOf(successor) != Origin.OWN;
    }

    /**
     * What an absent node has beyond an elected primary is the tail of a reported failover, unless its last report says
     * otherwise. No such record covers a restarted or blank primary, which therefore waits for a node that may have more.
     */
    Optional<Relation> relationOfPrimary(ObservedNode node) {
        Optional<ReportedNodeState> primary = view.primary().reportedState();
        if (primary.isEmpty()) {
            return Optional.empty();
        }
        if (!node.isUpWithState() && (!isPrimaryAuthoritative() || Positions.isBlank(view, view.primary()))) {
            return Optional.of(Relation.AHEAD).filter(ahead -> isAheadOfAbsent(view.primary(), node));
        }
        if (node.reportedState().isPresent()) {
            return compare(view.primary(), node);
        }
        return node.awaitsFirstHeartbeat() ? Optional.empty() : Optional.of(Relation.AHEAD);
    }

    /** Describes what the node holds, as a clause, so that the operator can choose between two nodes. */
    public String describe(ObservedNode node) {
        if (node.reportedState().isEmpty()) {
            return "the data of " + node.name() + " is unknown";
        }
        ReportedNodeState state = node.reportedState().get();
        Position position = Positions.of(view, node);
        String identity = position.history().points().stream()
                .findFirst()
                .map(first -> "of data set " + first.idPrefix())
                .orElse("without a history marker");
        StreamOffset end = position.ends().get(position.ends().size() - 1);
        return node.name() + " holds " + state.keys() + (state.keys() == 1 ? " key " : " keys ") + identity
                + ", up to offset " + end.offset() + " of replication ID " + end.stream();
    }

    /**
     * Determines the {@link Origin} of a node's data. The first row that applies decides. Pure.
     *
     * <pre>
     * the node                                                          origin
     * is in a stream that the Raft log records                          OWN
     * is the primary, and was promoted since the log was updated        OWN; the gate has checked its data
     * replicates from a primary of the shard                            that primary's
     * has replicated a stream that no primary of the shard has written  FOREIGN; OTHER_SHARD while another
     *                                                                   primary has all of it
     * is the recorded process, or has passed through a recorded stream  OWN
     * cannot have a marker, or may have started empty                   UNKNOWN
     * any other                                                         FOREIGN
     * </pre>
     */
    private static final class DataOrigins {

        private DataOrigins() {}

        static Origin of(ShardView view, ObservedNode node) {
            if (view.committed().dataSet().isEmpty() || node.reportedState().isEmpty()) {
                return Origin.UNKNOWN;
            }
            DataSet known = view.committed().dataSet().get();
            ReportedNodeState state = node.reportedState().get();
            if (known.hasStream(state.replicationId())) {
                return Origin.OWN;
            }
            if (state.keys() == 0) {
                return Origin.UNKNOWN;
            }
            if (isPrimary(view, state)
                    && !state.isUnverified()
                    && known.epoch() < view.shard().epoch()) {
                return Origin.OWN;
            }
            Optional<ObservedNode> source = sourceOf(view, state);
            if (source.isPresent()) {
                Origin inherited = of(view, source.get());
                return inherited == Origin.UNREAD ? Origin.UNKNOWN : inherited;
            }
            if (node.data().isEmpty()) {
                return node.isDataExpected() ? Origin.UNREAD : Origin.UNKNOWN;
            }
            return byHistory(view, known, node, state);
        }

        private static boolean isPrimary(ShardView view, ReportedNodeState state) {
            return state.role() == NodeRole.PRIMARY
                    && state.id().equals(view.primary().id());
        }

        /** A primary's new stream reaches its replicas before the leader can record it. */
        private static Optional<ObservedNode> sourceOf(ShardView view, ReportedNodeState replica) {
            if (replica.role() != NodeRole.REPLICA) {
                return Optional.empty();
            }
            return view.nodes()
                    .filter(node -> node.reportedState()
                            .filter(state -> state.role() == NodeRole.PRIMARY)
                            .filter(state -> state.replicationId().equals(replica.replicationId())
                                    || (replica.linkUp() && replica.primary().equals(Optional.of(state.id()))))
                            .isPresent())
                    .findFirst();
        }

        private static Origin byHistory(ShardView view, DataSet known, ObservedNode node, ReportedNodeState state) {
            Position position = Positions.of(view, node);
            Optional<StreamOffset> replicated =
                    replicatedEnd(view, node, state, position).filter(end -> !known.hasStream(end.stream()));
            if (replicated.isPresent()) {
                if (view.committed().isHeldByAnyShard().test(replicated.get())) {
                    return state.role() == NodeRole.REPLICA ? Origin.OTHER_SHARD : Origin.FOREIGN;
                }
                if (!position.history().includes(new StreamOffset(replicated.get().stream(), 0))
                        || !known.isRelatedTo(position)) {
                    return Origin.FOREIGN;
                }
            }
            boolean recordedProcess =
                    isPrimary(view, state) && state.runId().equals(known.primaryRunId()) && replicated.isEmpty();
            if (recordedProcess || known.isRelatedTo(position)) {
                return Origin.OWN;
            }
            boolean mayHaveStartedEmpty =
                    position.history().last().isEmpty() && position.tail() == Position.Tail.UNRECORDED;
            return !known.marked() || node.data().flatMap(DataReport::history).isEmpty() || mayHaveStartedEmpty
                    ? Origin.UNKNOWN
                    : Origin.FOREIGN;
        }

        /** Returns the end of the writes that this process has received last, if it is or was a replica. */
        private static Optional<StreamOffset> replicatedEnd(
                ShardView view, ObservedNode node, ReportedNodeState state, Position position) {
            if (state.synced()) {
                return Optional.of(position.ends().get(position.ends().size() - 1));
            }
            boolean elected =
                    !isPrimary(view, state) && position.history().includes(new StreamOffset(state.replicationId(), 0));
            return state.role() == NodeRole.PRIMARY
                            && state.resumePoint().replicationId().isEmpty()
                            && !elected
                    ? Positions.fork(state, node.data())
                    : Optional.empty();
        }
    }
}
