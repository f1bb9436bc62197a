package io.slotkeeper.core.migrate;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.Persistence;
import java.util.Optional;
import java.util.Set;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Checks that keys are on the target's disks before their owner changes, and off the source's disks at the end. */
class DurableMigrationTest extends MigrationFixture {
    @Test
    void allNodesOfTheTargetSaveBeforeEachCutoverAndThoseOfTheSourceAtTheEnd() {
        persist("s1", Persistence.RDB);
        persist("s2", Persistence.RDB);

        run(1, 0);

        checkMoved();
        int batches = operation().journal().nextBatch() - 1;
        shard("s2").nodes().forEach(node -> assertThat(saves(node)).isEqualTo(batches));
        shard("s1").nodes().forEach(node -> assertThat(saves(node)).isOne());
        assertThat(port.trace.stream().filter(line -> line.contains("SaveData") || line.contains("PurgeSlots")))
                .last(InstanceOfAssertFactories.STRING)
                .contains("SaveData");
    }

    @Test
    void writesDoNotPauseWhileTheTargetSaves() {
        persist("s2", Persistence.AOF);
        port.saving = true;

        run(1, 0);

        assertThat(port.trace).noneMatch(line -> line.contains("step=FINISH"));
        assertThat(migrator.isInCutover("s1")).isFalse();
        port.saving = false;
        run(2, 0);
        checkMoved();
    }

    @Test
    void aTargetThatCannotSavePausesTheOperation() {
        persist("s2", Persistence.RDB);
        port.saveFailure = Optional.of("the disk is full");

        run(1, 0);

        assertThat(operation().status().code()).isEqualTo("SAVE_FAILED");
        assertThat(shard("s1").slots().contains(0)).isTrue();
    }

    @Test
    void aSourceThatCannotSaveDoesNotKeepTheOperationFromEnding() {
        persist("s1", Persistence.RDB);
        port.saveFailure = Optional.of("the disk is full");

        run(1, 0);

        checkMoved();
        assertThat(saves(shard("s1").primary())).isOne();
    }

    @ParameterizedTest
    @CsvSource({"RDB, NONE", "AOF, NONE", "AOF, RDB"})
    void keysMoveToALessDurableShardOnlyFromACache(Persistence source, Persistence target) {
        persist("s1", source);
        persist("s2", target);
        run(1, 0);
        assertThat(operation().status().code()).isEqualTo("TARGET_LESS_DURABLE");
        assertThat(port.trace).noneMatch(line -> line.contains("CopySlots"));

        reset();
        persist("s1", source);
        persist("s2", target);
        port.caches.add("s1");
        run(1, 0);
        checkMoved();
    }

    @Test
    void shardsWithoutPersistenceDoNotSave() {
        persist("s1", Persistence.NONE);
        persist("s2", Persistence.NONE);

        run(1, 0);

        checkMoved();
        assertThat(port.trace).noneMatch(line -> line.contains("SaveData"));
    }

    private void persist(String shard, Persistence persistence) {
        MigrationTraits traits = new MigrationTraits(Set.of(), false, false, Set.of(), Optional.of(persistence));
        shard(shard).nodes().forEach(node -> port.traits.put(node.id(), traits));
    }

    private Shard shard(String id) {
        return port.state.map().shard(id).orElseThrow();
    }

    private long saves(Node node) {
        return port.trace.stream()
                .filter(line -> line.startsWith(node.agent() + " SaveData"))
                .count();
    }
}
