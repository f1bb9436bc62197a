package io.slotkeeper.agent.node;

import io.slotkeeper.agent.node.ProbeRequests.Depth;
import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReplicaRequirement;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.resp.Keyspace;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;

/**
 * Builds the probe requests for the node and derives the node's state from the replies. Each {@link Depth} includes all
 * requests of the lower depths. Does no I/O; runs on the agent's event loop.
 */
public final class NodeProbe {
    private static final long RECENT_SECONDS = 60;

    private final NodeSettings settings;
    private final TopologyProbe topology;
    private final ProbeRequests requests;
    private InfoReply replication = InfoReply.parse("");
    private final ApplyErrors applyErrors = new ApplyErrors();
    private final Parking parking = new Parking();
    private Optional<ServerProcess> process = Optional.empty();
    private Optional<NodeProblem> unusable = Optional.empty();
    private long keys;
    private long expiredTimers;
    private NodeConfig config = NodeConfig.DEFAULTS;
    private boolean fenced;
    private boolean syncHeld;
    private boolean hasRequiredSettings;
    /** Whether the node can start a full sync regardless of {@code repl-diskless-sync-delay}. */
    private boolean ignoresSyncDelay;

    /**
     * Whether the node could have overwritten its replicas when the agent connected, and its full syncs have not been
     * blocked since.
     */
    private boolean mayNeedSyncBlock;
    /** Whether the command that blocks full syncs is in flight. */
    private boolean syncBlockPending;
    /** Whether a managed standalone server has restarted without a fence, and the agent's fence is not confirmed. */
    private boolean needsFence;

    private boolean parked;
    /** Whether a standalone server has just started as an unverified primary, and has not been told to park. */
    private boolean needsParking;

    private String knownRunId = "";
    /**
     * Whether the process was a primary when first seen shortly after its start, and has not replicated any data since.
     */
    private boolean holdsStartupData;
    /** Whether the process has reported its identity on this connection. */
    private boolean identified;

    private int priority = NodeCondition.DEFAULT_PRIORITY;

    private InfoReply server = InfoReply.parse("");

    /** Whether the previous connection led to another process. */
    private boolean restarted;

    private boolean configUnchanged;
    private boolean hasReplicated;

    NodeProbe(NodeSettings settings, TopologyProbe topology) {
        this.settings = settings;
        this.topology = topology;
        this.requests = new ProbeRequests(topology);
    }

    /** Forgets the process identity, because a different process may reply on the new connection. */
    void onNewConnection() {
        identified = false;
    }

    /** Returns the requests for a probe. Pass their replies to {@link #read}. */
    List<RedisRequest> requests(Depth depth) {
        return requests.of(depth);
    }

    /** Returns whether these are the replies to a probe of depth {@link Depth#FULL}. */
    boolean isFull(List<NodeReply> replies) {
        return replies.size() == requests.of(Depth.FULL).size();
    }

    /** Processes the replies to {@link #requests}. */
    ProbeOutcome read(List<NodeReply> replies) {
        for (NodeReply reply : replies) {
            Optional<ProbeOutcome> refused = outcomeOfError(reply);
            if (refused.isPresent()) {
                return refused.get();
            }
        }
        try {
            return readAll(replies);
        } catch (IllegalArgumentException e) {
            return ProbeOutcome.unusable(NodeProblem.NOT_REDIS, false);
        }
    }

    TopologyProbe topology() {
        return topology;
    }

    /** Returns whether the node is importing keys from another node. Restoring a single key may take a long time. */
    boolean isImporting() {
        return topology.clusterNodes()
                .filter(nodes -> !nodes.myself().importingSlots().isEmpty())
                .isPresent();
    }

    /** Returns the node's reported state; empty before the first complete probe. */
    Optional<ReportedNodeState> nodeState() {
        return topology.position().map(this::nodeState);
    }

    /**
     * Returns whether the caller must block the node's full syncs now. If so, the reported state shows them as blocked
     * immediately, so that the leader does not act on unverified data.
     *
     * <p>This applies to a managed primary that has just started, because its redis.conf may lack the boot guard.
     */
    boolean tryBeginSyncBlock() {
        if (!mayNeedSyncBlock || !(parked || config.noFailover() || settings.isManaged())) {
            return false;
        }
        mayNeedSyncBlock = false;
        syncBlockPending = mayOverwriteReplicas() || hasInheritedGuard();
        return syncBlockPending;
    }

    /**
     * Called when the node has replied to the command that blocks full syncs, or is lost. All earlier probes have been
     * answered by then.
     */
    void onSyncBlockEnded() {
        syncHeld |= syncBlockPending;
        config = syncBlockPending ? config.withSyncGuard(SyncGuard.UNVERIFIED) : config;
        syncBlockPending = false;
    }

    /** Returns whether the caller must fence a new process now. The reported state already shows it as fenced. */
    boolean needsFence() {
        return needsFence;
    }

    /** Called when the node has replied to that fence, or is lost. All earlier probes have been answered by then. */
    void onFenceEnded(boolean confirmed) {
        fenced |= needsFence && confirmed;
        needsFence = false;
    }

    /** Returns whether the caller must park the node now. */
    boolean tryBeginParking() {
        if (!needsParking) {
            return false;
        }
        needsParking = false;
        parking.onParking(knownRunId);
        return true;
    }

    /** Returns whether the node is still parked although its data is verified. */
    boolean needsUnparking() {
        return parked && !syncHeld && !syncBlockPending;
    }

    /** Returns whether the agent may change the sync guard by itself. An observed standalone server is left alone. */
    boolean mayKeepSyncGuard() {
        return !topology.isStandalone() || settings.isManaged();
    }

    /**
     * Returns whether the node is a primary that owns keys, has just started from whatever was on its disk, and would
     * serve a full sync. Its replicas may hold data that it has lost.
     */
    private boolean mayOverwriteReplicas() {
        return (parked || mayHaveStartupRole())
                && replication.isPrimary()
                && (!syncHeld || ignoresSyncDelay)
                && topology.position().filter(own -> !own.slots().isEmpty()).isPresent();
    }

    /**
     * Returns whether {@code CONFIG REWRITE} saved the guard state of an earlier process. That state does not apply to
     * this process's data.
     */
    private boolean hasInheritedGuard() {
        SyncGuard guard = SyncGuard.of(config.syncDelaySeconds());
        return hasBootSettings()
                && (guard == SyncGuard.ELECTED || guard == SyncGuard.FENCED || guard == SyncGuard.BARRED);
    }

    /** Adds what the leader needs to know about the node's replication, besides its state. */
    NodeCondition addReplication(NodeCondition condition, OptionalInt priorityOverride) {
        return condition
                .withReplication(priorityOverride.orElse(priority), replication.acknowledgingReplicas())
                .withStream(replication.responsiveReplicas(), applyErrors())
                .withSyncRequested(replication.hasWaitingReplica());
    }

    Optional<String> primaryAddress() {
        return replication.primaryAddress();
    }

    long expiredTimers() {
        return expiredTimers;
    }

    int applyErrors() {
        return replication.isReplica() ? applyErrors.count() : 0;
    }

    /** Returns the server process; empty until it has answered a complete probe. */
    Optional<ServerProcess> process() {
        return process;
    }

    /**
     * Returns whether a client that may have an RDB is waiting for one. No server may have that of a group's replica: it could
     * be the primary, restarted with an outdated {@code replicaof} line.
     */
    boolean isSyncRequested() {
        return (topology.isStandalone() && replication.isReplica())
                ? replication.hasWaitingTool()
                : replication.hasWaitingReplica();
    }

    boolean hasPreviousStream() {
        return !replication.resumed().replicationId().isEmpty();
    }

    /**
     * Returns whether the server announces a takeover only after the enclosing transaction. Observed with Valkey 9.0
     * and 9.1.
     */
    boolean isValkeyWith(Capability capability) {
        return server.isValkey() && server.supports(capability);
    }

    /** Returns the process details that the node reported on this connection. */
    Optional<NodeProcess.ProcessInfo> processInfo() {
        return identified && server.has("run_id")
                ? Optional.of(new NodeProcess.ProcessInfo(
                        server.text("run_id"),
                        server.number("process_id", 0),
                        (int) server.number("tcp_port", 0),
                        server.number("uptime_in_seconds", 0)))
                : Optional.empty();
    }

    private Optional<ProbeOutcome> outcomeOfError(NodeReply reply) {
        if (!reply.isError()) {
            return Optional.empty();
        }
        if (reply.isError("LOADING")) {
            return Optional.of(ProbeOutcome.LOADING);
        }
        if (reply.isError("BUSY")) {
            return Optional.of(ProbeOutcome.BUSY);
        }
        return problem(reply).map(problem -> ProbeOutcome.unusable(problem, false));
    }

    private Optional<NodeProblem> problem(NodeReply reply) {
        if (reply.isError("NOAUTH") || reply.isError("WRONGPASS")) {
            return Optional.of(NodeProblem.WRONG_PASSWORD);
        }
        if (reply.isError("NOPERM")) {
            return Optional.of(NodeProblem.NO_PERMISSION);
        }
        return topology.problemOfError(reply);
    }

    private ProbeOutcome readAll(List<NodeReply> replies) {
        if (topology.isLoading(requests.lightTopology(replies))) {
            return ProbeOutcome.LOADING;
        }
        List<NodeReply> details = requests.processDetails(replies);
        if (!details.isEmpty()) {
            onInitialProbe(
                    details.get(0).info(),
                    details.get(1).info(),
                    requests.stats(replies).info());
            identified = true;
            unusable = serverProblem().or(() -> configProblem(requests.settings(replies)));
        }
        if (!identified) {
            return ProbeOutcome.BUSY;
        }
        if (unusable.isPresent()) {
            return ProbeOutcome.unusable(unusable.get(), false);
        }
        readReplication(replies.get(0).info());
        boolean newProcess = !server.text("run_id").equals(knownRunId);
        if (!details.isEmpty()) {
            recordStartupRole();
        }
        if (!replication.synced()) {
            applyErrors.onDataReplaced();
        }
        holdsStartupData &= !replication.hasReplicatedData();
        keys = Keyspace.parse(replies.get(1).text()).keys();
        expiredTimers = TimerRequests.expiredIn(replies.get(2));
        topology.readLight(requests.lightTopology(replies), replication);
        Map<String, String> reportedSettings = new HashMap<>();
        if (!details.isEmpty() || isFull(replies)) {
            requests.settings(replies).forEach(reply -> reportedSettings.putAll(reply.fields()));
            topology.readFull(requests.fullTopology(replies), server, reportedSettings);
            readConfig(reportedSettings, newProcess);
            applyErrors.onStats(requests.stats(replies).info(), newProcess);
        }
        if (!details.isEmpty()) {
            mayNeedSyncBlock = mayOverwriteReplicas() || hasInheritedGuard();
            needsFence = !fenced && (parked || (topology.isStandalone() && settings.isManaged() && restarted));
            recordProcess(details.get(2), details.get(3), reportedSettings);
        }
        boolean withoutSlots = keys > 0
                && replication.isPrimary()
                && topology.clusterNodes()
                        .filter(all ->
                                all.lines().size() == 1 && all.ownership().isEmpty())
                        .isPresent();
        return withoutSlots ? ProbeOutcome.unusable(NodeProblem.DATA_WITHOUT_SLOTS, true) : ProbeOutcome.UP;
    }

    private void readReplication(InfoReply reported) {
        parked = topology.isStandalone() && reported.isParked();
        replication = parked ? parking.asPrimary(reported, server.text("run_id")) : reported;
    }

    private void recordProcess(NodeReply logFile, NodeReply directory, Map<String, String> reportedSettings) {
        if (process.filter(known -> known.runId().equals(knownRunId)).isPresent()) {
            return;
        }
        boolean guarded = parked || (fenced && syncHeld && !ignoresSyncDelay);
        needsParking = topology.isStandalone()
                && replication.isPrimary()
                && !parked
                && (needsFence || (guarded && hasBootSettings()));
        Map<String, String> bootSettings = Map.of(
                FenceValue.SETTING, reportedSettings.getOrDefault(FenceValue.SETTING, ""),
                SyncGuard.SETTING, reportedSettings.getOrDefault(SyncGuard.SETTING, ""));
        BootGuard guard = guarded ? BootGuard.PRESENT : BootGuard.MISSING;
        process = Optional.of(ServerProcess.of(
                server,
                directory.fields().getOrDefault("dir", ""),
                logFile.fields().getOrDefault("logfile", ""),
                hasBootSettings() ? guard : BootGuard.UNKNOWN,
                hasBootSettings() ? bootSettings : Map.of()));
    }

    /**
     * Records the role in which a new process started. A promoted replica also has a second replication ID, but lacks
     * none of that history.
     */
    private void recordStartupRole() {
        if (!server.text("run_id").equals(knownRunId)) {
            knownRunId = server.text("run_id");
            holdsStartupData = (parked || mayHaveStartupRole()) && replication.isPrimary();
        }
    }

    private void readConfig(Map<String, String> reported, boolean newProcess) {
        Map<String, String> reportedSettings = new HashMap<>(reported);
        if (newProcess) {
            settings.onNewProcess(
                    SyncGuard.parse(reported.getOrDefault(SyncGuard.SETTING, "")) == SyncGuard.UNVERIFIED);
        }
        String minReplicas = reportedSettings.getOrDefault(FenceValue.SETTING, "");
        String maxLag = reportedSettings.getOrDefault(NodeSettings.MAX_LAG, "");
        fenced = FenceValue.isFence(minReplicas) && !NodeSettings.isOff(maxLag);
        settings.recordMinReplicas(minReplicas);
        settings.recordMaxLag(maxLag);
        reportedSettings.put(FenceValue.SETTING, Integer.toString(settings.requiredReplicas()));
        settings.nodeTimeout()
                .ifPresent(regularTimeout -> reportedSettings.put(NodeSettings.NODE_TIMEOUT, regularTimeout));
        config = NodeConfig.of(reportedSettings);
        priority = priorityIn(reportedSettings);
        hasRequiredSettings = topology.hasRequiredSettings(reportedSettings);
        if (hasRequiredSettings && (!topology.isStandalone() || settings.isConfigured(knownRunId))) {
            settings.managed(true);
        }
        syncHeld = SyncGuard.of(config.syncDelaySeconds()).awaitsLeader();
        ignoresSyncDelay = !config.disklessSync()
                || !reportedSettings
                        .getOrDefault(NodeSettings.SYNC_MAX_REPLICAS, "0")
                        .equals("0");
    }

    private Optional<NodeProblem> serverProblem() {
        if (!server.has("redis_version") || !server.has("run_id")) {
            return Optional.of(NodeProblem.NOT_REDIS);
        }
        return server.supports(Capability.FENCES_SCRIPTS)
                ? Optional.empty()
                : Optional.of(NodeProblem.UNSUPPORTED_VERSION);
    }

    /**
     * Detects settings that make the node unusable. A node whose {@code CONFIG} command is renamed cannot be fenced.
     * That case is reported as {@code NO_PERMISSION}, because leaders of earlier releases could not decode a new value.
     */
    private Optional<NodeProblem> configProblem(List<NodeReply> settingReplies) {
        if (settingReplies.stream().anyMatch(NodeReply::isError)) {
            return Optional.of(NodeProblem.NO_PERMISSION);
        }
        return topology.problemOfSettings(settingReplies.getLast());
    }

    private ResumePoint resumed() {
        return holdsStartupData ? replication.resumed() : ResumePoint.UNKNOWN;
    }

    /**
     * Returns the replication offset. A Redis 6.2 replica reports offset 1 once it has given up on a partial resync,
     * even if it holds data.
     */
    private long offset() {
        boolean offsetWasReset = keys > 0
                && replication.ownOffset() > replication.offset()
                && server.has("redis_version")
                && !server.supports(Capability.KEEPS_REPLICA_OFFSET);
        return offsetWasReset ? replication.ownOffset() : replication.offset();
    }

    private ReportedNodeState nodeState(TopologyProbe.Position self) {
        boolean primary = replication.isPrimary();
        return new ReportedNodeState(
                self.id(),
                server.text("run_id"),
                server.text("redis_version"),
                primary ? NodeRole.PRIMARY : NodeRole.REPLICA,
                primary ? Optional.empty() : self.followed(),
                replication.text("master_replid"),
                offset(),
                replication.linkUp(),
                replication.synced(),
                keys,
                self.configEpoch(),
                self.slots(),
                self.viewDigest(),
                self.knownNodes(),
                self.anomalies(),
                topology.isServing(),
                fenced || needsFence || parked,
                syncHeld || syncBlockPending,
                settings.isConfigured(server.text("run_id")) && hasRequiredSettings,
                syncBlockPending ? config.withSyncGuard(SyncGuard.UNVERIFIED) : config,
                new ReplicaRequirement(settings.requiredReplicas(), replication.goodReplicas()),
                resumed());
    }

    /** Processes {@code INFO server}, {@code INFO commandstats} and {@code INFO stats} from a new connection. */
    private void onInitialProbe(InfoReply current, InfoReply commandStats, InfoReply stats) {
        String before = server.text("run_id");
        restarted = !before.isEmpty() && !before.equals(current.text("run_id"));
        server = current;
        hasReplicated = stats.number("total_net_repl_input_bytes", 0) > 0; // Redis 6.2 lacks the field.
        // Redis 6.2 does not count subcommands, and its CONFIG counter includes the agent's own CONFIG GET calls.
        configUnchanged = commandStats.has("cmdstat_config|get")
                && !commandStats.has("cmdstat_config|set")
                && !commandStats.has("cmdstat_config|resetstat");
    }

    /** Returns whether the process may have just started in its current role. One that has replicated and is a primary was promoted. */
    private boolean mayHaveStartupRole() {
        return restarted || (server.number("uptime_in_seconds", Long.MAX_VALUE) < RECENT_SECONDS && !hasReplicated);
    }

    /** Returns whether the settings read on connecting are certain to be those that the process started with. */
    private boolean hasBootSettings() {
        return restarted || configUnchanged;
    }

    /**
     * The result of an answered probe.
     *
     * @param process {@link ProcessState#UP} or {@link ProcessState#LOADING}
     * @param problem the reason why the node cannot be used
     * @param complete whether the probe read everything, so that {@link NodeProbe} has a new view
     */
    record ProbeOutcome(ProcessState process, NodeProblem problem, boolean complete) {
        static final ProbeOutcome UP = new ProbeOutcome(ProcessState.UP, NodeProblem.NONE, true);
        /** A script or a long command blocks the node. The previously reported state stays in effect. */
        static final ProbeOutcome BUSY = new ProbeOutcome(ProcessState.UP, NodeProblem.NONE, false);

        static final ProbeOutcome LOADING = new ProbeOutcome(ProcessState.LOADING, NodeProblem.NONE, false);

        static ProbeOutcome unusable(NodeProblem problem, boolean complete) {
            return new ProbeOutcome(ProcessState.UP, problem, complete);
        }
    }

    /**
     * Counts the commands of its primary that a replica has failed to apply, for example because it has fewer databases or
     * lacks a module. Such a replica keeps its link, advances its offset and answers {@code WAIT}. Does no I/O.
     *
     * <p>The server's counter covers the whole life of the process. Errors from before the replica's current data do not count.
     */
    private static final class ApplyErrors {
        private static final long MAX_COUNT = 999_999_999;

        private long total;
        private long earlier;
        private boolean dataReplaced;

        /** Records that the errors so far no longer matter: the node is not a replica, or has yet to complete a sync. */
        void onDataReplaced() {
            dataReplaced = true;
        }

        /** Processes a reply to {@code INFO stats}. The counter restarts with the process, and with {@code CONFIG RESETSTAT}. */
        void onStats(InfoReply stats, boolean newProcess) {
            long current = stats.number("unexpected_error_replies", 0);
            if (newProcess) {
                earlier = dataReplaced ? current : 0;
            } else if (current < total) {
                earlier = 0;
            } else if (dataReplaced) {
                earlier = total;
            }
            total = current;
            dataReplaced = false;
        }

        int count() {
            return (int) Math.min(total - earlier, MAX_COUNT);
        }
    }

    /** Returns the priority among a server's settings, or the default if they lack it. */
    private static int priorityIn(Map<String, String> settings) {
        String value = settings.getOrDefault("replica-priority", "");
        return value.matches("[0-9]{1,18}")
                ? (int) Math.min(Long.parseLong(value), NodeCondition.MAX_PRIORITY)
                : NodeCondition.DEFAULT_PRIORITY;
    }
}
