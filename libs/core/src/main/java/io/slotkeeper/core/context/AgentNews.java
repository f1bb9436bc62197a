package io.slotkeeper.core.context;

import io.slotkeeper.core.detect.AgentSession;
import io.slotkeeper.core.detect.FailureDetector;
import io.slotkeeper.core.detect.Moment;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.protocol.AgentIdentity;
import io.slotkeeper.core.protocol.AgentNote;
import io.slotkeeper.core.protocol.BootGuard;
import io.slotkeeper.core.protocol.DataReport;
import io.slotkeeper.core.protocol.KillReason;
import io.slotkeeper.core.protocol.NodeCondition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Function;

/**
 * What agents have told beside their reports, the newest of each. Agents of the first release tell nothing. Outlives leaderships, as the
 * reports do.
 */
public final class AgentNews {
    /** Agents send their notes once a second. */
    private static final long NOTE_COUNTS_FOR_MILLIS = 10_000;

    private final FailureDetector detector;
    private final Map<String, DataReport> data = new HashMap<>();
    private final Map<String, Long> dataNanos = new HashMap<>();
    private final Map<String, NodeCondition> conditions = new HashMap<>();
    private final Map<String, Noted> notes = new HashMap<>();
    private long obeyed;
    /** Empty when a condition has changed since they were compared. */
    private Optional<Boolean> alike = Optional.empty();

    /** Empty when a condition has changed since the processes were checked. */
    private Optional<Boolean> alikeAndGuarded = Optional.empty();

    private record Noted(AgentNote note, long atNanos) {}

    AgentNews(FailureDetector detector) {
        this.detector = detector;
    }

    public void told(DataReport report, Moment now) {
        data.put(report.agent(), report);
        dataNanos.put(report.agent(), now.nanos());
    }

    /** Whether a data report of the node's agent has arrived at that time or later. */
    public boolean hasDataSince(Node node, long nanos) {
        Long arrived = dataNanos.get(node.agent());
        return arrived != null && arrived - nanos >= 0;
    }

    /** Returns whether it is another one than before. */
    public boolean told(NodeCondition condition) {
        boolean changed = !condition.equals(conditions.put(condition.agent(), condition));
        if (changed) {
            alike = Optional.empty();
            alikeAndGuarded = Optional.empty();
        }
        return changed;
    }

    /** Whether all agents that ever told of them have named the same users and functions last, and no declaration that was refused. */
    public boolean areBelongingsAlike() {
        if (alike.isEmpty()) {
            alike = Optional.of(areAlike(NodeCondition::users)
                    && areAlike(NodeCondition::userRules)
                    && areAlike(NodeCondition::libraries)
                    && conditions.values().stream()
                            .allMatch(told -> told.refusedDeclarations().isEmpty()));
        }
        return alike.get();
    }

    /** Whether all agents have reported the same server release, and none a missing boot guard. */
    public boolean areProcessesAlikeAndGuarded() {
        if (alikeAndGuarded.isEmpty()) {
            long releases = conditions.values().stream()
                    .flatMap(condition -> condition.release().stream())
                    .distinct()
                    .count();
            alikeAndGuarded = Optional.of(releases <= 1
                    && conditions.values().stream().noneMatch(condition -> condition.bootGuard() == BootGuard.MISSING));
        }
        return alikeAndGuarded.get();
    }

    /** Whether the latest condition of any agent names an unfinished import. */
    public boolean isImportReported() {
        return conditions.values().stream()
                .anyMatch(condition -> condition.unfinishedImport().isPresent());
    }

    private boolean areAlike(Function<NodeCondition, Optional<SortedMap<String, String>>> kind) {
        return conditions.values().stream()
                        .map(kind)
                        .flatMap(Optional::stream)
                        .distinct()
                        .count()
                <= 1;
    }

    public void told(AgentNote note, Moment now) {
        notes.put(note.agent(), new Noted(note, now.nanos()));
        obeyed = Math.max(obeyed, note.obeyed());
    }

    /** The highest rank of a term that any agent has obeyed, as far as it was told. */
    long obeyed() {
        return obeyed;
    }

    void forget(String agent) {
        data.remove(agent);
        dataNanos.remove(agent);
        conditions.remove(agent);
        alike = Optional.empty();
        alikeAndGuarded = Optional.empty();
        notes.remove(agent);
    }

    /** What is known of the data that a node has now. */
    Optional<DataReport> dataOf(Node node, Optional<AgentSession> session) {
        return session.flatMap(s -> s.report().view())
                .flatMap(view -> Optional.ofNullable(data.get(node.agent())).filter(report -> report.isAbout(view)));
    }

    /** Whether an agent that tells of its node's data has not done so yet since that changed. */
    public boolean isDataAwaited(AgentSession session) {
        DataReport known = data.get(session.report().identity().name());
        return known != null && session.report().view().filter(known::isAbout).isEmpty();
    }

    /** What an agent's process has told of what clients would meet at the node. */
    Optional<NodeCondition> conditionOf(AgentSession session) {
        AgentIdentity self = session.report().identity();
        return Optional.ofNullable(conditions.get(self.name()))
                .filter(told -> told.instance().equals(self.instance()));
    }

    /** What a node's agent has noted lately: nothing, when it is of the first release. */
    public Optional<AgentNote> noteOf(Node node, Moment now) {
        return Optional.ofNullable(notes.get(node.agent()))
                .filter(noted -> now.millisSince(noted.atNanos) <= NOTE_COUNTS_FOR_MILLIS)
                .map(Noted::note)
                .filter(note -> detector.session(node.agent())
                        .filter(session ->
                                session.report().identity().instance().equals(note.instance()))
                        .isPresent());
    }

    /** Why an agent has killed the process that it last saw. */
    KillReason killed(Node node, Optional<AgentSession> session) {
        Noted last = notes.get(node.agent());
        if (last == null || last.note.reason() == KillReason.NONE) {
            return KillReason.NONE;
        }
        return session.flatMap(s -> s.report().view())
                .filter(view -> view.runId().equals(last.note.killedRun()))
                .map(view -> last.note.reason())
                .orElse(KillReason.NONE);
    }
}
