package io.slotkeeper.core.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.agent.SettingsInheritance.Reading;
import io.slotkeeper.core.protocol.ShardSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingsInheritanceTest {
    private static final long MEMORY = 1000;
    private static final Map<String, String> FILE = Map.of(
            "maxmemory", "20",
            "maxmemory-policy", "noeviction",
            "notify-keyspace-events", "",
            "appendonly", "no",
            "save", "");

    private final SettingsInheritance inheritance = new SettingsInheritance();
    private final Map<String, String> values = new HashMap<>(FILE);
    private String runId = "first";
    private boolean primary;
    private boolean linked = true;
    private boolean diskFails;
    private long memory = MEMORY;
    private Set<String> rejects = Set.of();

    @ParameterizedTest
    @CsvSource({
        "maxmemory, 20, 100, 100",
        "maxmemory, 200, 100, 200",
        "maxmemory, 20, 0, 0",
        "maxmemory, 0, 100, 0",
        "maxmemory, 20, 990, 990",
        "maxmemory-policy, allkeys-lru, noeviction, noeviction",
        "notify-keyspace-events, '', xE, xE",
        "notify-keyspace-events, AKE, xE, AKE",
        "notify-keyspace-events, lK, xE, lKxE",
        "proto-max-bulk-len, 512, 1024, 1024",
        "proto-max-bulk-len, 1024, 512, 1024",
        "appendonly, no, yes, yes",
        "appendonly, yes, no, yes",
        "appendfsync, everysec, always, always",
        "appendfsync, everysec, no, everysec",
        "save, '', 60 1, 60 1",
        "save, 900 1, '', 900 1"
    })
    void aReplicaKeepsAndTellsAtLeastAsMuchAsItsPrimary(String name, String own, String ofPrimary, String expected) {
        values.put(name, own);

        receive(Map.of(name, ofPrimary));

        assertThat(values).containsEntry(name, expected);
        assertThat(inheritance.shortfall()).isEmpty();
    }

    @Test
    void aCacheGetsItsLimitTogetherWithItsPolicy() {
        values.put("maxmemory", "0");

        receive(Map.of("maxmemory", "100", "maxmemory-policy", "allkeys-lru"));

        assertThat(values).containsEntry("maxmemory", "100").containsEntry("maxmemory-policy", "allkeys-lru");
    }

    @Test
    void aReplicaReturnsToItsOwnValue() {
        receive(Map.of("maxmemory", "100", "notify-keyspace-events", "xE"));
        receive(Map.of("maxmemory", "10"));

        assertThat(values).isEqualTo(FILE);
    }

    @ParameterizedTest
    @CsvSource({"500", "0"})
    void aSmallHostGetsOnlyWhatItCanHold(String ofPrimary) {
        memory = 400;

        receive(Map.of("maxmemory", ofPrimary));

        assertThat(values).containsEntry("maxmemory", "300");
        assertThat(inheritance.shortfall()).contains("cannot hold the primary's maxmemory");
    }

    @Test
    void aRejectedValueIsAShortfall() {
        rejects = Set.of("notify-keyspace-events");

        receive(Map.of("notify-keyspace-events", "oE"));

        assertThat(inheritance.shortfall()).contains("notify-keyspace-events 'oE'");
    }

    @Test
    void persistenceThatFailsIsTurnedOffAgain() {
        receive(Map.of("save", "60 1"));
        diskFails = true;
        check();

        assertThat(values).containsEntry("save", "");
        assertThat(inheritance.shortfall()).contains("save '60 1'");
    }

    @Test
    void aPrimaryKeepsWhatTheOperatorSetsRightAfterItsPromotion() {
        receive(Map.of("maxmemory", "100"));
        primary = true;
        values.put("maxmemory", "50");
        check();

        assertThat(values).containsEntry("maxmemory", "50");
        assertThat(inheritance.held()).isEqualTo(new ShardSettings(MEMORY, new TreeMap<>(values)));
    }

    @Test
    void aRestartedServerInheritsAgainButKeepsItsFilesUntilItIsLinked() {
        receive(Map.of("maxmemory", "100", "appendonly", "yes"));
        restart();
        assertThat(values).isEqualTo(FILE);

        primary = false;
        check();
        assertThat(values).containsEntry("maxmemory", "100").containsEntry("appendonly", "no");

        linked = true;
        check();
        assertThat(values).containsEntry("appendonly", "yes");
    }

    @Test
    void aRestartedPrimaryDoesNotLowerTheLimitOfTheReplicaThatWillSucceedIt() {
        primary = true;
        values.put("maxmemory", "100");
        check();

        restart();

        assertThat(inheritance.held().values()).doesNotContainEntry("maxmemory", "20");
    }

    @Test
    void aNodeThatTheLeaderDoesNotManageIsLeftAlone() {
        receive(Map.of("maxmemory", "100"));
        inheritance.clear();
        primary = true;
        check();
        assertThat(values).containsEntry("maxmemory", "100");

        restart();
        primary = false;
        check();

        assertThat(values).isEqualTo(FILE);
        assertThat(inheritance.held()).isEqualTo(ShardSettings.NONE);
    }

    private void restart() {
        runId = "second";
        primary = true;
        linked = false;
        values.putAll(FILE);
        check();
    }

    private void receive(Map<String, String> changes) {
        TreeMap<String, String> all = new TreeMap<>(FILE);
        all.putAll(changes);
        inheritance.onShardSettings(new ShardSettings(MEMORY, all));
        check();
    }

    private void check() {
        read().forEach((name, value) -> {
            if (!rejects.contains(name)) {
                values.put(name, value);
            }
            inheritance.onSet(name, value, values.get(name));
        });
        assertThat(read()).isEmpty();
    }

    private Map<String, String> read() {
        return inheritance.onRead(new Reading(runId, primary, linked, diskFails, memory, Map.copyOf(values)));
    }
}
