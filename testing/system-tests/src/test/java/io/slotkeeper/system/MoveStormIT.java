package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.system.MigrationIT.Pair;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Slots move back and forth between real servers while their hosts fail, at one end or both and without a rest in between; all keys are compared
 * after each. It finds what a server does by itself, of which the simulator knows nothing.
 */
class MoveStormIT {
    private static final Duration AGREED_FOR = Duration.ofSeconds(2);

    private static final List<Start> STARTS = Stream.of(Start.values())
            .filter(start -> start.name().matches(System.getProperty("slotkeeper.storm.starts", ".*")))
            .toList();

    /** How the move begins that a fault meets. */
    private enum Start {
        ORDERED,
        /** It is ordered, and paused right before the fault. */
        PAUSED,
        ABORTED,
        /** A tool has given up in the middle of some slots, and the move is ordered to finish them. */
        AFTER_A_TOOL,
        /** The same, but the fault comes before the order. */
        BY_A_TOOL;

        boolean isHalfDone() {
            return this == AFTER_A_TOOL || this == BY_A_TOOL;
        }
    }

    private record Strike(StormFault fault, String shard) {}

    @Test
    void noKeyIsLost() throws IOException {
        assumeTrue(ClusterChecks.redisCliInstalled(), "no redis-cli here");
        try (Storm storm = new Storm("storm", MigrationIT.slots())) {
            storm.blow(round -> play(storm, round));
        }
    }

    private static void play(Storm storm, int round) {
        SystemCluster cluster = storm.cluster();
        Pair pair = MigrationIT.pair(cluster);
        Start start = storm.any(STARTS);
        List<Strike> strikes = strikes(storm, pair, start);
        System.out.println("round " + round + ": " + strikes + " during " + pair + ", " + start);
        storm.age(pair.from(), round);
        OptionalLong ordered = begin(storm, start, pair);

        if (start == Start.BY_A_TOOL && strikes.get(0).fault == StormFault.CUT_WITH_OTHER_END) {
            // Marks that both ends take with them before they were read are beyond the limits in docs/design/slots.md.
            Await.asserted(SystemCluster.SOON, () -> assertThat(
                            cluster.rest().get("/v1/status").toString())
                    .contains("OPEN_SLOT"));
        }
        for (Strike strike : strikes) {
            String other = strike.shard.equals(pair.from()) ? pair.to() : pair.from();
            storm.strike(strike.fault, storm.hosts(strike.shard), storm.hosts(other));
        }

        cluster.heal();
        if (start == Start.PAUSED) {
            Await.asserted(SystemCluster.START, () -> {
                steer(cluster, ordered.orElseThrow(), "--resume");
                assertState(cluster, ordered.orElseThrow(), "running|done");
            });
        }
        ordered.ifPresent(id -> awaitState(cluster, id, start == Start.ABORTED ? "aborted|done" : "done"));
        // Before any further order, which would find keys that are stranded at its target.
        storm.assertAllThere();
        JsonNode target = cluster.shard(pair.to());
        if (!MigrationIT.slots().stream().allMatch(slot -> ClusterByRest.inSlots(target, slot))) {
            awaitState(cluster, order(cluster, pair), "done");
            storm.assertAllThere();
        }
        storm.assertNoCopiesLeft();
    }

    /** It is refused when the operation has ended. */
    private static void steer(SystemCluster cluster, long id, String flag) {
        cluster.cli("operations", Long.toString(id), flag);
    }

    private static void awaitState(SystemCluster cluster, long id, String states) {
        Await.asserted(SystemCluster.START, () -> {
            Shortages.resumeOperations(cluster);
            assertState(cluster, id, states);
        });
    }

    private static void assertState(SystemCluster cluster, long id, String states) {
        JsonNode operation = cluster.rest().get("/v1/operations/" + id);
        assertThat(operation.path("state").asText()).as(operation.toString()).matches(states);
    }

    private static List<Strike> strikes(Storm storm, Pair pair, Start start) {
        // The replacement of a lost node would wait behind the paused move.
        String unfit = start == Start.PAUSED ? "LOSS_OF_DISK.*" : "";
        List<Strike> both = storm.shuffled(List.of(pair.from(), pair.to())).stream()
                .map(shard -> new Strike(storm.anyFaultBut(unfit), shard))
                .toList();
        // A second fault while a half-moved slot cannot be marked is beyond the limits in docs/design/slots.md.
        boolean unmarked = start.isHalfDone()
                && both.stream().anyMatch(strike -> strike.fault == StormFault.CRASH_BESIDE_FORGOTTEN);
        return both.subList(0, unmarked ? 1 : storm.any(List.of(1, 1, 2)));
    }

    /** Returns the operation, if there is one yet. */
    private static OptionalLong begin(Storm storm, Start start, Pair pair) {
        SystemCluster cluster = storm.cluster();
        if (start.isHalfDone()) {
            // A tool begins only where all nodes agree, and not just for the moment after an introduction.
            storm.outlastBans();
            Await.asserted(
                    SystemCluster.START,
                    () -> Await.throughout(AGREED_FOR, () -> ClusterChecks.assertCleanForRedisCli(cluster)));
            try (ByHand tool = new ByHand(cluster, pair.from(), pair.to())) {
                MigrationIT.slots().stream().filter(slot -> slot % 50 == 1).forEach(slot -> tool.begin(slot, 2));
            }
            // What a tool has moved is lost with a target whose replica has not heard of it.
            cluster.awaitReplicated(pair.from());
            cluster.awaitReplicated(pair.to());
        }
        if (!start.isHalfDone()) {
            // Slots that move key by key do not promise as much: deleted keys may come back.
            storm.write();
        }
        OptionalLong ordered = start == Start.BY_A_TOOL ? OptionalLong.empty() : OptionalLong.of(order(cluster, pair));
        storm.passUpTo(600);
        if (start == Start.PAUSED || start == Start.ABORTED) {
            steer(cluster, ordered.orElseThrow(), start == Start.PAUSED ? "--pause" : "--abort");
        }
        return ordered;
    }

    /** It is refused while the leader finishes a slot by itself. */
    private static long order(SystemCluster cluster, Pair pair) {
        AtomicLong id = new AtomicLong();
        Await.asserted(SystemCluster.START, () -> {
            Shortages.resumeOperations(cluster);
            id.set(MigrationIT.move(cluster, pair.to(), 0));
        });
        return id.get();
    }
}
