package io.slotkeeper.core.observation;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.FailureDetector;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentLeaseStatus;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.protocol.FencingToken;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.ReportedNodeState;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** Stores the latest {@link Heartbeat} of each agent. Like the failure detector, this state survives leader changes. */
public final class AgentHeartbeats {
    private final FailureDetector detector;
    private final Map<String, Latest> latest = new HashMap<>();
    /** The highest leader fencing token that each agent reports having accepted. */
    private final Map<String, Long> fencingTokens = new HashMap<>();

    /** The highest of {@link #fencingTokens}, which every decision reads. */
    private long highestFencingToken;

    /** The cached result of {@link #areLocalConfigsEqual}; empty after a node condition has changed. */
    private Optional<Boolean> localConfigsMatch = Optional.empty();

    /** The cached result of {@link #haveSameReleaseAndBootGuard}; empty after a node condition has changed. */
    private Optional<Boolean> releasesMatchAndGuarded = Optional.empty();

    /**
     * The latest state of one agent.
     *
     * @param data the latest data report; kept across an agent restart, until the new agent process sends one
     * @param dataNanos when the data report last changed; it changes every second because it contains the uptime
     */
    private record Latest(Heartbeat heartbeat, Optional<DataReport> data, long dataNanos) {}

    AgentHeartbeats(FailureDetector detector) {
        this.detector = detector;
    }

    /**
     * Stores a heartbeat that the failure detector has already processed. Returns false if the heartbeat is outdated,
     * or if another agent process holds the agent's name.
     */
    public boolean accept(Heartbeat heartbeat, Moment now) {
        AgentReport report = heartbeat.report();
        String agent = report.identity().name();
        long token = heartbeat.leaseStatus().map(AgentLeaseStatus::highestTerm).orElse(0L);
        fencingTokens.merge(agent, token, Math::max);
        highestFencingToken = Math.max(highestFencingToken, token);
        if (detector.session(agent)
                        .filter(session -> session.isSameAgentProcess(report))
                        .isEmpty()
                || latest(report.identity())
                        .filter(last -> last.report().sequence() >= report.sequence())
                        .isPresent()) {
            return false;
        }
        Latest before = latest.get(agent);
        boolean newData = before == null
                || (heartbeat.data().isPresent() && !heartbeat.data().equals(before.data));
        latest.put(
                agent,
                newData
                        ? new Latest(heartbeat, heartbeat.data(), now.nanos())
                        : new Latest(heartbeat, before.data, before.dataNanos));
        if (before == null || !before.heartbeat.condition().equals(heartbeat.condition())) {
            conditionsChanged();
        }
        return true;
    }

    /** Returns the latest heartbeat of the given agent process. */
    public Optional<Heartbeat> latest(AgentIdentity agent) {
        return Optional.ofNullable(latest.get(agent.name()))
                .map(Latest::heartbeat)
                .filter(heartbeat -> heartbeat.report().identity().instance().equals(agent.instance()));
    }

    /** Returns whether the node's last known agent supports lease timers. */
    public boolean supportsTimers(Node node) {
        Latest last = latest.get(node.agent());
        return last != null && last.heartbeat.level() >= FeatureLevel.V0_5;
    }

    /** Returns whether a new data report for the node has arrived at or after the given time. */
    public boolean hasDataSince(Node node, long nanos) {
        Latest last = latest.get(node.agent());
        return last != null && last.data.isPresent() && last.dataNanos - nanos >= 0;
    }

    /**
     * Returns whether the node's last known process has the capability. Falls back to the server version if no
     * heartbeat has listed the capabilities of that process.
     */
    public boolean hasCapability(Node node, Capability capability) {
        Optional<AgentReport> report = detector.session(node.agent()).map(AgentSession::report);
        return report.flatMap(AgentReport::nodeState)
                .filter(nodeState -> nodeState.id().equals(node.id()))
                .filter(nodeState -> latest(report.get().identity())
                        .filter(last -> last.report()
                                .nodeState()
                                .map(ReportedNodeState::runId)
                                .equals(Optional.of(nodeState.runId())))
                        .flatMap(Heartbeat::capabilities)
                        .map(capabilities -> capabilities.has(capability))
                        .orElseGet(() -> nodeState.implies(capability)))
                .isPresent();
    }

    private Stream<NodeCondition> conditions() {
        return latest.values().stream().flatMap(last -> last.heartbeat.condition().stream());
    }

    private void conditionsChanged() {
        localConfigsMatch = Optional.empty();
        releasesMatchAndGuarded = Optional.empty();
    }

    /**
     * Returns whether all nodes have the same ACL users and function libraries, and no node has rejected a managed
     * user, setting or function. Agents that have not reported this information are ignored.
     */
    public boolean areLocalConfigsEqual() {
        if (localConfigsMatch.isEmpty()) {
            localConfigsMatch = Optional.of(areEqual(NodeCondition::users)
                    && areEqual(NodeCondition::userRules)
                    && areEqual(NodeCondition::libraries)
                    && conditions()
                            .allMatch(
                                    condition -> condition.refusedDeclarations().isEmpty()));
        }
        return localConfigsMatch.get();
    }

    /** Returns whether all agents report the same server release, and no agent reports a missing boot guard. */
    public boolean haveSameReleaseAndBootGuard() {
        if (releasesMatchAndGuarded.isEmpty()) {
            long releases = conditions()
                    .flatMap(condition -> condition.release().stream())
                    .distinct()
                    .count();
            releasesMatchAndGuarded = Optional.of(
                    releases <= 1 && conditions().noneMatch(condition -> condition.bootGuard() == BootGuard.MISSING));
        }
        return releasesMatchAndGuarded.get();
    }

    private boolean areEqual(Function<NodeCondition, Optional<SortedMap<String, String>>> kind) {
        return conditions().map(kind).flatMap(Optional::stream).distinct().count() <= 1;
    }

    /** Returns the highest leader fencing token that any agent reports having accepted. */
    long highestFencingToken() {
        return highestFencingToken;
    }

    long fencingTokenOf(Node node) {
        return fencingTokens.getOrDefault(node.agent(), 0L);
    }

    /** Returns the highest generation that an agent reports and that a coordinator can have begun. */
    long highestGeneration() {
        return fencingTokens.values().stream()
                .mapToLong(FencingToken::generation)
                .filter(generation -> generation < FencingToken.GENERATION_LIMIT)
                .max()
                .orElse(0);
    }

    void forget(String agent) {
        fencingTokens.remove(agent);
        highestFencingToken = fencingTokens.values().stream().reduce(0L, Math::max);
        latest.remove(agent);
        conditionsChanged();
    }

    /** Returns the data report that matches the node's current process and replication ID, if there is one. */
    Optional<DataReport> dataOf(Node node, Optional<AgentSession> session) {
        return session.flatMap(s -> s.report().nodeState())
                .flatMap(nodeState -> dataOf(node.agent()).filter(data -> data.isAbout(nodeState)));
    }

    private Optional<DataReport> dataOf(String agent) {
        return Optional.ofNullable(latest.get(agent)).flatMap(Latest::data);
    }

    /** Returns whether the stored data report is outdated because the node has a new process or replication ID. */
    public boolean isDataAwaited(AgentSession session) {
        return dataOf(session.report().identity().name())
                .filter(data ->
                        session.report().nodeState().filter(data::isAbout).isEmpty())
                .isPresent();
    }

    Optional<NodeCondition> conditionOf(AgentSession session) {
        return latest(session.report().identity()).flatMap(Heartbeat::condition);
    }
}
