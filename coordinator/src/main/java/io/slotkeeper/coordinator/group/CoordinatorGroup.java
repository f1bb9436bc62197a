package io.slotkeeper.coordinator.group;

import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.line.Lines;
import io.slotkeeper.coordinator.JsonMessage;
import io.slotkeeper.coordinator.Replacement;
import io.slotkeeper.coordinator.consensus.Admission;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.coordinator.group.AdmissionRules.Verdict;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.json.JsonObject;
import java.util.Collections;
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
    private static final String PREFIX = "slotkeeper.internal.coordinator.";
    private static final long ASK_MILLIS = 500;
    private static final byte[] NOTHING = {};
    private static final long LINES_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /**
     * How long to wait for another member with the same ID to disappear. The membership service detects a dead process
     * within this time, even if its host is down.
     */
    private static final long NAMESAKE_NANOS = TimeUnit.SECONDS.toNanos(12);

    private final ClusterBus bus;
    private final String id;
    private final SortedMap<String, String> peers;
    private final Replacement replacement;
    private final Promise<String> dismissed = Promise.promise();
    private volatile Standing standing = Standing.EMPTY;
    private volatile String group = "";
    private volatile List<Voter> known = List.of();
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
    public Future<String> dismissed() {
        return dismissed.future();
    }

    /** Records that the log is open. From now on, this coordinator handles voter changes while it is the leader. */
    public void opened(ConsensusLog opened) {
        standing = opened.replacing() ? Standing.REPLACING : Standing.MEMBER;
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
    public void admit(Candidate candidate) {
        take(candidate);
        requireSingleName();
        if (replacement == Replacement.ONCE && standing != Standing.EMPTY && standing != Standing.REPLACING) {
            throw new IllegalStateException("--replace is for a coordinator whose data directory is lost, but the directory of " + id + " contains its Raft log; start it without --replace");
        }
        serve();
        awaitLines();
        while (true) {
            Map<String, Introduction> others = queryOthers();
            Introduction self = introduction(peers, new TreeMap<>());
            Verdict verdict = AdmissionRules.judge(self, replacement != Replacement.NEVER, others);
            switch (verdict.step()) {
                case ADMIT -> {
                    others.forEach((other, introduction) ->
                            candidate.locate(other, introduction.peers().get(other)));
                    waitingFor = "it is catching up with the other coordinators";
                    return;
                }
                case REFUSE ->
                    throw new IllegalStateException("coordinator " + id + " cannot start: " + verdict.text());
                case ENTER -> {
                    candidate.enter(verdict.group().orElseGet(() -> "slotkeeper-" + UUID.randomUUID()), Standing.READY);
                    entered(candidate, verdict.text());
                }
                case REPLACE -> {
                    String name = nameAmong(others);
                    candidate.join(verdict.group().orElseThrow(), name);
                    entered(candidate, verdict.text());
                    voteOf(new Voter(name, peers.get(id))).displace();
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
    private void awaitLines() {
        long deadline = System.nanoTime() + LINES_NANOS;
        while (standing == Standing.MEMBER && System.nanoTime() - deadline < 0 && !areAllAnswering()) {
            pause();
        }
    }

    private boolean areAllAnswering() {
        return present().stream()
                .allMatch(other -> other.equals(id) || await(ask(other)).isPresent());
    }

    /** Returns the IDs of the coordinators that the membership service knows, including this coordinator. */
    private List<String> present() {
        return bus.members().stream()
                .filter(member -> member.role() == BusMember.Role.COORDINATOR)
                .map(BusMember::name)
                .toList();
    }

    private void take(Candidate candidate) {
        group = candidate.group().orElse("");
        standing = candidate.standing();
        known = candidate.voters();
    }

    private void entered(Candidate candidate, String why) {
        take(candidate);
        LOG.info("Coordinator {} belongs to group {}: {}.", id, group, why);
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
    private String nameAmong(Map<String, Introduction> others) {
        return others.values().stream()
                .filter(other -> other.standing() == Standing.MEMBER)
                .filter(other -> peers.get(id).equals(other.peers().get(id)))
                .map(other -> other.names().getOrDefault(id, id))
                .findFirst()
                .orElseGet(this::newName);
    }

    /** Fails if another running coordinator has the same ID, because two processes with one ID would vote twice. */
    private void requireSingleName() {
        long deadline = System.nanoTime() + NAMESAKE_NANOS;
        while (Collections.frequency(present(), id) > 1) {
            // This coordinator does not answer requests yet, so any reply comes from the other process.
            boolean alive = await(ask(id)).isPresent();
            if (alive || System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("another coordinator with the id " + id
                        + " is running in this cluster; stop it, or start this one with the --id that --peers lists for it");
            }
            pause();
        }
    }

    /** Queries the coordinators listed in {@code --peers} and those recorded in the data directory. */
    private Map<String, Introduction> queryOthers() {
        TreeSet<String> ids = new TreeSet<>(peers.keySet());
        known.forEach(voter -> ids.add(voter.id()));
        ids.remove(id);
        Map<String, Future<Optional<Introduction>>> asked = new TreeMap<>();
        ids.forEach(peer -> asked.put(peer, ask(peer)));
        Map<String, Introduction> answers = new TreeMap<>();
        asked.forEach(
                (peer, answer) -> await(answer).ifPresent(introduction -> answers.put(peer, inOwnWords(introduction))));
        return answers;
    }

    /**
     * Replaces this coordinator's address in a reply with its own spelling. The group may know the same host by another
     * name.
     */
    private Introduction inOwnWords(Introduction other) {
        String here = peers.get(id);
        return other.peers().containsKey(id)
                        && SameAddress.of(here, other.peers().get(id))
                ? other.with(id, here)
                : other;
    }

    private Future<Optional<Introduction>> ask(String peer) {
        return ask(bus.lines(), peer);
    }

    /** Queries the state of another coordinator. The result is empty if that coordinator does not respond. */
    static Future<Optional<Introduction>> ask(Lines lines, String peer) {
        return lines.ask(address(peer, "introduction"), NOTHING, ASK_MILLIS)
                .map(reply -> Introduction.of(JsonMessage.decode(reply)))
                .otherwise(Optional.empty());
    }

    /** Returns the address at which a coordinator accepts one kind of group request. */
    static String address(String coordinator, String what) {
        return PREFIX + coordinator + "." + what;
    }

    /**
     * Asks the leader to make this coordinator a voter, and blocks until it has the whole log and can vote.
     *
     * @throws IllegalStateException if the log fails first, or the wait is cancelled
     */
    public void rejoin(ConsensusLog opened) {
        voteOf(opened.self()).claim(opened.failed().toCompletableFuture());
        opened.replaced();
        standing = Standing.MEMBER;
        LOG.info("Coordinator {} {} and is now a voter.", id, invited ? "was added" : "has replaced the lost coordinator");
    }

    private VoteClaim voteOf(Voter self) {
        return new VoteClaim(bus.lines(), self, this::queryOthers, why -> {
            if (!waitingFor.equals(why)) {
                waitingFor = why;
                LOG.info("Coordinator {} cannot join the group yet and will retry: {}.", id, why);
            }
            pause();
        });
    }

    static <T> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    private void pause() {
        // Poll, because the awaited change happens on other coordinators.
        LockSupport.parkNanos(PAUSE_NANOS);
        if (cancelled) {
            throw new IllegalStateException("coordinator " + id + " was stopped while it waited for its group");
        }
    }

    // --- handling requests ---------------------------------------------------------------------------------------

    private void serve() {
        Lines lines = bus.lines();
        lines.answer(
                address(id, "introduction"),
                question ->
                        Future.succeededFuture(JsonMessage.encode(introduction().toJson())));
        lines.answer(
                address(id, "expel"),
                message -> changeHere("Removing", message, (leading, voter) -> leading.expel(voter.id())));
        lines.answer(address(id, "include"), message -> changeHere("Adding", message, this::include));
        lines.answer(address(id, "invite"), message -> invite());
        lines.answer(address(id, "dismiss"), message -> leave());
    }

    /**
     * Adds a voter. A new voter name is refused while a rollback must stay possible. This includes the replacement of a
     * lost coordinator at a different address.
     */
    private void include(ConsensusLog leading, Voter voter) {
        if (!voter.name().equals(voter.id()) && !leading.voters().contains(voter)) {
            WayBack.obstacle(bus.lines(), leading.voters()).ifPresent(why -> {
                throw new IllegalStateException(why);
            });
        }
        leading.include(voter);
    }

    private Future<byte[]> invite() {
        if (standing == Standing.MEMBER && log.isPresent()) {
            return Future.failedFuture(
                    new IllegalStateException(
                            id
                                    + " was started while there was no leader, and considers itself a member: restart it, then add it"));
        }
        invited = true;
        return Future.succeededFuture(NOTHING);
    }

    /**
     * Records this coordinator's removal. The shutdown is signalled in the same event-loop turn as the reply to the
     * leader, and not earlier.
     */
    private Future<byte[]> leave() {
        Callable<byte[]> note = () -> {
            log.ifPresent(ConsensusLog::dismissed);
            return NOTHING;
        };
        return bus.vertx()
                .executeBlocking(note, false)
                .onSuccess(
                        noted -> dismissed.tryComplete(
                                "Coordinator " + id
                                        + " was removed from its group by `slotkeeper coordinator remove` and is no longer needed."));
    }

    private Introduction introduction() {
        List<Voter> voters = log.filter(opened -> !opened.replacing())
                .map(ConsensusLog::voters)
                .orElse(known);
        return voters.isEmpty()
                ? introduction(peers, new TreeMap<>())
                : introduction(byId(voters, Voter::address), byId(voters, Voter::name))
                        .with(id, peers.get(id));
    }

    private Introduction introduction(SortedMap<String, String> addresses, SortedMap<String, String> names) {
        String leader = log.flatMap(ConsensusLog::leader).orElse("");
        return new Introduction(id, Introduction.PROTOCOL, addresses, names, standing, group, leader);
    }

    private static SortedMap<String, String> byId(List<Voter> voters, Function<Voter, String> value) {
        return voters.stream().collect(Collectors.toMap(Voter::id, value, (a, b) -> b, TreeMap::new));
    }

    private Future<byte[]> changeHere(String what, byte[] message, BiConsumer<ConsensusLog, Voter> change) {
        JsonObject body = JsonMessage.decode(message);
        // An earlier release sends no name, and uses the ID as the voter name.
        Voter voter = new Voter(body.getString("name", body.getString("id")), body.getString("address"));
        Callable<byte[]> work = () -> {
            ConsensusLog leading = log.filter(ConsensusLog::isLeader)
                    .orElseThrow(() -> new IllegalStateException(id + " is not the leader"));
            LOG.info("{} coordinator {} at {}.", what, voter.id(), voter.address());
            change.accept(leading, voter);
            return NOTHING;
        };
        return bus.vertx().executeBlocking(work, false);
    }
}
