package io.slotkeeper.core.migrate;

import static io.slotkeeper.core.fixture.Samples.AT;
import static io.slotkeeper.proptest.Generators.longs;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.fixture.Samples;
import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.operation.MoveSettings;
import io.slotkeeper.core.options.MigrationOptions;
import io.slotkeeper.core.raftlog.NodeRecord.NodeRegistered;
import io.slotkeeper.core.raftlog.OperationRecord.OperationThrottled;
import java.util.Optional;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Tests the migration steps that run sequentially to limit the impact on clients. */
class MigrationSequencingTest extends MigrationFixture {
    private static final String CLEANUP = "a1 PurgeSlots";

    @Test
    void onOneHostOnlyTheCurrentBatchIsImporting() {
        checkProperty(50, input -> {
            long seed = input.draw("seed", longs());
            shareAHost();
            assertThat(maxImportingBatches(seed)).isEqualTo(1);
        });
    }

    @Test
    void acrossHostsTheNextBatchIsImportingToo() {
        IntStream most = IntStream.range(0, 50).map(seed -> {
            reset();
            return maxImportingBatches(seed);
        });
        assertThat(most.max()).hasValue(2);
    }

    /**
     * Runs a migration with one slot per batch and all batches open at once. Returns the highest number of batches that
     * were in the IMPORTING state together.
     */
    private int maxImportingBatches(long seed) {
        migrator = new Migrator(port, new MigrationOptions(1, 10, 4, 16, 20));
        Random random = new Random(seed);
        int most = 0;
        for (int i = 0; i < 5000 && operation().isLive(); i++) {
            migrator.reconcile();
            port.step(random, 0);
            most = Math.max(most, port.node(4).importing.size());
        }
        checkMoved();
        return most;
    }

    @Test
    void onOneHostTheNextCopyWaitsForThePreviousCleanup() {
        shareAHost();
        assertThat(slotsMovedWithoutCleanup()).isEqualTo(4);

        execute(pendingMatching(CLEANUP).get(0));
        assertThat(slotsMovedWithoutCleanup()).isEqualTo(8);
    }

    @Test
    void aStalledCleanupIsNotWaitedFor() {
        shareAHost();
        assertThat(slotsMovedWithoutCleanup()).isEqualTo(4);

        port.nanos += MigrationLimiter.CLEANUP_MILLIS * 1_000_000;
        assertThat(slotsMovedWithoutCleanup()).isEqualTo(8);
    }

    @Test
    void aCleanupOnAnotherHostIsNotWaitedFor() {
        assertThat(slotsMovedWithoutCleanup()).isEqualTo(10);
    }

    @Test
    void noCleanupIsWaitedForAtFullSpeed() {
        shareAHost();
        port.apply(new OperationThrottled(1, MoveSettings.FULL_SPEED, AT));
        assertThat(slotsMovedWithoutCleanup()).isEqualTo(10);
    }

    private void shareAHost() {
        Node target = Samples.node(4);
        Node moved = new Node(target.id(), Samples.node(1).host(), 6380, 16380, target.zone(), target.agent());
        port.apply(new NodeRegistered(moved, AT));
    }

    /**
     * Executes all pending actions except the source's cleanup, without advancing the time. Returns the number of
     * migrated slots.
     */
    private int slotsMovedWithoutCleanup() {
        for (int i = 0; i < 500; i++) {
            migrator.reconcile();
            Optional<FakePort.Pending> next = port.pending.stream()
                    .filter(each -> !each.description().startsWith(CLEANUP))
                    .findFirst();
            next.ifPresent(this::execute);
        }
        return port.ownedSlots(Samples.node(4)).minus(Samples.s2().slots()).size();
    }

    private void execute(FakePort.Pending next) {
        port.pending.remove(next);
        next.action().execute().run();
    }
}
