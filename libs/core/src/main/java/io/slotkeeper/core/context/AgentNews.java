package io.slotkeeper.core.context;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.FailureDetector;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentNote;
import io.slotkeeper.core.protocol.AgentReport;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.Heartbeat;
import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeView;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;
import java.util.stream.Stream;

/** The latest {@link Heartbeat} of each agent. It outlives leaderships, as the failure detector does. */
public final class AgentNews {
    private final FailureDetector detector;
    private final Map<String, Latest> latest = new HashMap<>();
    private long obeyed;

    /** Empty when a condition has changed since they were compared. */
    private Optional<Boolean> alike = Optional.empty();

    /** Empty when a condition has changed since the processes were checked. */
    private Optional<Boolean> alikeAndGuarded = Optional.empty();

    /**
     * An agent's entry.
     *
     * @param data kept across a restart of the agent, until the new process has read it
     * @param dataNanos when the data section last changed; the uptime in it changes every second
     */
    private record Latest(Heartbeat heartbeat, Optional<DataReport> data, long dataNanos) {}

    AgentNews(FailureDetector detector) {
        this.detector = detector;
    }

    /** Stores a heartbeat that the failure detector has seen. Returns false if it is outdated, or another process holds the agent's name. */
    public boolean accept(Heartbeat heartbeat, Moment now) {
        obeyed = Math.max(obeyed, heartbeat.note().map(AgentNote::obeyed).orElse(0L));
        AgentReport report = heartbeat.report();
        String agent = report.identity().name();
        if (detector.session(agent).filter(session -> session.speaks(report)).isEmpty()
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

    /** The latest heartbeat of that agent process. */
    public Optional<Heartbeat> latest(AgentIdentity agent) {
        return Optional.ofNullable(latest.get(agent.name()))
                .map(Latest::heartbeat)
                .filter(heartbeat -> heartbeat.report().identity().instance().equals(agent.instance()));
    }

    /** Whether a new reading of the node's data has arrived at that time or later. */
    public boolean hasDataSince(Node node, long nanos) {
        Latest last = latest.get(node.agent());
        return last != null && last.data.isPresent() && last.dataNanos - nanos >= 0;
    }

    /** Whether the node's last known process has the capability. Its version decides if no heartbeat has listed the capabilities of that process. */
    public boolean has(Node node, Capability capability) {
        Optional<AgentReport> report = detector.session(node.agent()).map(AgentSession::report);
        return report.flatMap(AgentReport::view)
                .filter(view -> view.id().equals(node.id()))
                .filter(view -> latest(report.get().identity())
                        .filter(last ->
                                last.report().view().map(NodeView::runId).equals(Optional.of(view.runId())))
                        .flatMap(Heartbeat::capabilities)
                        .map(capabilities -> capabilities.has(capability))
                        .orElseGet(() -> view.implies(capability)))
                .isPresent();
    }

    private Stream<NodeCondition> conditions() {
        return latest.values().stream().flatMap(last -> last.heartbeat.condition().stream());
    }

    private void conditionsChanged() {
        alike = Optional.empty();
        alikeAndGuarded = Optional.empty();
    }

    /** Whether all agents that ever told of them have named the same users and functions last, and no declaration that was refused. */
    public boolean areBelongingsAlike() {
        if (alike.isEmpty()) {
            alike = Optional.of(areAlike(NodeCondition::users)
                    && areAlike(NodeCondition::userRules)
                    && areAlike(NodeCondition::libraries)
                    && conditions().allMatch(told -> told.refusedDeclarations().isEmpty()));
        }
        return alike.get();
    }

    /** Whether all agents have reported the same server release, and none a missing boot guard. */
    public boolean areProcessesAlikeAndGuarded() {
        if (alikeAndGuarded.isEmpty()) {
            long releases = conditions()
                    .flatMap(condition -> condition.release().stream())
                    .distinct()
                    .count();
            alikeAndGuarded = Optional.of(
                    releases <= 1 && conditions().noneMatch(condition -> condition.bootGuard() == BootGuard.MISSING));
        }
        return alikeAndGuarded.get();
    }

    /** Whether the latest condition of any agent names an unfinished import. */
    public boolean isImportReported() {
        return conditions().anyMatch(condition -> condition.unfinishedImport().isPresent());
    }

    private boolean areAlike(Function<NodeCondition, Optional<SortedMap<String, String>>> kind) {
        return conditions().map(kind).flatMap(Optional::stream).distinct().count() <= 1;
    }

    /** The highest rank of a term that any agent has obeyed, as far as it was told. */
    long obeyed() {
        return obeyed;
    }

    void forget(String agent) {
        latest.remove(agent);
        conditionsChanged();
    }

    /** What is known of the data that a node has now. */
    Optional<DataReport> dataOf(Node node, Optional<AgentSession> session) {
        return session.flatMap(s -> s.report().view())
                .flatMap(view -> dataOf(node.agent()).filter(data -> data.isAbout(view)));
    }

    private Optional<DataReport> dataOf(String agent) {
        return Optional.ofNullable(latest.get(agent)).flatMap(Latest::data);
    }

    /** Whether the agent has yet to read the data of its node's new process or history. */
    public boolean isDataAwaited(AgentSession session) {
        return dataOf(session.report().identity().name())
                .filter(data -> session.report().view().filter(data::isAbout).isEmpty())
                .isPresent();
    }

    Optional<NodeCondition> conditionOf(AgentSession session) {
        return latest(session.report().identity()).flatMap(Heartbeat::condition);
    }

    public Optional<AgentNote> noteOf(Node node) {
        return detector.session(node.agent())
                .flatMap(session -> latest(session.report().identity()))
                .flatMap(Heartbeat::note);
    }

    /** Why an agent has killed the process that it last saw. */
    KillReason killed(Node node, Optional<AgentSession> session) {
        return session.flatMap(s -> s.report().view())
                .flatMap(view -> noteOf(node).filter(note -> note.killedRun().equals(view.runId())))
                .map(AgentNote::reason)
                .orElse(KillReason.NONE);
    }
}
