package io.slotkeeper.agent.node;

import io.slotkeeper.agent.process.NodeProcess;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.FenceValue;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.NodeView;
import io.slotkeeper.core.protocol.Redundancy;
import io.slotkeeper.core.protocol.Resumed;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.resp.Keyspace;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The questions to the node, and what its answers say together. Each depth asks all that the lesser ones ask, and more.
 * No I/O; all on the agent's event loop.
 */
public final class NodeProbe {
    /** How much to ask. */
    public enum Depth {
        /** Role, offset, keys and the driver's light requests: every heartbeat. */
        LIGHT,
        /** The topology and the settings too: when they may have changed, after commands, and every second. */
        FULL,
        /** The process too: on a new connection. */
        CONNECT
    }

    private static final List<Request> LIGHT = List.of(NodeRequests.INFO_REPLICATION, NodeRequests.INFO_KEYSPACE);
    private static final List<Request> SETTINGS =
            List.of(NodeRequests.configGet("min-replicas-*"), NodeRequests.configGet("repl*"));
    private static final List<Request> PROCESS = List.of(
            NodeRequests.of("INFO", "server"),
            NodeRequests.of("INFO", "commandstats"),
            NodeRequests.configGet("logfile"),
            NodeRequests.configGet("dir"));

    private final NodeSettings settings;
    private final TopologyProbe topology;
    private final List<Request> requests;
    /** The positions in {@link #requests} at which a light probe ends, the settings begin, and a full probe ends. */
    private final int lightEnd;

    private final int settingsStart;
    private final int fullEnd;
    private InfoReply replication = InfoReply.parse("");
    private final ProcessStart start = new ProcessStart();
    private Optional<ServerProcess> process = Optional.empty();
    private Optional<NodeProblem> unusable = Optional.empty();
    private long keys;
    private NodeConfig config = NodeConfig.DEFAULTS;
    private boolean fenced;
    private boolean syncHeld;
    private boolean asRequired;
    /** It begins full copies whatever the delay is. */
    private boolean feedsAtOnce;

    /** It could have overwritten its replicas when it was greeted, and has not been told to hold back since. */
    private boolean mayNeedHold;
    /** It is being told. */
    private boolean holding;

    private String knownRun = "";
    /** The process was a primary when it was first seen, soon after its start, and has copied no other data since. */
    private boolean holdsWhatItRead;
    /** The process at the other end of this connection has said who it is. */
    private boolean introduced;

    NodeProbe(NodeSettings settings, TopologyProbe topology) {
        this.settings = settings;
        this.topology = topology;
        List<Request> all = new ArrayList<>(LIGHT);
        all.addAll(topology.lightRequests());
        lightEnd = all.size();
        all.addAll(topology.fullRequests());
        settingsStart = all.size();
        all.addAll(SETTINGS);
        all.add(topology.settingsRequest());
        fullEnd = all.size();
        all.addAll(PROCESS);
        requests = List.copyOf(all);
    }

    /** Another process may answer from now on. */
    void newConnection() {
        introduced = false;
    }

    /** What to send, to be answered into {@link #read}. */
    List<Request> requests(Depth depth) {
        return switch (depth) {
            case LIGHT -> requests.subList(0, lightEnd);
            case FULL -> requests.subList(0, fullEnd);
            case CONNECT -> requests;
        };
    }

    /** Whether these are the replies to a probe of depth {@link Depth#FULL}. */
    boolean isFull(List<NodeReply> replies) {
        return replies.size() == fullEnd;
    }

    /** Takes the answers to {@link #requests}. */
    ProbeOutcome read(List<NodeReply> replies) {
        for (NodeReply reply : replies) {
            Optional<ProbeOutcome> refused = refusal(reply);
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

    /** What the node said, once it has said all. */
    Optional<NodeView> view() {
        return topology.position().map(this::view);
    }

    /** What the node believes of the cluster. */
    public Optional<ClusterNodesReply> nodes() {
        return topology.clusterNodes();
    }

    /** Whether keys of another node are on their way here. One of them may take long to restore. */
    boolean isImporting() {
        return topology.isImporting();
    }

    /** Whether the topology may have changed since it was last read. */
    boolean stale() {
        return topology.isStale();
    }

    /**
     * Whether the node is to be told now to hold back copies; then the view says at once that it does, so that nobody acts on its data before.
     * That is so for a primary that has just started, unless it is none of Slotkeeper's business: its redis.conf need not say that.
     */
    boolean claimHold() {
        if (!mayNeedHold || !(config.noFailover() || settings.isInCharge())) {
            return false;
        }
        mayNeedHold = false;
        holding = mayOverwriteReplicas() || hasInheritedGuard();
        return holding;
    }

    /** The node has answered that, or is lost; questions that were asked before it have been answered too. */
    void holdEnded() {
        syncHeld |= holding;
        config = holding ? config.withSyncGuard(SyncGuard.UNVERIFIED) : config;
        holding = false;
    }

    /** A primary that is responsible for keys and whose process has just started, from whatever is on its disk. */
    private boolean mayOverwriteReplicas() {
        return start.isRecent() && replication.isPrimary() && (!syncHeld || feedsAtOnce) && topology.ownsKeys();
    }

    /** CONFIG REWRITE has saved a guard state of an earlier process, which says nothing about the data of this one. */
    private boolean hasInheritedGuard() {
        SyncGuard guard = SyncGuard.of(config.syncDelaySeconds());
        return start.hasBootSettings() && (guard == SyncGuard.ELECTED || guard == SyncGuard.FENCED);
    }

    /** The server process, once it has answered everything. */
    Optional<ServerProcess> process() {
        return process;
    }

    /** A client has asked this node for an RDB and has not received it yet. */
    boolean isSyncRequested() {
        return replication.hasWaitingReplica();
    }

    /** Seen with Valkey 9.0 and 9.1. */
    boolean announcesAfterTransaction() {
        return start.server().isValkey() && start.server().offers(Capability.ANNOUNCES_AFTER_TRANSACTION);
    }

    /** What the node said of its process on this connection. */
    Optional<NodeProcess.Introduction> introduction() {
        return introduced && start.server().has("run_id")
                ? Optional.of(new NodeProcess.Introduction(
                        start.server().text("run_id"),
                        start.server().number("process_id", 0),
                        (int) start.server().number("tcp_port", 0),
                        start.server().number("uptime_in_seconds", 0)))
                : Optional.empty();
    }

    private Optional<ProbeOutcome> refusal(NodeReply reply) {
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
        if (replies.size() > fullEnd) {
            start.onGreeting(
                    InfoReply.parse(replies.get(fullEnd).text()),
                    InfoReply.parse(replies.get(fullEnd + 1).text()));
            introduced = true;
            unusable = serverProblem().or(() -> configProblem(replies));
        }
        if (!introduced) {
            return ProbeOutcome.BUSY;
        }
        if (unusable.isPresent()) {
            return ProbeOutcome.unusable(unusable.get(), false);
        }
        replication = InfoReply.parse(replies.get(0).text());
        if (replies.size() > fullEnd) {
            noteRole();
        }
        holdsWhatItRead &= !replication.hasCopied();
        keys = Keyspace.parse(replies.get(1).text()).keys();
        topology.readLight(replies.subList(LIGHT.size(), lightEnd), replication);
        if (replies.size() >= fullEnd) {
            Map<String, String> told = new HashMap<>();
            settingsAmong(replies).forEach(reply -> told.putAll(reply.fields()));
            topology.readFull(replies.subList(lightEnd, settingsStart), start.server(), told);
            readConfig(told);
        }
        if (replies.size() > fullEnd) {
            mayNeedHold = mayOverwriteReplicas() || hasInheritedGuard();
            noteProcess(replies.get(fullEnd + 2), replies.get(fullEnd + 3));
        }
        Optional<NodeProblem> problem =
                keys > 0 && replication.isPrimary() ? topology.problemOfData() : Optional.empty();
        return problem.isPresent() ? ProbeOutcome.unusable(problem.get(), true) : ProbeOutcome.UP;
    }

    private void noteProcess(NodeReply logFile, NodeReply directory) {
        if (process.filter(known -> known.runId().equals(knownRun)).isPresent()) {
            return;
        }
        boolean guarded = fenced && syncHeld && !feedsAtOnce;
        BootGuard guard = guarded ? BootGuard.PRESENT : BootGuard.MISSING;
        process = Optional.of(ServerProcess.of(
                start.server(),
                directory.fields().getOrDefault("dir", ""),
                logFile.fields().getOrDefault("logfile", ""),
                start.hasBootSettings() ? guard : BootGuard.UNKNOWN));
    }

    /** A replica that is promoted has a second history too, of which it lacks nothing. */
    private void noteRole() {

        if (!start.server().text("run_id").equals(knownRun)) {
            knownRun = start.server().text("run_id");
            holdsWhatItRead = start.isRecent() && replication.isPrimary();
        }
    }

    private void readConfig(Map<String, String> told) {
        String minReplicas = told.getOrDefault(FenceValue.SETTING, "");
        String maxLag = told.getOrDefault(NodeSettings.MAX_LAG, "");
        fenced = FenceValue.isFence(minReplicas) && !NodeSettings.isOff(maxLag);
        settings.noteMinReplicas(minReplicas);
        settings.noteMaxLag(maxLag);
        told.put(FenceValue.SETTING, Integer.toString(settings.requiredReplicas()));
        settings.nodeTimeout().ifPresent(counts -> told.put(NodeSettings.NODE_TIMEOUT, counts));
        config = NodeConfig.of(told);
        asRequired = NodeConfig.areAsRequired(told);
        if (asRequired) {
            settings.inCharge(true);
        }
        syncHeld = SyncGuard.of(config.syncDelaySeconds()).awaitsLeader();
        feedsAtOnce = !config.disklessSync()
                || !told.getOrDefault(NodeSettings.SYNC_AT_ONCE, "0").equals("0");
    }

    private Optional<NodeProblem> serverProblem() {
        if (!start.server().has("redis_version") || !start.server().has("run_id")) {
            return Optional.of(NodeProblem.NOT_REDIS);
        }
        return start.server().offers(Capability.FENCES_SCRIPTS)
                ? Optional.empty()
                : Optional.of(NodeProblem.UNSUPPORTED_VERSION);
    }

    private List<NodeReply> settingsAmong(List<NodeReply> replies) {
        return replies.subList(settingsStart, fullEnd);
    }

    /** A node whose CONFIG is renamed cannot be fenced. That problem has no name of its own, because earlier leaders could not read one. */
    private Optional<NodeProblem> configProblem(List<NodeReply> replies) {
        if (settingsAmong(replies).stream().anyMatch(NodeReply::isError)) {
            return Optional.of(NodeProblem.NO_PERMISSION);
        }
        return topology.problemOfSettings(replies.get(fullEnd - 1));
    }

    private Resumed resumed() {
        return holdsWhatItRead ? replication.resumed() : Resumed.UNKNOWN;
    }

    /** A replica of Redis 6.2 tells 1 once it has given up going on where it stopped, whatever it holds. */
    private long offset() {
        boolean forgets = keys > 0
                && replication.ownOffset() > replication.offset()
                && start.server().has("redis_version")
                && !start.server().offers(Capability.KEEPS_REPLICA_OFFSET);
        return forgets ? replication.ownOffset() : replication.offset();
    }

    private NodeView view(TopologyProbe.Position self) {
        boolean primary = replication.isPrimary();
        return new NodeView(
                self.id(),
                start.server().text("run_id"),
                start.server().text("redis_version"),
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
                self.looseEnds(),
                topology.isServing(),
                fenced,
                syncHeld || holding,
                settings.isConfigured(start.server().text("run_id")) && asRequired,
                holding ? config.withSyncGuard(SyncGuard.UNVERIFIED) : config,
                new Redundancy(settings.requiredReplicas(), replication.replicasInTime()),
                resumed());
    }
}
