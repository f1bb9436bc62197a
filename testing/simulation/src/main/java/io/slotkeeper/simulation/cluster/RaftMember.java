package io.slotkeeper.simulation.cluster;

import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.simulation.machine.FakeProcess;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * One coordinator's Raft member, as in figure 2 of "In Search of an Understandable Consensus Algorithm" (Ongaro and
 * Ousterhout, 2014), with pre-vote and without snapshots. A member replies only after its disk write has completed, and
 * a crash loses everything that is not on disk.
 */
final class RaftMember {
    private static final long HEARTBEAT_MICROS = 150_000;
    private static final long MIN_TIMEOUT_MICROS = 300_000;
    private static final int TIMEOUT_SPREAD_MICROS = 200_000;

    private final FakeRaft raft;
    private final FakeCoordinator coordinator;
    private final FakeProcess process;
    private final RaftStorage storage = new RaftStorage();

    private Role role = Role.FOLLOWER;
    private int commitLength;
    private int appliedLength;
    private boolean ready;
    private long dueNanos;
    private long lastLeaderContactNanos = Long.MIN_VALUE / 2;
    private final Set<RaftMember> votes = new HashSet<>();
    private final Map<RaftMember, Integer> matched = new HashMap<>();
    private final Map<RaftMember, Integer> next = new HashMap<>();
    private final Map<RaftMember, Long> lastReplyNanos = new HashMap<>();

    private enum Role {
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    /** A log entry. The first entry of a leader's term has no record. */
    record Entry(long term, Optional<SlotMapRecord> record) {}

    private record Append(long term, int length, long lengthTerm, List<Entry> entries, int commitLength) {}

    RaftMember(FakeRaft raft, FakeCoordinator coordinator) {
        this.raft = raft;
        this.coordinator = coordinator;
        this.process = coordinator.process();
    }

    FakeCoordinator coordinator() {
        return coordinator;
    }

    long term() {
        return storage.term();
    }

    boolean isLeader() {
        return process.isUp() && role == Role.LEADER;
    }

    /** Starts with these entries, which all members have and which are committed. */
    void begin(List<Entry> committed) {
        storage.begin(committed);
        commitLength = committed.size();
        appliedLength = committed.size();
        resetElectionTimer();
        runElectionTimer();
    }

    void crash() {
        role = Role.FOLLOWER;
        ready = false;
    }

    /** Starts a new process from the state on disk. */
    void restart(boolean loseDisk) {
        if (loseDisk) {
            storage.loseDisk(raft.firstEntries());
        }
        storage.reload();
        commitLength = 0;
        appliedLength = 0;
        resetElectionTimer();
        runElectionTimer();
    }

    private void resetElectionTimer() {
        long micros = MIN_TIMEOUT_MICROS + raft.random().nextInt(TIMEOUT_SPREAD_MICROS);
        dueNanos = raft.time().nanos() + micros * 1000;
    }

    /** Runs the election timer. Each incarnation of the process has one timer. */
    private void runElectionTimer() {
        long left = dueNanos - raft.time().nanos();
        if (left <= 0) {
            timedOut();
        }
        process.after(Math.max(1000, (dueNanos - raft.time().nanos()) / 1000), this::runElectionTimer);
    }

    private void timedOut() {
        resetElectionTimer();
        if (role == Role.LEADER) {
            stepDownIfAlone();
        } else {
            startElection(true);
        }
    }

    private void stepDownIfAlone() {
        long oldest = raft.time().nanos() - raft.stepDownMicros() * 1000;
        long reachable =
                1 + lastReplyNanos.values().stream().filter(at -> at >= oldest).count();
        if (reachable <= raft.members().size() / 2) {
            becomeFollower(storage.term());
        }
    }

    /** Starts an election without waiting for the timeout, for a leadership transfer. Does nothing on the leader. */
    void electNow() {
        process.run(() -> {
            if (role != Role.LEADER) {
                startElection(false);
            }
        });
    }

    private void startElection(boolean preVote) {
        long term = storage.term() + 1;
        votes.clear();
        if (preVote) {
            // A late vote from the previous election must not count in this one.
            role = Role.FOLLOWER;
            requestVotes(term, true);
            return;
        }
        role = Role.CANDIDATE;
        storage.setTerm(term, this);
        persist(() -> {
            if (role == Role.CANDIDATE && storage.term() == term) {
                requestVotes(term, false);
            }
        });
    }

    private void requestVotes(long term, boolean preVote) {
        long lastTerm = storage.lastTerm();
        int length = storage.log().size();
        onVote(this, term, preVote);
        others().forEach(m -> send(m, () -> m.onVoteRequest(this, term, lastTerm, length, preVote)));
    }

    private void onVoteRequest(RaftMember candidate, long term, long lastTerm, int length, boolean preVote) {
        if (preVote) {
            boolean hasLeader =
                    role == Role.LEADER || raft.time().nanos() - lastLeaderContactNanos < MIN_TIMEOUT_MICROS * 1000;
            if (!hasLeader && term > storage.term() && storage.isNotNewerThan(lastTerm, length)) {
                send(candidate, () -> candidate.onVote(this, term, true));
            } else if (term <= storage.term()) {
                // Without this, a member with the longest log but an old term could never be elected.
                long known = storage.term();
                send(candidate, () -> candidate.onTermSeen(known));
            }
            return;
        }
        if (term > storage.term()) {
            becomeFollower(term);
        }
        boolean free = storage.vote() == null || storage.vote() == candidate;
        if (term == storage.term() && free && role == Role.FOLLOWER && storage.isNotNewerThan(lastTerm, length)) {
            storage.setTerm(term, candidate);
            resetElectionTimer();
            persist(() -> send(candidate, () -> candidate.onVote(this, term, false)));
        } else if (term < storage.term()) {
            long known = storage.term();
            send(candidate, () -> candidate.onTermSeen(known));
        }
    }

    private void onTermSeen(long term) {
        if (term > storage.term()) {
            becomeFollower(term);
        }
    }

    private void onVote(RaftMember voter, long term, boolean preVote) {
        boolean awaited = preVote ? role != Role.LEADER && term == storage.term() + 1 : isCandidateOf(term);
        if (!awaited) {
            return;
        }
        votes.add(voter);
        if (votes.size() > raft.members().size() / 2) {
            if (preVote) {
                startElection(false);
            } else {
                becomeLeader();
            }
        }
    }

    private boolean isCandidateOf(long term) {
        return role == Role.CANDIDATE && term == storage.term();
    }

    /**
     * Becomes the leader. The leader decides nothing until an entry of its own term is committed, because only then
     * does it know all committed entries.
     */
    void becomeLeader() {
        role = Role.LEADER;
        ready = false;
        matched.clear();
        next.clear();
        lastReplyNanos.clear();
        others().forEach(m -> {
            next.put(m, storage.log().size());
            lastReplyNanos.put(m, raft.time().nanos());
        });
        raft.onElected(this);
        append(Optional.empty());
        long term = storage.term();
        sendHeartbeats(term);
    }

    private void sendHeartbeats(long term) {
        if (role == Role.LEADER && storage.term() == term) {
            others().forEach(this::replicateTo);
            process.after(HEARTBEAT_MICROS, () -> sendHeartbeats(term));
        }
    }

    void append(Optional<SlotMapRecord> record) {
        storage.append(record);
        persist(this::commit);
        others().forEach(this::replicateTo);
    }

    private void replicateTo(RaftMember follower) {
        int length = next.get(follower);
        List<Entry> entries = storage.log().subList(length, storage.log().size());
        Append append = new Append(
                storage.term(),
                length,
                length == 0 ? 0 : storage.log().get(length - 1).term(),
                entries.isEmpty() ? List.of() : List.copyOf(entries),
                commitLength);
        send(follower, () -> follower.onAppendRequest(this, append));
    }

    private void onAppendRequest(RaftMember leader, Append append) {
        if (append.term < storage.term()) {
            long known = storage.term();
            send(leader, () -> leader.onTermSeen(known));
            return;
        }
        if (append.term > storage.term() || role != Role.FOLLOWER) {
            becomeFollower(append.term);
        }
        lastLeaderContactNanos = raft.time().nanos();
        resetElectionTimer();
        boolean fits = append.length <= storage.log().size()
                && (append.length == 0 || storage.log().get(append.length - 1).term() == append.lengthTerm);
        if (!fits) {
            int shorter = Math.min(storage.log().size(), append.length - 1);
            send(leader, () -> leader.onAppendReply(this, append.term, -shorter - 1));
            return;
        }
        int end = append.length + append.entries.size();
        boolean changes = storage.appendEntries(append.length, append.entries);
        Runnable answer = () -> {
            send(leader, () -> leader.onAppendReply(this, append.term, end));
            advanceCommit(Math.min(append.commitLength, end));
        };
        if (changes || end > storage.diskLength()) {
            persist(answer);
        } else {
            answer.run();
        }
    }

    private void onAppendReply(RaftMember follower, long term, int length) {
        if (role != Role.LEADER || term != storage.term()) {
            return;
        }
        lastReplyNanos.put(follower, raft.time().nanos());
        if (length < 0) {
            next.put(follower, Math.min(next.get(follower), -length - 1));
            replicateTo(follower);
        } else {
            matched.merge(follower, length, Math::max);
            next.merge(follower, length, Math::max);
            commit();
        }
    }

    private void commit() {
        if (role != Role.LEADER) {
            return;
        }
        int half = raft.members().size() / 2;
        for (int length = storage.log().size(); length > commitLength; length--) {
            int at = length;
            long holders =
                    matched.values().stream().filter(m -> m >= at).count() + (storage.diskLength() >= at ? 1 : 0);
            if (storage.log().get(length - 1).term() == storage.term() && holders > half) {
                advanceCommit(length);
                return;
            }
        }
    }

    /** Advances the commit index and applies the newly committed entries. */
    private void advanceCommit(int length) {
        commitLength = Math.max(commitLength, Math.min(length, storage.log().size()));
        raft.committed(this, storage.log(), commitLength);
        if (appliedLength == 0 && commitLength > 0 && role != Role.LEADER) {
            appliedLength = commitLength;
            raft.replaceState(this, appliedLength);
        }
        while (appliedLength < commitLength) {
            int at = appliedLength++;
            raft.apply(this, at);
        }
        if (role == Role.LEADER && !ready && storage.log().get(commitLength - 1).term() == storage.term()) {
            ready = true;
            raft.onLeaderReady(this, commitLength);
        }
    }

    private void becomeFollower(long term) {
        boolean wasLeader = role == Role.LEADER;
        role = Role.FOLLOWER;
        if (term > storage.term()) {
            storage.setTerm(term, null);
            persist(() -> {});
        }
        if (wasLeader) {
            ready = false;
            resetElectionTimer();
            raft.onDeposed(this);
        }
    }

    private void persist(Runnable callback) {
        storage.persist(process, raft.time().nanos() + raft.diskMicros(this) * 1000, callback);
    }

    private List<RaftMember> others() {
        return raft.othersThan(this);
    }

    private void send(RaftMember to, Runnable arrival) {
        raft.send(this, to, () -> to.process.run(arrival));
    }
}
