package io.slotkeeper.coordinator.group;

import static io.slotkeeper.coordinator.PeerMessages.address;

import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.PeerMessages;
import io.slotkeeper.coordinator.Replacement;
import io.slotkeeper.coordinator.consensus.Admission;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.DataDirectory;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.coordinator.group.AdmissionRules.Verdict;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this coordinator's membership in its group. It reports its own state to other coordinators, queries them
 * before the Raft log is opened, and changes the voters when it is the leader. These messages do not use Raft, because
 * the log must not be open yet.
 *
 * <p>{@link #admit} and {@link #rejoin} block, and are called on dedicated threads.
 */
public final class CoordinatorGroup implements Admission {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorGroup.class);
    private static final long QUERY_TIMEOUT_MILLIS = 500;
    private static final byte[] EMPTY = {};
    private static final long CONNECT_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Within this time, the membership service drops a dead member with the same ID, even if its host is down. */
    private static final long DUPLICATE_ID_TIMEOUT_NANOS = TimeUnit.SECONDS.toNanos(12);

    private final ClusterBus bus;
    private final String id;
    private final SortedMap<String, String> peers;
    private final Replacement replacement;
    private final Promise<String> removed = Promise.promise();
    private volatile DirectoryState directoryState = DirectoryState.EMPTY;
    private volatile String group = "";
    private volatile List<Voter> recordedVoters = List.of();
    private volatile boolean invited;
    private volatile boolean cancelled;
    private volatile String waitingFor = "it is querying the other coordinators of its group";
    private volatile Optional<ConsensusLog> log = Optional.empty();

    /**
     * Creates the instance without contacting other coordinators.
     *
     * @param peers the Raft addresses by ID that this coordinator was started with
     * @param replacement when this coordinator replaces a lost coordinator
     */
    public CoordinatorGroup(ClusterBus bus, String id, Map<String, String> peers, Replacement replacement) {
        this.bus = bus;
        this.id = id;
        this.peers = new TreeMap<>(peers);
        this.replacement = replacement;
    }

    /** Cancels a waiting {@link #admit} or {@link #rejoin}, which then fails. */
    public void cancel() {
        cancelled = true;
    }

    /**
     * Returns a clause that describes what this coordinator is waiting for. Keeps its last value after the wait has
     * ended.
     */
    public String waitingFor() {
        return waitingFor;
    }

    /**
     * Returns a future that completes with a message for the operator when this coordinator has been removed from its
     * group.
     */
    public Future<String> removed() {
        return removed.future();
    }

    /** Records that the log is open. From now on, this coordinator handles voter changes while it is the leader. */
    public void opened(ConsensusLog opened) {
        directoryState = opened.isJoining() ? DirectoryState.REPLACING : DirectoryState.MEMBER;
        opened.preferAsLeader(this::present);
        log = Optional.of(opened);
    }

    /**
     * Like {@link #opened}, for a single coordinator that skipped admission. Also starts answering requests, because
     * other coordinators may join later.
     */
    public void openedAlone(ConsensusLog opened) {
        group = opened.group();
        opened(opened);
        serve();
    }

    // --- querying other coordinators -----------------------------------------------------------------------------

    @Override
    public void admit(DataDirectory candidate) {
        loadState(candidate);
        requireUniqueId();
        if (replacement == Replacement.ONCE
                && directoryState != DirectoryState.EMPTY
                && directoryState != DirectoryState.REPLACING) {
            throw new IllegalStateException(
                    "--replace is for a coordinator whose data directory is lost, but the directory of " + id
                            + " contains its Raft log; start it without --replace");
        }
        serve();
        awaitConnections();
        while (true) {
            Map<String, CoordinatorInfo> otherStates = queryOthers();
            CoordinatorInfo self = info(peers, new TreeMap<>());
            Verdict verdict = AdmissionRules.decide(self, replacement != Replacement.NEVER, otherStates);
            switch (verdict.step()) {
                case ADMIT -> {
                    otherStates.forEach((other, info) ->
                            candidate.recordAddress(other, info.peers().get(other)));
                    waitingFor = "it is catching up with the other coordinators";
                    return;
                }
                case REFUSE ->
                    throw new IllegalStateException("coordinator " + id + " cannot start: " + verdict.text());
                case ENTER -> {
                    candidate.enter(verdict.group().orElseGet(() -> "slotkeeper-" + UUID.randomUUID()));
                    entered(candidate, verdict.text());
                }
                case REPLACE -> {
                    String name = replacementName(otherStates);
                    candidate.join(verdict.group().orElseThrow(), name);
                    entered(candidate, verdict.text());
                    registrationOf(new Voter(name, peers.get(id))).removeLostVoter();
                }
                case JOIN -> {
                    waitFor(verdict);
                    if (invited) {
                        candidate.join(verdict.group().orElseThrow(), newName());
                        entered(candidate, "it is being added on request");
                    }
                }
                case WAIT -> waitFor(verdict);
            }
            pause();
        }
    }

    /**
     * Waits briefly until all known coordinators respond. The membership service is ready before the message
     * connections are. A coordinator with a changed address that got no replies would wrongly consider itself a member.
     */
    private void awaitConnections() {
        long deadline = System.nanoTime() + CONNECT_TIMEOUT_NANOS;
        while (directoryState == DirectoryState.MEMBER && System.nanoTime() - deadline < 0 && !areAllAnswering()) {
            pause();
        }
    }

    private boolean areAllAnswering() {
        return present().stream()
                .allMatch(other ->
                        other.equals(id) || ask(bus.transport(), other).await().isPresent());
    }

    private List<String> present() {
        return GroupView.present(bus, id);
    }

    private void loadState(DataDirectory candidate) {
        group = candidate.group();
        directoryState = candidate.directoryState();
        recordedVoters = candidate.voters();
    }

    private void entered(DataDirectory candidate, String reason) {
        loadState(candidate);
        LOG.info("Coordinator {} belongs to group {}: {}.", id, group, reason);
    }

    private void waitFor(Verdict verdict) {
        if (!verdict.text().equals(waitingFor)) {
            waitingFor = verdict.text();
            LOG.info("Coordinator {} is waiting: {}.", id, waitingFor);
        }
    }

    private String newName() {
        return Voter.added(id, peers.get(id)).name();
    }

    /** Returns the voter name of the lost coordinator, or a new name if this coordinator has a different address. */
    private String replacementName(Map<String, CoordinatorInfo> otherStates) {
        return otherStates.values().stream()
                .filter(other -> other.directoryState() == DirectoryState.MEMBER)
                .filter(other -> peers.get(id).equals(other.peers().get(id)))
                .map(other -> other.names().getOrDefault(id, id))
                .findFirst()
                .orElseGet(this::newName);
    }

    /** Fails if another running coordinator has the same ID, because two processes with one ID would vote twice. */
    private void requireUniqueId() {
        long deadline = System.nanoTime() + DUPLICATE_ID_TIMEOUT_NANOS;
        while (bus.membership().members().stream()
                        .filter(member -> member.role() == BusMember.Role.COORDINATOR
                                && member.name().equals(id))
                        .count()
                > 1) {
            // This coordinator does not answer requests yet, so any reply comes from the other process.
            boolean alive = ask(bus.transport(), id).await().isPresent();
            if (alive || System.nanoTime() - deadline > 0) {
                throw new IllegalStateException(
                        "another coordinator with the id " + id
                                + " is running in this cluster; stop it, or start this one with the --id that --peers lists for it");
            }
            pause();
        }
    }

    /** Queries the coordinators listed in {@code --peers} and those recorded in the data directory. */
    private Map<String, CoordinatorInfo> queryOthers() {
        TreeSet<String> ids = new TreeSet<>(peers.keySet());
        recordedVoters.forEach(voter -> ids.add(voter.id()));
        ids.remove(id);
        Map<String, Future<Optional<CoordinatorInfo>>> asked = new TreeMap<>();
        ids.forEach(peer -> asked.put(peer, ask(bus.transport(), peer)));
        Map<String, CoordinatorInfo> answers = new TreeMap<>();
        asked.forEach((peer, answer) -> answer.await().ifPresent(info -> answers.put(peer, normalizeOwnAddress(info))));
        return answers;
    }

    /**
     * Replaces this coordinator's address in a reply with its own spelling. The group may know the same host by another
     * name.
     */
    private CoordinatorInfo normalizeOwnAddress(CoordinatorInfo other) {
        String here = peers.get(id);
        return other.peers().containsKey(id)
                        && Voter.isSameAddress(here, other.peers().get(id))
                ? other.withPeerAddress(id, here)
                : other;
    }

    /** Queries the state of another coordinator. The result is empty if that coordinator does not respond, or its reply is malformed. */
    static Future<Optional<CoordinatorInfo>> ask(MessageTransport transport, String peer) {
        return transport
                .request(address(peer, "introduction"), EMPTY, QUERY_TIMEOUT_MILLIS)
                .map(reply -> Optional.of(CoordinatorInfo.of(PeerMessages.decode(reply))))
                .otherwise(Optional.empty());
    }

    /**
     * Asks the leader to make this coordinator a voter, and blocks until it has the whole log and can vote.
     *
     * @throws IllegalStateException if the log fails first, or the wait is cancelled
     */
    public void rejoin(ConsensusLog opened) {
        registrationOf(opened.self()).register(opened.failed().toCompletableFuture());
        opened.markJoined();
        directoryState = DirectoryState.MEMBER;
        LOG.info(
                "Coordinator {} {} and is now a voter.",
                id,
                invited ? "was added" : "has replaced the lost coordinator");
    }

    private VoterRegistration registrationOf(Voter self) {
        return new VoterRegistration(bus.transport(), self, this::queryOthers, reason -> {
            if (!waitingFor.equals(reason)) {
                waitingFor = reason;
                LOG.info("Coordinator {} cannot join the group yet and will retry: {}.", id, reason);
            }
            pause();
        });
    }

    private void pause() {
        // Poll, because the awaited change happens on other coordinators.
        LockSupport.parkNanos(POLL_NANOS);
        if (cancelled) {
            throw new IllegalStateException("coordinator " + id + " was stopped while it waited for its group");
        }
    }

    // --- handling requests ---------------------------------------------------------------------------------------

    private void serve() {
        MessageTransport transport = bus.transport();
        transport.handleRequests(
                address(id, "introduction"), question -> Future.succeededFuture(PeerMessages.encode(info().toJson())));
        transport.handleRequests(
                address(id, "expel"),
                message -> changeVoters("Removing", message, (leaderLog, voter) -> leaderLog.removeVoter(voter.id())));
        transport.handleRequests(
                address(id, "include"), message -> changeVoters("Adding", message, ConsensusLog::addVoter));
        transport.handleRequests(address(id, "invite"), message -> onInvited());
        transport.handleRequests(address(id, "dismiss"), message -> onRemoved());
    }

    private Future<byte[]> onInvited() {
        if (directoryState == DirectoryState.MEMBER && log.isPresent()) {
            return Future.failedFuture(
                    new IllegalStateException(
                            id
                                    + " was started while there was no leader, and considers itself a member: restart it, then add it"));
        }
        invited = true;
        return Future.succeededFuture(EMPTY);
    }

    /**
     * Records this coordinator's removal. The shutdown is signalled in the same event-loop turn as the reply to the
     * leader, and not earlier.
     */
    private Future<byte[]> onRemoved() {
        Callable<byte[]> markRemoved = () -> {
            log.ifPresent(ConsensusLog::markRemoved);
            return EMPTY;
        };
        return bus.vertx()
                .executeBlocking(markRemoved, false)
                .onSuccess(marked -> removed.tryComplete("Coordinator " + id
                        + " was removed from its group by `slotkeeper coordinator remove` and is no longer needed."));
    }

    private CoordinatorInfo info() {
        List<Voter> voters = log.filter(opened -> !opened.isJoining())
                .map(ConsensusLog::voters)
                .orElse(recordedVoters);
        return voters.isEmpty()
                ? info(peers, new TreeMap<>())
                : info(byId(voters, Voter::address), byId(voters, Voter::name)).withPeerAddress(id, peers.get(id));
    }

    private CoordinatorInfo info(SortedMap<String, String> addresses, SortedMap<String, String> names) {
        String leader = log.flatMap(ConsensusLog::leader).orElse("");
        return new CoordinatorInfo(id, CoordinatorInfo.PROTOCOL, addresses, names, directoryState, group, leader);
    }

    private static SortedMap<String, String> byId(List<Voter> voters, Function<Voter, String> value) {
        return voters.stream().collect(Collectors.toMap(Voter::id, value, (a, b) -> b, TreeMap::new));
    }

    private Future<byte[]> changeVoters(String action, byte[] message, BiConsumer<ConsensusLog, Voter> change) {
        JsonObject body = PeerMessages.decode(message);
        Voter voter = new Voter(body.getString("name"), body.getString("address"));
        Callable<byte[]> work = () -> {
            ConsensusLog leaderLog = log.filter(ConsensusLog::isLeader)
                    .orElseThrow(() -> new IllegalStateException(id + " is not the leader"));
            LOG.info("{} coordinator {} at {}.", action, voter.id(), voter.address());
            change.accept(leaderLog, voter);
            return EMPTY;
        };
        return bus.vertx().executeBlocking(work, false);
    }
}
