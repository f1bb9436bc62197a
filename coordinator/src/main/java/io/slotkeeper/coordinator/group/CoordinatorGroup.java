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
 * This coordinator among the others of its group: introduces itself to whoever asks, asks the others before the log is
 * opened, and as leader changes who votes. Not over the log, because that must not be opened yet.
 *
 * <p>{@link #admit} and {@link #rejoin} block and are called on threads of their own.
 */
public final class CoordinatorGroup implements Admission {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorGroup.class);
    private static final String PREFIX = "slotkeeper.internal.coordinator.";
    private static final long ASK_MILLIS = 500;
    private static final byte[] NOTHING = {};
    private static final long LINES_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    /** Membership finds a dead process within this time, even when its host vanished. */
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
    private volatile String waitingFor = "it asks the others of its group";
    private volatile Optional<ConsensusLog> log = Optional.empty();

    /**
     * Nobody is asked yet.
     *
     * @param peers Raft addresses by id that this one was started with
     * @param replacement when this one stands in for a lost one
     */
    public CoordinatorGroup(ClusterBus bus, String id, Map<String, String> peers, Replacement replacement) {
        this.bus = bus;
        this.id = id;
        this.peers = new TreeMap<>(peers);
        this.replacement = replacement;
    }

    /** Ends a wait of {@link #admit} or {@link #rejoin}, which then fail. */
    public void cancel() {
        cancelled = true;
    }

    /** What it waits for, as a clause; what it has waited for once it has not to any more. */
    public String waitingFor() {
        return waitingFor;
    }

    /** Completes, with a sentence for the user, when this coordinator was taken out of its group. */
    public Future<String> dismissed() {
        return dismissed.future();
    }

    /** The log is open: as leader, this coordinator changes who votes from now on. */
    public void opened(ConsensusLog opened) {
        standing = opened.replacing() ? Standing.REPLACING : Standing.MEMBER;
        opened.preferAsLeader(this::present);
        log = Optional.of(opened);
    }

    /** The same for one that had nobody to ask; others may come. */
    public void openedAlone(ConsensusLog opened) {
        group = opened.group();
        opened(opened);
        serve();
    }

    // --- asking --------------------------------------------------------------------------------------------------

    @Override
    public void admit(Candidate candidate) {
        take(candidate);
        requireSingleName();
        if (replacement == Replacement.ONCE && standing != Standing.EMPTY && standing != Standing.REPLACING) {
            throw new IllegalStateException("--replace is for a coordinator whose directory is lost, but that of " + id
                    + " holds its log; start it without --replace");
        }
        serve();
        awaitLines();
        while (true) {
            Map<String, Introduction> others = others();
            Introduction self = introduction(peers, new TreeMap<>());
            Verdict verdict = AdmissionRules.judge(self, replacement != Replacement.NEVER, others);
            switch (verdict.step()) {
                case ADMIT -> {
                    others.forEach((other, introduction) ->
                            candidate.locate(other, introduction.peers().get(other)));
                    waitingFor = "it takes in what the others know";
                    return;
                }
                case REFUSE ->
                    throw new IllegalStateException("coordinator " + id + " does not start: " + verdict.text());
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
                        entered(candidate, "somebody adds it");
                    }
                }
                case WAIT -> waitFor(verdict);
            }
            pause();
        }
    }

    /** Membership is quicker than the lines, and one that has moved and hears nobody would take itself for a member. */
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

    /** The ids of the coordinators that membership knows, this one included. */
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
        LOG.info("Coordinator {} belongs to the group {}: {}.", id, group, why);
    }

    private void waitFor(Verdict verdict) {
        if (!verdict.text().equals(waitingFor)) {
            waitingFor = verdict.text();
            LOG.info("Coordinator {} waits: {}.", id, waitingFor);
        }
    }

    private String newName() {
        return Voter.added(id, peers.get(id)).name();
    }

    /** The lost one's, unless this one is at another address. */
    private String nameAmong(Map<String, Introduction> others) {
        return others.values().stream()
                .filter(other -> other.standing() == Standing.MEMBER)
                .filter(other -> peers.get(id).equals(other.peers().get(id)))
                .map(other -> other.names().getOrDefault(id, id))
                .findFirst()
                .orElseGet(this::newName);
    }

    /** Two processes with one id would vote twice. */
    private void requireSingleName() {
        long deadline = System.nanoTime() + NAMESAKE_NANOS;
        while (Collections.frequency(present(), id) > 1) {
            // This one does not answer yet.
            boolean alive = await(ask(id)).isPresent();
            if (alive || System.nanoTime() - deadline > 0) {
                throw new IllegalStateException("another coordinator with the id " + id
                        + " runs in this cluster; stop it, or give this one the --id that --peers has for it");
            }
            pause();
        }
    }

    /** Those that this one was started with, and those that its directory names. */
    private Map<String, Introduction> others() {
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

    /** The group may know this coordinator's host by another name. */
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

    /** What another coordinator says of itself; empty when it does not answer. */
    static Future<Optional<Introduction>> ask(Lines lines, String peer) {
        return lines.ask(address(peer, "introduction"), NOTHING, ASK_MILLIS)
                .map(reply -> Introduction.of(JsonMessage.decode(reply)))
                .otherwise(Optional.empty());
    }

    /** Where a coordinator takes questions about the group. */
    static String address(String coordinator, String what) {
        return PREFIX + coordinator + "." + what;
    }

    /**
     * Gets a vote from the leader, once this one holds the whole log.
     *
     * @throws IllegalStateException when its log ends before, or it is cancelled
     */
    public void rejoin(ConsensusLog opened) {
        voteOf(opened.self()).claim(opened.failed().toCompletableFuture());
        opened.replaced();
        standing = Standing.MEMBER;
        LOG.info("Coordinator {} {} and votes.", id, invited ? "was added" : "has replaced the lost one");
    }

    private VoteClaim voteOf(Voter self) {
        return new VoteClaim(bus.lines(), self, this::others, why -> {
            if (!waitingFor.equals(why)) {
                waitingFor = why;
                LOG.info("Coordinator {} cannot be taken into the group yet, and tries again: {}.", id, why);
            }
            pause();
        });
    }

    static <T> T await(Future<T> future) {
        return future.toCompletionStage().toCompletableFuture().join();
    }

    private void pause() {
        // What it waits for happens at other coordinators, which it has to ask again.
        LockSupport.parkNanos(PAUSE_NANOS);
        if (cancelled) {
            throw new IllegalStateException("coordinator " + id + " was stopped while it waited for its group");
        }
    }

    // --- answering -----------------------------------------------------------------------------------------------

    private void serve() {
        Lines lines = bus.lines();
        lines.answer(
                address(id, "introduction"),
                question ->
                        Future.succeededFuture(JsonMessage.encode(introduction().toJson())));
        lines.answer(
                address(id, "expel"),
                message -> changeHere("Takes the vote of", message, (leading, voter) -> leading.expel(voter.id())));
        lines.answer(address(id, "include"), message -> changeHere("Gives a vote to", message, this::include));
        lines.answer(address(id, "invite"), message -> invite());
        lines.answer(address(id, "dismiss"), message -> leave());
    }

    /** One that stands in for a lost one at another address has moved. */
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
                                    + " was started while there was no leader, and takes itself for a member: start it again, then add it"));
        }
        invited = true;
        return Future.succeededFuture(NOTHING);
    }

    /** Whoever stops this coordinator hears of it in the turn in which the leader is answered, not before. */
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
                                        + " was taken out of its group by `slotkeeper coordinator remove` and is not needed any more."));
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
        // An earlier release knows no other name than the id.
        Voter voter = new Voter(body.getString("name", body.getString("id")), body.getString("address"));
        Callable<byte[]> work = () -> {
            ConsensusLog leading = log.filter(ConsensusLog::isLeader)
                    .orElseThrow(() -> new IllegalStateException(id + " does not lead"));
            LOG.info("{} coordinator {} at {}.", what, voter.id(), voter.address());
            change.accept(leading, voter);
            return NOTHING;
        };
        return bus.vertx().executeBlocking(work, false);
    }
}
