package io.slotkeeper.coordinator.group;

import static io.slotkeeper.coordinator.PeerMessages.address;
import static io.slotkeeper.coordinator.group.GroupOperations.GroupChangeResult.done;
import static io.slotkeeper.coordinator.group.GroupOperations.GroupChangeResult.refused;

import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.bus.connection.RequestFailedException;
import io.slotkeeper.coordinator.Blocking;
import io.slotkeeper.coordinator.PeerMessages;
import io.slotkeeper.coordinator.consensus.Admission.DirectoryState;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.coordinator.group.GroupOperations.GroupChange;
import io.slotkeeper.coordinator.group.GroupOperations.GroupChangeResult;
import io.slotkeeper.core.request.RefusalCode;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Adds and removes coordinators one at a time while the group is running. The leader executes each change:
 *
 * <ul>
 *   <li>Add: the new coordinator must be waiting at the given address. The leader invites it. The coordinator then
 *       replicates the log and asks to become a voter (see {@link CoordinatorGroup}).
 *   <li>Remove: the leader removes the coordinator from the voters and notifies it. The coordinator then exits.
 * </ul>
 *
 * <p>A change is refused if the reachable coordinators would not form a quorum afterwards. Followers forward requests
 * to the leader. A leader that is to be removed transfers the leadership first, and the next leader removes it. Methods
 * may be called from any thread.
 */
public final class GroupReconfigurer implements GroupOperations {
    private static final Logger LOG = LoggerFactory.getLogger(GroupReconfigurer.class);
    private static final int MAX_COORDINATORS = 5;
    private static final long REPLY_TIMEOUT_MILLIS = 5_000;
    /** The timeout for a forwarded request. It exceeds all of the leader's own timeouts. */
    private static final long FORWARD_TIMEOUT_MILLIS = 40_000;

    private static final long JOIN_TIMEOUT_MILLIS = 25_000;
    private static final long LEADER_TIMEOUT_MILLIS = 3_000;
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final byte[] EMPTY = {};

    private final String id;
    private final ClusterBus bus;
    private final MessageTransport transport;
    private final ConsensusLog log;
    private final AtomicBoolean changing = new AtomicBoolean();

    /** Creates the instance, and starts accepting requests that other coordinators forward. */
    public GroupReconfigurer(String id, ClusterBus bus, ConsensusLog log) {
        this.id = id;
        this.bus = bus;
        this.transport = bus.transport();
        this.log = log;
        transport.handleRequests(
                address(id, "enrol"),
                message -> Blocking.call(
                        "change-group",
                        () -> PeerMessages.encode(executeAsLeader(GroupChange.of(PeerMessages.decode(message)))
                                .toJson())));
    }

    @Override
    public Future<List<ListedCoordinator>> list() {
        return Blocking.call("list-coordinators", () -> {
            TreeMap<String, ListedCoordinator> all = new TreeMap<>();
            for (String name : GroupView.present(bus, id)) {
                if (!name.equals(id)) {
                    CoordinatorGroup.ask(transport, name)
                            .await()
                            .ifPresent(found -> all.put(
                                    name,
                                    new ListedCoordinator(name, found.peers().get(name), false)));
                }
            }
            // A coordinator that waits at a new address is still a voter at its old address.
            log.voters()
                    .forEach(voter -> all.merge(
                            voter.id(),
                            new ListedCoordinator(voter.id(), voter.address(), true),
                            (waiting, known) ->
                                    Voter.isSameAddress(waiting.address(), known.address()) ? known : waiting));
            return List.copyOf(all.values());
        });
    }

    @Override
    public Future<GroupChangeResult> request(GroupChange change) {
        return Blocking.call(
                "change-group",
                () -> poll(LEADER_TIMEOUT_MILLIS, () -> attempt(change), result -> !result.lacksLeader()));
    }

    /** Repeats an attempt until its result is final or the time is up, and returns the last result. */
    private static <T> T poll(long timeoutMillis, Supplier<T> attempt, Predicate<T> isFinal) {
        long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
        T result = attempt.get();
        while (!isFinal.test(result) && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL_NANOS);
            result = attempt.get();
        }
        return result;
    }

    private GroupChangeResult attempt(GroupChange change) {
        Optional<String> leader = log.leader();
        if (log.isLeader() || leader.filter(id::equals).isPresent()) {
            return executeAsLeader(change);
        }
        return leader.map(other -> forward(other, change))
                .orElseGet(() ->
                        refused(RefusalCode.NOT_LEADER, "the coordinators have no leader at the moment; try again"));
    }

    private GroupChangeResult forward(String leader, GroupChange change) {
        return transport
                .request(address(leader, "enrol"), PeerMessages.encode(change.toJson()), FORWARD_TIMEOUT_MILLIS)
                .map(reply -> GroupChangeResult.of(PeerMessages.decode(reply)))
                .otherwise(failure -> RequestFailedException.isUndelivered(failure)
                        ? refused(RefusalCode.NOT_LEADER, "the leader " + leader + " cannot be reached; try again")
                        : outcomeUnknown("the leader " + leader + " did not answer"))
                .await();
    }

    private static GroupChangeResult outcomeUnknown(String reason) {
        return refused(
                RefusalCode.OUTCOME_UNKNOWN,
                reason + "; check `slotkeeper coordinator list` before repeating the request");
    }

    // --- on the leader -------------------------------------------------------------------------------------------

    private GroupChangeResult executeAsLeader(GroupChange change) {
        if (!log.isLeader()) {
            return refused(RefusalCode.NOT_LEADER, id + " is not the leader");
        }
        if (!changing.compareAndSet(false, true)) {
            return refused(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "another change of the group is in progress; try again when it has finished");
        }
        try {
            return change.address().map(address -> add(change.id(), address)).orElseGet(() -> remove(change.id()));
        } catch (IllegalStateException e) {
            LOG.warn("Could not change the group of coordinators", e);
            return outcomeUnknown(e.getMessage());
        } finally {
            changing.set(false);
        }
    }

    private GroupChangeResult add(String added, String address) {
        List<Voter> others = votersExcept(added);
        if (isVoterAt(added, address)) {
            return done(added + " is already a member, at " + address + ".");
        }
        for (Voter other : others) {
            if (Voter.isSameAddress(other.address(), address)) {
                return refused(RefusalCode.WRONG_STATE, address + " is the address of " + other.id());
            }
        }
        if (others.size() >= MAX_COORDINATORS) {
            return refused(
                    RefusalCode.WRONG_STATE,
                    "there are " + MAX_COORDINATORS
                            + " coordinators already, and more would slow down every decision without adding"
                            + " safety; remove one first");
        }
        return awaitQuorum(others, 1).or(() -> checkWaitingAt(added, address)).orElseGet(() -> invite(added, address));
    }

    /** Returns a refusal unless the coordinator is waiting to be added at exactly this address. */
    private Optional<GroupChangeResult> checkWaitingAt(String added, String address) {
        // On a busy machine, a coordinator that has just started responds late.
        Optional<CoordinatorInfo> found = poll(
                REPLY_TIMEOUT_MILLIS,
                () -> CoordinatorGroup.ask(transport, added).await(),
                Optional::isPresent);
        if (found.isEmpty()) {
            return Optional.of(
                    notReady(added + " does not answer: start it first, with an empty --data-dir, the --seeds"
                            + " of the other coordinators, and --peers that list itself and some of the others"));
        }
        String reportedAddress = found.get().peers().get(added);
        if (Voter.isSameAddress(reportedAddress, address)) {
            return Optional.empty();
        }
        return Optional.of(notReady(
                found.get().directoryState() == DirectoryState.MEMBER
                        ? added + " is still running at " + reportedAddress
                                + ": stop it, and start it with its new address in --peers"
                        : added + " is waiting at " + reportedAddress + ", not at " + address));
    }

    private static GroupChangeResult notReady(String text) {
        return refused(RefusalCode.COORDINATOR_NOT_READY, text);
    }

    private GroupChangeResult invite(String added, String address) {
        LOG.info("Inviting coordinator {} at {} to join the group.", added, address);
        try {
            transport
                    .request(address(added, "invite"), EMPTY, REPLY_TIMEOUT_MILLIS)
                    .await();
        } catch (RuntimeException e) {
            return notReady(e.getMessage());
        }
        return poll(JOIN_TIMEOUT_MILLIS, () -> isVoterAt(added, address), joined -> joined)
                ? done(added + " is now a voter. " + size())
                : outcomeUnknown(added + " is not a voter yet; it keeps retrying, and its log shows the reason");
    }

    private boolean isVoterAt(String other, String address) {
        return log.voters().stream()
                .anyMatch(voter -> voter.id().equals(other) && Voter.isSameAddress(voter.address(), address));
    }

    private GroupChangeResult remove(String removed) {
        List<Voter> others = votersExcept(removed);
        if (others.size() == log.voters().size()) {
            return refused(
                    RefusalCode.UNKNOWN_COORDINATOR,
                    "there is no coordinator " + removed + " in the group; the members are " + names(others));
        }
        if (others.isEmpty()) {
            return refused(RefusalCode.WRONG_STATE, removed + " is the only coordinator; add another one first");
        }
        Optional<GroupChangeResult> refusal = awaitQuorum(others, 0);
        if (refusal.isPresent()) {
            return refusal.get();
        }
        if (removed.equals(id)) {
            return log.transferLeadership()
                    .map(next -> refused(RefusalCode.NOT_LEADER, next + " is now the leader; try again"))
                    .orElseGet(
                            () -> notReady(removed + " is the leader, and no other coordinator took over; try again"));
        }
        log.removeVoter(removed);
        LOG.info("Coordinator {} was removed from the group.", removed);
        boolean notified = transport
                .request(address(removed, "dismiss"), EMPTY, REPLY_TIMEOUT_MILLIS)
                .map(answer -> true)
                .otherwise(false)
                .await();
        return done(removed + " was removed from the group"
                + (notified ? " and is shutting down. " : ", but did not respond: do not start it again. ") + size());
    }

    /** Checks the quorum with retries, because a new leader has not had a response from every follower yet. */
    private Optional<GroupChangeResult> awaitQuorum(List<Voter> remaining, int additional) {
        return poll(LEADER_TIMEOUT_MILLIS, () -> checkQuorum(remaining, additional), Optional::isEmpty);
    }

    /**
     * Returns a refusal if the reachable voters among {@code remaining}, plus {@code additional} running coordinators,
     * would not form a quorum.
     */
    private Optional<GroupChangeResult> checkQuorum(List<Voter> remaining, int additional) {
        List<Voter> unreachable = remaining.stream()
                .filter(voter -> !voter.id().equals(id) && !log.isFollowerResponding(voter.id()))
                .toList();
        int size = remaining.size() + additional;
        int reachable = size - unreachable.size();
        return 2 * reachable > size
                ? Optional.empty()
                : Optional.of(refused(
                        RefusalCode.MAJORITY_AWAY,
                        "only " + reachable + " of the " + size
                                + " coordinators would be reachable, which is not a quorum;" + " start "
                                + names(unreachable) + " first, or remove the coordinators that are permanently lost"));
    }

    private List<Voter> votersExcept(String other) {
        return log.voters().stream().filter(voter -> !voter.id().equals(other)).toList();
    }

    private static String names(List<Voter> voters) {
        return voters.stream().map(Voter::id).sorted().collect(Collectors.joining(", "));
    }

    private String size() {
        List<Voter> voters = log.voters();
        return "The group has " + voters.size() + (voters.size() == 1 ? " member: " : " members: ") + names(voters)
                + "."
                + (voters.size() % 2 == 0
                        ? " An even number tolerates no more failures than one coordinator fewer: continue to "
                                + (voters.size() - 1) + " or " + (voters.size() + 1) + "."
                        : "");
    }
}
