package io.slotkeeper.coordinator.group;

import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.line.LineException;
import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.coordinator.Blocking;
import io.slotkeeper.coordinator.JsonMessage;
import io.slotkeeper.coordinator.consensus.Admission.Standing;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.core.request.RefusalCode;
import io.vertx.core.Future;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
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
public final class Enrolment implements GroupOperations {
    private static final Logger LOG = LoggerFactory.getLogger(Enrolment.class);
    private static final int MOST = 5;
    private static final long ANSWER_MILLIS = 5_000;
    private static final long ANSWER_NANOS = TimeUnit.MILLISECONDS.toNanos(ANSWER_MILLIS);
    /** The timeout for a forwarded request. It exceeds all of the leader's own timeouts. */
    private static final long FORWARD_MILLIS = 40_000;

    private static final long VOTE_NANOS = TimeUnit.SECONDS.toNanos(25);
    private static final long LEADER_NANOS = TimeUnit.SECONDS.toNanos(3);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(50);
    private static final byte[] NOTHING = {};

    private final String id;
    private final ClusterBus bus;
    private final Lines lines;
    private final ConsensusLog log;
    private final AtomicBoolean changing = new AtomicBoolean();

    /** Creates the instance, and starts accepting requests that other coordinators forward. */
    public Enrolment(String id, ClusterBus bus, ConsensusLog log) {
        this.id = id;
        this.bus = bus;
        this.lines = bus.lines();
        this.log = log;
        lines.answer(
                CoordinatorGroup.address(id, "enrol"),
                message -> Blocking.call(
                        "change-group",
                        () -> JsonMessage.encode(lead(GroupChange.of(JsonMessage.decode(message)))
                                .toJson())));
    }

    @Override
    public Future<List<Listed>> list() {
        return Blocking.call("list-coordinators", () -> {
            TreeMap<String, Listed> all = new TreeMap<>();
            bus.members().stream()
                    .filter(member -> member.role() == BusMember.Role.COORDINATOR)
                    .map(BusMember::name)
                    .filter(name -> !name.equals(id))
                    .toList()
                    .forEach(name -> CoordinatorGroup.await(CoordinatorGroup.ask(lines, name))
                            .map(found -> new Listed(name, found.peers().get(name), false))
                            .ifPresent(found -> all.put(name, found)));
            // A coordinator that waits at a new address is still a voter at its old address.
            log.voters()
                    .forEach(voter -> all.merge(
                            voter.id(),
                            new Listed(voter.id(), voter.address(), true),
                            (waiting, known) -> SameAddress.of(waiting.address(), known.address()) ? known : waiting));
            return List.copyOf(all.values());
        });
    }

    @Override
    public Future<GroupChangeResult> request(GroupChange change) {
        return Blocking.call("change-group", () -> {
            long deadline = System.nanoTime() + LEADER_NANOS;
            GroupChangeResult result = attempt(change);
            while (result.lacksLeader() && System.nanoTime() - deadline < 0) {
                LockSupport.parkNanos(PAUSE_NANOS);
                result = attempt(change);
            }
            return result;
        });
    }

    private GroupChangeResult attempt(GroupChange change) {
        Optional<String> leader = log.leader();
        if (log.isLeader() || leader.filter(id::equals).isPresent()) {
            return lead(change);
        }
        return leader.map(other -> forward(other, change))
                .orElseGet(() -> GroupChangeResult.refused(
                        RefusalCode.NOT_LEADER, "the coordinators have no leader at the moment; try again"));
    }

    private GroupChangeResult forward(String leader, GroupChange change) {
        try {
            byte[] question = JsonMessage.encode(change.toJson());
            return GroupChangeResult.of(JsonMessage.decode(CoordinatorGroup.await(
                    lines.ask(CoordinatorGroup.address(leader, "enrol"), question, FORWARD_MILLIS))));
        } catch (CompletionException e) {
            return LineException.isUndelivered(e.getCause())
                    ? GroupChangeResult.refused(
                            RefusalCode.NOT_LEADER, "the leader " + leader + " cannot be reached; try again")
                    : unknown("the leader " + leader + " did not answer");
        }
    }

    private static GroupChangeResult unknown(String why) {
        return GroupChangeResult.refused(
                RefusalCode.OUTCOME_UNKNOWN, why + "; check `slotkeeper coordinator list` before repeating the request");
    }

    // --- on the leader -------------------------------------------------------------------------------------------

    private GroupChangeResult lead(GroupChange change) {
        if (!log.isLeader()) {
            return GroupChangeResult.refused(RefusalCode.NOT_LEADER, id + " is not the leader");
        }
        if (!changing.compareAndSet(false, true)) {
            return GroupChangeResult.refused(
                    RefusalCode.OPERATION_IN_PROGRESS,
                    "another change of the group is in progress; try again when it has finished");
        }
        try {
            return change.address().map(address -> add(change.id(), address)).orElseGet(() -> remove(change.id()));
        } catch (IllegalStateException e) {
            LOG.warn("Could not change the group of coordinators", e);
            return unknown(e.getMessage());
        } finally {
            changing.set(false);
        }
    }

    private GroupChangeResult add(String added, String address) {
        List<Voter> others = votersBut(added);
        Optional<Voter> before =
                log.voters().stream().filter(voter -> voter.id().equals(added)).findFirst();
        if (before.filter(voter -> SameAddress.of(voter.address(), address)).isPresent()) {
            return GroupChangeResult.done(added + " is already a member, at " + address + ".");
        }
        Optional<Voter> neighbour = others.stream()
                .filter(voter -> SameAddress.of(voter.address(), address))
                .findFirst();
        if (neighbour.isPresent()) {
            return GroupChangeResult.refused(
                    RefusalCode.WRONG_STATE,
                    address + " is the address of " + neighbour.get().id());
        }
        if (others.size() >= MOST) {
            return GroupChangeResult.refused(
                    RefusalCode.WRONG_STATE,
                    "there are " + MOST + " coordinators already, and more would slow down every decision without adding" + " safety; remove one first");
        }
        return WayBack.obstacle(lines, log.voters())
                .map(why -> GroupChangeResult.refused(RefusalCode.WRONG_STATE, why))
                .or(() -> patientLossOf(others, 1))
                .or(() -> absence(added, address))
                .orElseGet(() -> invite(added, address));
    }

    /** Returns a refusal unless the coordinator is waiting to be added at exactly this address. */
    private Optional<GroupChangeResult> absence(String added, String address) {
        Optional<Introduction> found = introduction(added);
        if (found.isEmpty()) {
            return Optional.of(
                    notReady(added + " does not answer: start it first, with an empty --data-dir, the --seeds"
                            + " of the other coordinators, and --peers that list itself and some of the others"));
        }
        String here = found.get().peers().get(added);
        if (SameAddress.of(here, address)) {
            return Optional.empty();
        }
        return Optional.of(notReady(
                found.get().standing() == Standing.MEMBER
                        ? added + " is still running at " + here + ": stop it, and start it with its new address in --peers"
                        : added + " is waiting at " + here + ", not at " + address));
    }

    /** Queries a coordinator with retries. On a busy machine, a coordinator that has just started responds late. */
    private Optional<Introduction> introduction(String added) {
        long deadline = System.nanoTime() + ANSWER_NANOS;
        Optional<Introduction> found = CoordinatorGroup.await(CoordinatorGroup.ask(lines, added));
        while (found.isEmpty() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PAUSE_NANOS);
            found = CoordinatorGroup.await(CoordinatorGroup.ask(lines, added));
        }
        return found;
    }

    private static GroupChangeResult notReady(String text) {
        return GroupChangeResult.refused(RefusalCode.COORDINATOR_NOT_READY, text);
    }

    private GroupChangeResult invite(String added, String address) {
        LOG.info("Inviting coordinator {} at {} to join the group.", added, address);
        try {
            CoordinatorGroup.await(lines.ask(CoordinatorGroup.address(added, "invite"), NOTHING, ANSWER_MILLIS));
        } catch (CompletionException e) {
            return notReady(e.getCause().getMessage());
        }
        long deadline = System.nanoTime() + VOTE_NANOS;
        while (System.nanoTime() - deadline < 0) {
            if (log.voters().stream()
                    .anyMatch(voter -> voter.id().equals(added) && SameAddress.of(voter.address(), address))) {
                return GroupChangeResult.done(added + " is now a voter. " + size());
            }
            LockSupport.parkNanos(PAUSE_NANOS);
        }
        return unknown(added + " is not a voter yet; it keeps retrying, and its log shows the reason");
    }

    private GroupChangeResult remove(String removed) {
        List<Voter> others = votersBut(removed);
        if (others.size() == log.voters().size()) {
            return GroupChangeResult.refused(
                    RefusalCode.UNKNOWN_COORDINATOR,
                    "there is no coordinator " + removed + " in the group; the members are " + names(others));
        }
        if (others.isEmpty()) {
            return GroupChangeResult.refused(
                    RefusalCode.WRONG_STATE, removed + " is the only coordinator; add another one first");
        }
        Optional<GroupChangeResult> loss = patientLossOf(others, 0);
        if (loss.isPresent()) {
            return loss.get();
        }
        if (removed.equals(id)) {
            return log.handOver()
                    .map(next -> GroupChangeResult.refused(RefusalCode.NOT_LEADER, next + " is now the leader; try again"))
                    .orElseGet(() -> notReady(removed + " is the leader, and no other coordinator took over; try again"));
        }
        log.expel(removed);
        LOG.info("Coordinator {} was removed from the group.", removed);
        boolean told =
                CoordinatorGroup.await(lines.ask(CoordinatorGroup.address(removed, "dismiss"), NOTHING, ANSWER_MILLIS)
                        .map(answer -> true)
                        .otherwise(false));
        return GroupChangeResult.done(removed + " was removed from the group" + (told ? " and is shutting down. " : ", but did not respond: do not start it again. ") + size());
    }

    /** Checks the quorum with retries, because a new leader has not had a response from every follower yet. */
    private Optional<GroupChangeResult> patientLossOf(List<Voter> remaining, int more) {
        long deadline = System.nanoTime() + LEADER_NANOS;
        Optional<GroupChangeResult> loss = lossOf(remaining, more);
        while (loss.isPresent() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(PAUSE_NANOS);
            loss = lossOf(remaining, more);
        }
        return loss;
    }

    /**
     * Returns a refusal if the reachable voters among {@code remaining}, plus {@code additional} running coordinators,
     * would not form a quorum.
     */
    private Optional<GroupChangeResult> lossOf(List<Voter> remaining, int more) {
        List<Voter> away = remaining.stream()
                .filter(voter -> !voter.id().equals(id) && !log.hears(voter.id()))
                .toList();
        int size = remaining.size() + more;
        int living = size - away.size();
        return 2 * living > size
                ? Optional.empty()
                : Optional.of(GroupChangeResult.refused(
                        RefusalCode.MAJORITY_AWAY,
                        "only " + living + " of the " + size + " coordinators would be reachable, which is not a quorum;" + " start " + names(away) + " first, or remove the coordinators that are permanently lost"));
    }

    private List<Voter> votersBut(String other) {
        return log.voters().stream().filter(voter -> !voter.id().equals(other)).toList();
    }

    private static String names(List<Voter> voters) {
        return voters.stream().map(Voter::id).sorted().collect(Collectors.joining(", "));
    }

    private String size() {
        List<Voter> voters = log.voters();
        return "The group has " + voters.size() + (voters.size() == 1 ? " member: " : " members: ") + names(voters) + "."
                + (voters.size() % 2 == 0
                        ? " An even number tolerates no more failures than one coordinator fewer: continue to " + (voters.size() - 1) + " or " + (voters.size() + 1) + "."
                        : "");
    }
}
