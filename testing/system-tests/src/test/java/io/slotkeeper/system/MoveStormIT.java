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
 * Migrates slots back and forth between real servers while the source host, the target host or both fail, with no pause
 * between rounds. All keys are compared after each round. This finds server behaviour that the simulator does not
 * model.
 */
class MoveStormIT {
    private static final Duration AGREED_FOR = Duration.ofSeconds(2);

    private static final List<Start> STARTS = Stream.of(Start.values())
            .filter(start -> start.name().matches(System.getProperty("slotkeeper.storm.starts", ".*")))
            .toList();

    /** The state of the migration when the fault hits. */
    private enum Start {
        ORDERED,
        /** The migration is requested, and paused right before the fault. */
        PAUSED,
        ABORTED,
        /** An external tool has left some slots half migrated, and a migration is requested to finish them. */
        AFTER_A_TOOL,
        /** Like {@link #AFTER_A_TOOL}, but the fault comes before the request. */
        BY_A_TOOL;

        boolean isHalfDone() {
            return this == AFTER_A_TOOL || this == BY_A_TOOL;
        }
    }

    private record ShardFault(StormFault fault, String shard) {}

    @Test
    void noKeyIsLost() throws IOException {
        assumeTrue(ClusterChecks.redisCliInstalled(), "requires redis-cli");
        try (Storm storm = new Storm("storm", MigrationIT.slots())) {
            storm.runRounds(round -> runRound(storm, round));
        }
    }

    private static void runRound(Storm storm, int round) {
        SystemCluster cluster = storm.cluster();
        Pair pair = MigrationIT.pair(cluster);
        Start start = storm.any(STARTS);
        List<ShardFault> shardFaults = shardFaults(storm, pair, start);
        System.out.println("round " + round + ": " + shardFaults + " during " + pair + ", " + start);
        storm.saveAndChangeKeys(pair.from(), round);
        OptionalLong operationId = begin(storm, start, pair);

        if (start == Start.BY_A_TOOL && shardFaults.get(0).fault == StormFault.CUT_WITH_OTHER_END) {
            // Losing the slot state on both nodes before an agent has read it is outside the limits in
            // docs/design/slots.md.
            Await.asserted(
                    SystemCluster.SOON,
                    () -> assertThat(cluster.rest().get("/v1/status").toString())
                            .contains("OPEN_SLOT"));
        }
        for (ShardFault shardFault : shardFaults) {
            String other = shardFault.shard.equals(pair.from()) ? pair.to() : pair.from();
            storm.inject(shardFault.fault, storm.hosts(shardFault.shard), storm.hosts(other));
        }

        cluster.heal();
        if (start == Start.PAUSED) {
            Await.asserted(SystemCluster.START, () -> {
                control(cluster, operationId.orElseThrow(), "--resume");
                assertState(cluster, operationId.orElseThrow(), "running|done");
            });
        }
        operationId.ifPresent(id -> awaitState(cluster, id, start == Start.ABORTED ? "aborted|done" : "done"));
        // Check before the next migration, which would recover keys that are stranded on its target.
        storm.assertAllKeysIntact();
        JsonNode target = cluster.shard(pair.to());
        if (!MigrationIT.slots().stream().allMatch(slot -> ClusterRestView.inSlots(target, slot))) {
            awaitState(cluster, requestMigration(cluster, pair), "done");
            storm.assertAllKeysIntact();
        }
        storm.assertNoLeftoverKeys();
    }

    /** Pauses, resumes or aborts an operation. The command is refused if the operation has ended. */
    private static void control(SystemCluster cluster, long id, String flag) {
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

    private static List<ShardFault> shardFaults(Storm storm, Pair pair, Start start) {
        // The replacement of a lost node would wait behind the paused migration.
        String excluded = start == Start.PAUSED ? "LOSS_OF_DISK.*" : "";
        List<ShardFault> both = storm.shuffled(List.of(pair.from(), pair.to())).stream()
                .map(shard -> new ShardFault(storm.anyFaultBut(excluded), shard))
                .toList();
        // A second fault while the state of a half-migrated slot cannot be set is outside the limits in
        // docs/design/slots.md.
        boolean unmarked = start.isHalfDone()
                && both.stream().anyMatch(shardFault -> shardFault.fault == StormFault.CRASH_BESIDE_FORGOTTEN);
        return both.subList(0, unmarked ? 1 : storm.any(List.of(1, 1, 2)));
    }

    /** Starts the migration, and returns the operation's ID unless only the external tool has run. */
    private static OptionalLong begin(Storm storm, Start start, Pair pair) {
        SystemCluster cluster = storm.cluster();
        if (start.isHalfDone()) {
            // A tool starts only when all nodes agree, and the agreement must outlast the moment after a CLUSTER MEET.
            storm.awaitForgetExpiry();
            Await.asserted(
                    SystemCluster.START,
                    () -> Await.throughout(AGREED_FOR, () -> ClusterChecks.assertCleanForRedisCli(cluster)));
            try (ManualResharder tool = new ManualResharder(cluster, pair.from(), pair.to())) {
                MigrationIT.slots().stream().filter(slot -> slot % 50 == 1).forEach(slot -> tool.begin(slot, 2));
            }
            // Keys that the tool has migrated are lost if the target fails before its replica has them.
            cluster.awaitReplicated(pair.from());
            cluster.awaitReplicated(pair.to());
        }
        if (!start.isHalfDone()) {
            // Key-by-key migration gives a weaker guarantee: deleted keys may reappear.
            storm.startWrites();
        }
        OptionalLong operationId =
                start == Start.BY_A_TOOL ? OptionalLong.empty() : OptionalLong.of(requestMigration(cluster, pair));
        storm.sleepUpTo(600);
        if (start == Start.PAUSED || start == Start.ABORTED) {
            control(cluster, operationId.orElseThrow(), start == Start.PAUSED ? "--pause" : "--abort");
        }
        return operationId;
    }

    /**
     * Requests the migration. Retries, because the request is refused while the leader finishes a half-migrated slot.
     */
    private static long requestMigration(SystemCluster cluster, Pair pair) {
        AtomicLong id = new AtomicLong();
        Await.asserted(SystemCluster.START, () -> {
            Shortages.resumeOperations(cluster);
            id.set(MigrationIT.move(cluster, pair.to(), 0));
        });
        return id.get();
    }
}
