package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.system.MigrationIT.Pair;
import io.slotkeeper.system.MigrationIT.Victim;
import io.slotkeeper.testkit.check.CheckingClient;
import io.slotkeeper.testkit.check.SlotData;
import io.slotkeeper.testkit.check.StrayKeys;
import java.util.Random;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Tests the servers' atomic slot migration ({@code --migrate-atomic}) while processes are killed. Requires Valkey 9 or
 * Redis 8.4; select the binary with {@code -Dslotkeeper.redis.binary}.
 */
class AtomicMigrationIT {
    private static final int KEYS_PER_SLOT = 100;
    /** The usual upper bound for the duration of this migration. */
    private static final int DURATION_MILLIS = 900;

    private static SystemCluster cluster;

    @BeforeAll
    static void start() {
        assumeTrue(RedisBinary.find().hasAtomicMigration(), "requires atomic slot migration (Valkey 9 or Redis 8.4)");
        cluster = SystemCluster.start(SystemOptions.of("atomic", 3, 1).withCoordinatorFlags("--migrate-atomic"));
    }

    @AfterAll
    static void end() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @MethodSource("io.slotkeeper.system.MigrationIT#deaths")
    void noKeyIsLostWhenAProcessIsKilledDuringTheMigration(Victim victim) {
        long seed = System.nanoTime();
        Pair pair = MigrationIT.pair(cluster);
        MigrationIT.empty(cluster, pair.from());
        try (SlotData data = cluster.slotData().fill("k", MigrationIT.slots(), KEYS_PER_SLOT, seed);
                CheckingClient client = new CheckingClient(cluster.addresses(), cluster.login())
                        .start(2, MigrationIT.slots(), 300, seed)) {
            Await.until(SystemCluster.SOON, client::toString, () -> client.answers() > 200);
            long id = MigrationIT.move(cluster, pair.to(), 0);
            int millis = new Random(seed).nextInt(DURATION_MILLIS);
            long moment = System.nanoTime() + millis * 1_000_000L;
            Await.until(SystemCluster.SOON, () -> "", () -> System.nanoTime() - moment >= 0);
            victim.kill(cluster, pair);
            if (victim == Victim.LEADER) {
                cluster.restartCoordinator();
                cluster.awaitCoordinator();
            }
            cluster.heal();
            MigrationIT.awaitDone(cluster, id);
            client.stop();
            System.out.println(victim + " after " + millis + " ms: " + client);
            assertThat(client.wrong()).as(client.toString()).isEmpty();
            assertThat(client.unexpected()).as(client.toString()).isEmpty();
            assertThat(data.differences()).isEmpty();
            assertThat(StrayKeys.count(cluster.addresses(), cluster.login())).isZero();
            MigrationIT.assertNoOpenSlots(cluster);
        }
        Await.asserted(SystemCluster.SOON, () -> ClusterChecks.assertServes(cluster, 3, 1));
    }
}
