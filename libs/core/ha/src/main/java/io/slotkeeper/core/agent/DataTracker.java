package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.PeerLeaseRequest;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.safety.HistoryMarker;
import io.slotkeeper.core.safety.ReplicationHistory;
import java.util.Optional;

/**
 * Tracks what an agent knows about its node's data, for the current server process and the previous one. Also decides
 * when the agent reads the data's replication history, and when it may write a new history marker ({@link HistoryMarker})
 * into a primary's data.
 */
public final class DataTracker {
    private static final long READ_INTERVAL_NANOS = 1_000_000_000;
    private static final long MIN_READ_INTERVAL_NANOS = 50_000_000;
    private static final long UNMARKED_INTERVAL_NANOS = 200_000_000;
    /**
     * The marker interval while writes are being replicated; half a second including the following heartbeat. Two RDB
     * or AOF files with the same marker count as equally new.
     */
    private static final long WRITING_INTERVAL_NANOS = 450_000_000;
    /**
     * The maximum uptime of a process that counts as newly started when the agent first sees it. An older process may
     * have served writes before it lost contact with the cluster.
     */
    private static final long MAX_NEW_UPTIME_SECONDS = 60;

    private final LastWrite lastWrite = new LastWrite();

    private Optional<DataReport> newest = Optional.empty();
    /** The replication history of the previous process. */
    private ReplicationHistory previousHistory = ReplicationHistory.NONE;
    /** The node's last reported state. */
    private Optional<ReportedNodeState> lastState = Optional.empty();
    /** The node's replication offset when its data was last read. */
    private long offsetAtLastRead;
    /**
     * Whether the current process has loaded an RDB that ends before the offset that the previous process had reached.
     */
    private boolean startedFromOlderRdb;
    /** Whether the current process has replaced a primary, and does not report where its data comes from. */
    private boolean startedFromUnknownData;
    /** Whether the current process has neither synced nor accepted writes since its start. */
    private boolean untouched;

    /** Whether the process has been open to writes since its change count was last read. */
    private boolean mayHaveChanged;

    private long changeCount = -1;

    /** Whether a process has started with an earlier marker than its predecessor had, and the node has not been in use since. */
    private boolean filesReplaced;

    /** Whether the current process has been in sync with a primary. */
    private boolean hasSynced;

    /** Whether the process was a replica, and no leader has made it a primary. */
    private boolean needsApproval;

    /** Whether a promote command has arrived that no probe has confirmed yet. */
    private boolean promoting;
    /** The latest election after which a leader accepted the node's data as authoritative. */
    private long election;
    /** The latest election of another node after which a leader kept this node as the primary. */
    private long outlived;

    private Optional<Marker> lastMarker = Optional.empty();

    /** A history marker that this agent has written into the data of a process. */
    private record Marker(String runId, String replicationId, ReplicationHistory history) {}

    /** Records the node's state after a successful probe. */
    public void onProbe(ReportedNodeState nodeState) {
        boolean known = lastState
                .filter(before -> before.runId().equals(nodeState.runId()))
                .isPresent();
        // A cluster node rejects writes for 2 s after its start, and any node with the boot guard starts fenced.
        boolean primary = nodeState.role() == NodeRole.PRIMARY;
        boolean open = primary && !nodeState.refusesWrites();
        untouched = (primary ? nodeState.isUnverified() : !nodeState.synced()) && (known ? untouched : !open);
        mayHaveChanged = open || (known && mayHaveChanged);
        changeCount = known ? changeCount : -1;
        if (nodeState.role() == NodeRole.REPLICA || !known) {
            needsApproval = nodeState.role() == NodeRole.REPLICA && !promoting;
        } else {
            promoting = false;
        }
        hasSynced = nodeState.synced() || (known && hasSynced);
        lastWrite.onOffset(nodeState.replicationId(), nodeState.offset());
        if (lastState
                .filter(before -> !before.runId().equals(nodeState.runId()))
                .isPresent()) {
            startedFromOlderRdb = lacksWritesOf(nodeState, lastState.get());
            startedFromUnknownData = lastState.get().role() == NodeRole.PRIMARY
                    && !nodeState.replicationId().equals(lastState.get().replicationId())
                    && nodeState.resumePoint().replicationId().isEmpty();
        }
        lastState = Optional.of(nodeState);
        outlived = nodeState.role() == NodeRole.PRIMARY ? outlived : 0;
    }

    /**
     * Records a leader's command that is being executed. Some commands imply that the node's data is authoritative as
     * of a certain election.
     *
     * @param epoch the {@link FencingToken} of the command's shard epoch, which is either that election's epoch or the next one
     */
    public void onCommand(AgentCommand command, long epoch) {
        if (command instanceof AgentCommand.Promote) {
            election = Math.max(election, epoch);
            promoting = true;
            needsApproval = false;
        } else if (command instanceof AgentCommand.AllowSync) {
            election = Math.max(election, epoch - 1);
        } else if (command instanceof AgentCommand.ResumeWrites resume && !resume.afterDemotion()) {
            outlived = Math.max(outlived, epoch);
        } else if (command instanceof AgentCommand.Unfence) {
            outlived = Math.max(outlived, epoch - 1);
        } else if (command instanceof AgentCommand.Retire) {
            // The node's next shard numbers its elections independently.
            election = 0;
            outlived = 0;
            lastMarker = Optional.empty();
        } else if (command instanceof AgentCommand.Release) {
            lastMarker = Optional.empty();
        }
    }

    /** Records a lease from the leader, which shows that the node is the primary in the slot map. */
    public void onLeaseGranted() {
        needsApproval = false;
    }

    /**
     * Returns whether a restarted primary is behind its previous process. The new process either continues the same
     * replication ID, or reports the ID of the RDB that it has loaded.
     */
    private static boolean lacksWritesOf(ReportedNodeState nodeState, ReportedNodeState before) {
        if (nodeState.role() != NodeRole.PRIMARY || before.role() != NodeRole.PRIMARY) {
            return false;
        }
        boolean sameHistory = nodeState.replicationId().equals(before.replicationId());
        String rdbReplicationId = nodeState.resumePoint().replicationId();
        return sameHistory
                ? nodeState.offset() < before.offset()
                : !rdbReplicationId.isEmpty()
                        && (!rdbReplicationId.equals(before.replicationId())
                                || before.offset() >= nodeState.resumePoint().offset());
    }

    /** Records a number that changes with every write to the node. Call this before {@link #onDataRead}. */
    public void onChangeCount(long count) {
        mayHaveChanged &= count != changeCount;
        changeCount = count;
    }

    /**
     * Records a data report that was just read from the node.
     *
     * @param offset the node's replication offset at that time
     * @return the report, completed with what only the agent knows
     */
    public DataReport onDataRead(DataReport report, long offset) {
        untouched &= newest.isPresent()
                || report.uptimeSeconds() <= MAX_NEW_UPTIME_SECONDS
                || lastState
                        .filter(nodeState -> nodeState.fenced() || nodeState.role() == NodeRole.REPLICA)
                        .isPresent();
        untouched &= !mayHaveChanged;
        lastWrite.onOffset(report.replicationId(), offset);
        if (newest.filter(before -> !before.runId().equals(report.runId())).isPresent()) {
            previousHistory = newest.flatMap(DataReport::history).orElse(ReplicationHistory.NONE);
            filesReplaced |= report.history()
                    .filter(loaded -> !loaded.covers(previousHistory))
                    .isPresent();
        }
        filesReplaced &= untouched;
        newest = Optional.of((filesReplaced ? report.withFiles(report.files().withoutProof()) : report)
                .with(mayHoldMoreThan(report.history()), untouched));
        offsetAtLastRead = lastState.map(ReportedNodeState::offset).orElse(0L);
        return newest.get();
    }

    private boolean mayHoldMoreThan(Optional<ReplicationHistory> recorded) {
        return lastState.filter(ReportedNodeState::synced).isPresent()
                && recorded.filter(history -> !lastWrite.isMarkerOf(history)).isPresent();
    }

    /**
     * Returns the restart details for a peer lease request. They are present while a restarted primary has accepted no
     * writes, and has loaded a file that does not record its end offset, such as an AOF.
     *
     * <p>The primary's replication ID changes when the first replica connects, but its replication history does not. A
     * history that the agent has not read yet is sent as empty, and covers nothing.
     */
    public Optional<PeerLeaseRequest.Restart> restart() {
        return lastState
                .filter(nodeState -> untouched
                        && !mayHaveChanged
                        && nodeState.isUnverified()
                        && nodeState.refusesWrites()
                        && nodeState.resumePoint().replicationId().isEmpty())
                .map(nodeState -> new PeerLeaseRequest.Restart(
                        nodeState.replicationId(),
                        newest.filter(report -> report.runId().equals(nodeState.runId()))
                                .flatMap(DataReport::history)
                                .orElse(ReplicationHistory.NONE)
                                .text()));
    }

    /**
     * Returns whether this replica may have writes that its restarted primary's file lacks. If the link still appears
     * to be up, the replica has not noticed the restart yet, so the answer is yes.
     */
    public boolean mayHoldMoreThan(PeerLeaseRequest.Restart primary) {
        Optional<ReportedNodeState> replica = lastState.filter(nodeState -> nodeState.synced()
                && nodeState.keys() > 0
                && !nodeState.replicationId().equals(primary.replicationId()));
        if (replica.isEmpty()) {
            return false;
        }
        if (replica.get().linkUp() || newest.isEmpty() || isOutdated(replica.get())) {
            return true;
        }
        ReplicationHistory file = ReplicationHistory.parse(primary.replicationHistory());
        Optional<ReplicationHistory> own = newest.get().history();
        return own.isPresent() && (!file.covers(own.get()) || (own.get().covers(file) && mayHoldMoreThan(own)));
    }

    /**
     * Returns whether the agent should read the node's data now. A read is due in these cases:
     *
     * <ul>
     *   <li>the node has a new process or replication ID;
     *   <li>a replica's link has just gone down;
     *   <li>the data does not record the latest election yet;
     *   <li>the regular interval has passed, which is shorter for a primary that has replicated writes.
     * </ul>
     *
     * @param nanos the time since the last read
     */
    public boolean isDue(ReportedNodeState nodeState, long nanos) {
        return nanos >= READ_INTERVAL_NANOS
                || newest.filter(report -> report.isAbout(nodeState)).isEmpty()
                || (nanos >= MIN_READ_INTERVAL_NANOS && isOutdated(nodeState))
                || (nanos >= UNMARKED_INTERVAL_NANOS && mayWriteMarker(nodeState) && isUnmarked())
                || (nanos >= WRITING_INTERVAL_NANOS
                        && mayWriteMarker(nodeState)
                        && nodeState.offset() != offsetAtLastRead);
    }

    /**
     * Returns whether a replica's link is down and the replica may have received writes since the last read. This is
     * possible even if the link was also down at that read.
     */
    private boolean isOutdated(ReportedNodeState nodeState) {
        return newest.orElseThrow().isOutdated(nodeState)
                || (nodeState.synced() && !nodeState.linkUp() && nodeState.offset() != offsetAtLastRead);
    }

    /**
     * Returns whether the data does not record the latest election yet. If all nodes crashed now, this data could not
     * be recognised as the newest.
     */
    public boolean isUnmarked() {
        return newest.flatMap(DataReport::history)
                .filter(history -> history.election() < election || history.survivedElection() < outlived)
                .isPresent();
    }

    /**
     * Returns the latest election after which the node's data was authoritative, whether or not the data records it.
     */
    public long newestElection() {
        return Math.max(Math.max(election, outlived), recordedElection());
    }

    /** Returns the latest election that the data itself records. */
    public long recordedElection() {
        return newest.flatMap(DataReport::history)
                .map(ReplicationHistory::newestElection)
                .orElse(0L);
    }

    /** Returns whether a probe has found the current process in sync with a primary. */
    public boolean hasSynced() {
        return hasSynced;
    }

    /**
     * Returns whether the end of the node's AOF is worth reading: the node receives no writes, and may be compared with
     * another. A replica whose link has only just gone down does not qualify, because a failover may need the CPU.
     */
    public static boolean isAtRest(ReportedNodeState nodeState, DataReport report) {
        return nodeState.role() == NodeRole.PRIMARY
                ? nodeState.isUnverified()
                : !nodeState.linkUp() && (!nodeState.synced() || report.linkDownSeconds() > 0);
    }

    /** Returns the latest data report. */
    public Optional<DataReport> newest() {
        return newest;
    }

    /**
     * Returns whether a restarted process may have less data than its predecessor, in which case a replica may have the
     * rest. This includes a process whose data has not been read yet, or cannot be dated.
     *
     * @param runId the run ID of the process
     */
    public boolean mayHaveLostData(String runId) {
        if (startedFromOlderRdb
                && lastState
                        .filter(nodeState -> nodeState.runId().equals(runId))
                        .isPresent()) {
            return true;
        }
        if (newest.isEmpty()) {
            return false;
        }
        Optional<ReplicationHistory> known = newest.get().history();
        if (known.isEmpty()) {
            return startedFromUnknownData
                    && lastState
                            .filter(nodeState -> nodeState.runId().equals(runId))
                            .isPresent();
        }
        return newest.get().runId().equals(runId)
                ? !known.get().covers(previousHistory)
                : known.get().last().isPresent();
    }

    /**
     * Returns whether the agent may write a history marker into the node's data. A restarted primary gets none until
     * its data is verified, because a new marker would make old data look new. A replica that
     * someone else has promoted gets none until it has a lease, so that its offset shows whether clients have written to it.
     */
    public boolean mayWriteMarker(ReportedNodeState nodeState) {
        return !needsApproval
                && nodeState.role() == NodeRole.PRIMARY
                && !nodeState.slots().isEmpty()
                && nodeState.configured()
                && !nodeState.fenced()
                && !nodeState.isUnverified();
    }

    /**
     * Returns the replication history for the next marker, which covers the primary's writes since the previous marker.
     * The history continues from this agent's last marker, even if {@code FUNCTION FLUSH} or {@code FUNCTION RESTORE}
     * has removed or replaced that marker.
     */
    public ReplicationHistory nextHistory(String replicationId, long offset) {
        String runId = newest.map(DataReport::runId).orElse("");
        ReplicationHistory nextHistory = lastMarker
                .filter(note ->
                        note.runId().equals(runId) && note.replicationId().equals(replicationId))
                .map(Marker::history)
                .or(() -> newest.flatMap(DataReport::history))
                .orElse(ReplicationHistory.NONE)
                .advancedTo(replicationId, offset, election)
                .withSurvivedElection(outlived);
        lastMarker = Optional.of(new Marker(runId, replicationId, nextHistory));
        return nextHistory;
    }
}
