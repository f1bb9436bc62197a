package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.loop.ControlEvent;
import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.ClusterState;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.simulation.machine.VirtualTime;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A consensus log whose leader the test chooses. All coordinators see the same records in the same order, and only the
 * leader's proposals are committed. {@link FakeRaft} has real elections.
 */
public final class FakeLog implements FakeConsensus {
    private static final long CONFIRM_MICROS = 2000;

    private final VirtualTime time;
    private final FakeCodec codec;
    private final FakeCluster cluster;
    private final List<FakeCoordinator> coordinators = new ArrayList<>();
    private final List<FakeCoordinator> deposedUnnoticed = new ArrayList<>();
    private final List<SlotMapRecord> records = new ArrayList<>();
    private final Deque<Failure> failures = new ArrayDeque<>();
    private ClusterState state = ClusterState.initial();
    private FakeCoordinator leader;
    private long term;
    private long commitMicros = 1000;

    private record Failure(Predicate<SlotMapRecord> matches, boolean committedAnyway) {}

    FakeLog(FakeCluster cluster) {
        this.cluster = cluster;
        this.time = cluster.time();
        this.codec = cluster.codec();
    }

    void add(FakeCoordinator coordinator) {
        coordinators.add(coordinator);
    }

    @Override
    public ClusterState state() {
        return state;
    }

    @Override
    public long term() {
        return term;
    }

    @Override
    public List<SlotMapRecord> records() {
        return List.copyOf(records);
    }

    public void commitMicros(long micros) {
        commitMicros = micros;
    }

    /**
     * Makes the next matching proposal fail.
     *
     * @param committedAnyway whether the record is committed although the leader sees a timeout
     */
    public void failNext(Predicate<SlotMapRecord> matches, boolean committedAnyway) {
        failures.add(new Failure(matches, committedAnyway));
    }

    @Override
    public FakeCoordinator leader() {
        return leader;
    }

    @Override
    public void onNetworkHealed() {
        deposedUnnoticed.forEach(deposed -> {
            deposed.step(new ControlEvent.LeadershipLost());
            deposed.step(new ControlEvent.StateReplaced(state));
        });
        deposedUnnoticed.clear();
    }

    void elect(FakeCoordinator next) {
        onNetworkHealed();
        if (leader != null) {
            leader.step(new ControlEvent.LeadershipLost());
        }
        leader = next;
        term++;
        next.step(new ControlEvent.LeadershipGained(term, state, "cluster-1"));
    }

    /** Elects another leader. The old leader does not notice, and receives no further records. */
    void electUnnoticed(FakeCoordinator next) {
        onNetworkHealed();
        deposedUnnoticed.add(leader);
        leader = next;
        term++;
        next.step(new ControlEvent.LeadershipGained(term, state, "cluster-1"));
    }

    @Override
    public void propose(FakeCoordinator proposer, SlotMapRecord record) {
        long proposedTerm = term;
        time.after(commitMicros, () -> decide(proposer, record, proposedTerm));
    }

    @Override
    public void confirm(FakeCoordinator requester, long requestedTerm, Consumer<Boolean> callback) {
        time.after(CONFIRM_MICROS, () -> callback.accept(requestedTerm == term));
    }

    private void decide(FakeCoordinator proposer, SlotMapRecord record, long proposedTerm) {
        if (proposedTerm != term || !proposer.equals(leader)) {
            proposer.step(new ControlEvent.ProposalFailed(record, "this coordinator is no longer the leader"));
            return;
        }
        Failure failure = failures.peek();
        if (failure != null && failure.matches().test(record)) {
            failures.remove();
            proposer.step(new ControlEvent.ProposalFailed(record, "no quorum within the timeout"));
            if (failure.committedAnyway()) {
                time.after(commitMicros, () -> commit(record));
            }
            return;
        }
        commit(record);
    }

    /** Commits a record. The record is encoded and decoded, as in a real log. */
    private void commit(SlotMapRecord record) {
        SlotMapRecord decoded = codec.roundTrip(record);
        records.add(decoded);
        ApplyOutcome outcome = decoded.applyTo(state);
        ClusterState before = state;
        state = outcome.state();
        cluster.invariants().onCommitted(state.map());
        cluster.dataInvariants().onCommitted(decoded, before, outcome);
        coordinators.stream()
                .filter(c -> !deposedUnnoticed.contains(c))
                .forEach(c -> c.step(new ControlEvent.RecordApplied(decoded, outcome)));
    }
}
