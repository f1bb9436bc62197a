package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.simulation.machine.InvariantViolation;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;

/**
 * A Raft log whose members communicate over the simulated network. Unlike a real member, it has a global view of the
 * committed records, and checks that none of them is ever replaced.
 */
public final class FakeRaft implements FakeConsensus {
    public static final long DISK_MICROS = 500;
    private static final long PROPOSAL_TIMEOUT_MICROS = 1_000_000;
    private static final long ROUND_TIMEOUT_MICROS = 500_000;

    private final FakeCluster cluster;
    private final Random random;
    private final Map<FakeCoordinator, RaftMember> members = new LinkedHashMap<>();
    private final Map<RaftMember, List<RaftMember>> others = new LinkedHashMap<>();
    private final Map<RaftMember, Long> slowDisks = new LinkedHashMap<>();
    private Optional<FakeCoordinator> lost = Optional.empty();
    private final Map<FakeCoordinator, List<SlotMapRecord>> pendingProposals = new LinkedHashMap<>();
    private final List<RaftMember.Entry> committed = new ArrayList<>();
    private final List<ApplyOutcome> outcomes = new ArrayList<>();
    private List<RaftMember.Entry> initialEntries = List.of();
    private ClusterState state = ClusterState.initial();
    private RaftMember leader;
    private long highestTerm;
    private long stepDownMicros = 500_000;

    FakeRaft(FakeCluster cluster, Random random) {
        this.cluster = cluster;
        this.random = random;
    }

    void add(FakeCoordinator coordinator) {
        members.put(coordinator, new RaftMember(this, coordinator));
        pendingProposals.put(coordinator, new ArrayList<>());
    }

    /** Starts all members with these committed records, and makes the first member the leader. */
    public void begin(List<SlotMapRecord> records) {
        initialEntries = records.stream()
                .map(r -> new RaftMember.Entry(1, Optional.of(r)))
                .toList();
        for (RaftMember member : members.values()) {
            others.put(
                    member, members.values().stream().filter(m -> m != member).toList());
            member.begin(initialEntries);
        }
        initialEntries.forEach(this::append);
        members.keySet().forEach(c -> c.step(new ControlEvent.StateReplaced(state)));
        members.values().iterator().next().becomeLeader();
    }

    /** Sets how long a leader without a quorum keeps acting as the leader before it steps down. */
    public void stepDownMicros(long micros) {
        stepDownMicros = micros;
    }

    public long stepDownMicros() {
        return stepDownMicros;
    }

    /** Sets how long each write to a coordinator's disk takes. */
    public void setDiskLatency(FakeCoordinator coordinator, long micros) {
        slowDisks.put(members.get(coordinator), micros);
    }

    long diskMicros(RaftMember member) {
        return slowDisks.getOrDefault(member, DISK_MICROS);
    }

    public void crash(FakeCoordinator coordinator) {
        cluster.trace(() -> coordinator.name() + " dies");
        coordinator.crash();
        members.get(coordinator).crash();
        pendingProposals.get(coordinator).clear();
    }

    /** Kills a running coordinator for good, if the others can form a quorum without it. */
    public boolean tryLose(FakeCoordinator coordinator) {
        if (lost.isPresent() || members.size() < 3 || !coordinator.process().isUp()) {
            return false;
        }
        lost = Optional.of(coordinator);
        crash(coordinator);
        return true;
    }

    /** Starts a coordinator again, unless it is {@linkplain #tryLose lost}. */
    public void restart(FakeCoordinator coordinator) {
        if (lost.equals(Optional.of(coordinator))) {
            return;
        }
        cluster.trace(() -> coordinator.name() + " starts");
        coordinator.restart();
        members.get(coordinator).restart(cluster.has(Flaw.DISK_FORGETS));
    }

    /** Transfers the leadership to a coordinator. Does nothing if there is no leader. */
    public void transfer(FakeCoordinator to) {
        cluster.network().send(leader().name(), to.name(), () -> members.get(to).electNow());
    }

    Random random() {
        return random;
    }

    VirtualTime time() {
        return cluster.time();
    }

    Collection<RaftMember> members() {
        return members.values();
    }

    List<RaftMember> othersThan(RaftMember member) {
        return others.get(member);
    }

    List<RaftMember.Entry> firstEntries() {
        return initialEntries;
    }

    void send(RaftMember from, RaftMember to, Runnable arrival) {
        cluster.network().send(from.coordinator().name(), to.coordinator().name(), arrival);
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public long term() {
        return highestTerm;
    }

    @Override
    public List<SlotMapRecord> records() {
        return committed.stream().flatMap(e -> e.record().stream()).toList();
    }

    @Override
    public FakeCoordinator leader() {
        return leader.coordinator();
    }

    /** Returns whether the last elected leader is running and has not stepped down. */
    public boolean hasLeader() {
        return leader.isLeader();
    }

    @Override
    public void propose(FakeCoordinator proposer, SlotMapRecord record) {
        RaftMember member = members.get(proposer);
        if (!member.isLeader()) {
            proposer.process()
                    .after(1, () -> proposer.step(failed(record, "this coordinator is no longer the leader")));
            return;
        }
        pendingProposals.get(proposer).add(record);
        member.append(Optional.of(record));
        if (cluster.has(Flaw.UNCOMMITTED_OBEYED)) {
            proposer.step(new ControlEvent.RecordApplied(
                    record, record.applyTo(proposer.loop().state())));
        }
        proposer.process().after(PROPOSAL_TIMEOUT_MICROS, () -> {
            if (pendingProposals.get(proposer).remove(record)) {
                proposer.step(failed(record, "no quorum in time"));
            }
        });
    }

    private static ControlEvent failed(SlotMapRecord record, String reason) {
        return new ControlEvent.ProposalFailed(record, reason);
    }

    @Override
    public void confirm(FakeCoordinator requester, long term, Consumer<Boolean> callback) {
        RaftMember self = members.get(requester);
        Round round = new Round(callback);
        round.onReply(self, self.term() <= term);
        for (RaftMember other : othersThan(self)) {
            send(
                    self,
                    other,
                    () -> other.coordinator().process().run(() -> {
                        boolean agrees = other.term() <= term;
                        send(other, self, () -> requester.process().run(() -> round.onReply(other, agrees)));
                    }));
        }
        requester.process().after(ROUND_TIMEOUT_MICROS, () -> round.end(false));
    }

    /** One round of asking all members to confirm the leader's term. */
    private final class Round {
        private final Consumer<Boolean> callback;
        private final Set<RaftMember> agreeing = new HashSet<>();
        private boolean ended;

        Round(Consumer<Boolean> callback) {
            this.callback = callback;
        }

        void onReply(RaftMember member, boolean agrees) {
            if (!agrees) {
                end(false);
            } else {
                agreeing.add(member);
                if (agreeing.size() > members.size() / 2) {
                    end(true);
                }
            }
        }

        void end(boolean confirmed) {
            if (!ended) {
                ended = true;
                callback.accept(confirmed);
            }
        }
    }

    void onElected(RaftMember member) {
        if (leader == null || member.term() >= highestTerm) {
            leader = member;
            highestTerm = member.term();
        }
        cluster.trace(() -> member.coordinator().name() + " is elected for term " + member.term());
    }

    void onLeaderReady(RaftMember member, int length) {
        long term = member.term();
        replaceState(member, length);
        member.coordinator().step(new ControlEvent.LeadershipGained(term, stateAt(length), "cluster-1"));
    }

    void onDeposed(RaftMember member) {
        FakeCoordinator coordinator = member.coordinator();
        cluster.trace(() -> coordinator.name() + " is no longer the leader");
        List<SlotMapRecord> unknown = List.copyOf(pendingProposals.get(coordinator));
        pendingProposals.get(coordinator).clear();
        unknown.forEach(r -> coordinator.step(failed(r, "it lost the leadership")));
        coordinator.step(new ControlEvent.LeadershipLost());
    }

    /**
     * Records that a member considers this prefix of its log committed. The first member to commit a position defines
     * the entry that all others must have there.
     */
    void committed(RaftMember member, List<RaftMember.Entry> log, int length) {
        for (int i = Math.max(0, Math.min(length, committed.size()) - 1); i < length; i++) {
            if (i == committed.size()) {
                append(log.get(i));
            }
            if (!committed.get(i).equals(log.get(i))) {
                throw new InvariantViolation("a committed record was replaced: at index " + i + ", "
                        + member.coordinator().name() + " has " + log.get(i) + " instead of " + committed.get(i));
            }
        }
    }

    private void append(RaftMember.Entry entry) {
        committed.add(entry);
        ApplyOutcome outcome = entry.record().map(r -> r.applyTo(state)).orElse(null);
        outcomes.add(outcome);
        if (outcome != null) {
            cluster.trace(() -> "committed " + entry.record().orElseThrow());
            ClusterState before = state;
            state = outcome.state();
            cluster.invariants().onCommitted(state.map());
            cluster.dataInvariants().onCommitted(entry.record().orElseThrow(), before, outcome);
        }
    }

    private ClusterState stateAt(int length) {
        for (int i = length - 1; i >= 0; i--) {
            if (outcomes.get(i) != null) {
                return outcomes.get(i).state();
            }
        }
        return ClusterState.initial();
    }

    void replaceState(RaftMember member, int length) {
        member.coordinator().step(new ControlEvent.StateReplaced(stateAt(length)));
    }

    void apply(RaftMember member, int at) {
        committed.get(at).record().ifPresent(record -> {
            pendingProposals.get(member.coordinator()).remove(record);
            member.coordinator().step(new ControlEvent.RecordApplied(record, outcomes.get(at)));
        });
    }
}
