package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

/**
 * Repeatedly adds, removes and moves coordinators, and deletes their disks. One coordinator fails during each change.
 */
class GroupStormIT {
    private static final int MIN_SIZE = 3;
    private static final int MAX_SIZE = 5;
    /** The approximate duration of a change. */
    private static final int DURATION_MILLIS = 1200;

    private static final List<Integer> DOWN_MILLIS = List.of(0, 2000, 5000, 14_000);

    private Storm storm;
    private SystemCluster cluster;
    private int newest = MIN_SIZE;

    private enum Change {
        ADD,
        REMOVE,
        MOVE,
        LOSE_DISK
    }

    private enum Fault {
        CRASH,
        STOP,
        FREEZE
    }

    @Test
    void theGroupKeepsItsStateAndStillFailsOver() throws IOException {
        try (Storm started = new Storm("group-storm", 1, MIN_SIZE, List.of(1))) {
            storm = started;
            cluster = storm.cluster();
            storm.runRounds(this::round);
        }
    }

    private void round(int round) {
        List<JsonNode> before = cluster.history(0);
        int size = cluster.coordinatorIds().size();
        Change change = storm.any(List.of(Change.values()));
        String id = storm.any(cluster.coordinatorIds());
        System.out.println(Instant.now() + " round " + round + ": " + change + " " + id + " of " + size);
        switch (change) {
            case ADD, REMOVE -> {
                if (size == MAX_SIZE || (size > MIN_SIZE && change == Change.REMOVE)) {
                    remove(id);
                } else {
                    add("c" + ++newest);
                }
            }
            case MOVE -> move(id);
            case LOSE_DISK -> loseDisk(id, round);
        }
        cluster.heal();
        cluster.coordinatorIds().forEach(each -> assertHasGroupAndHistory(each, before));
        failOver();
    }

    private void add(String id) {
        cluster.coordinators().startMore(id);
        cluster.coordinator(id).awaitOutput("`slotkeeper coordinator add", SystemCluster.START);
        addVoter(id);
    }

    private void move(String id) {
        cluster.coordinators().move(id);
        cluster.coordinator(id).awaitOutput("its group has it registered at", SystemCluster.START);
        addVoter(id);
    }

    private void addVoter(String id) {
        String[] arguments = {"coordinator", "add", cluster.coordinators().peer(id)};
        injectDuring(id, () -> cluster.cli(arguments));
        Await.asserted(SystemCluster.START, () -> {
            cluster.startMissing();
            CommandResult result = cluster.cli(arguments);
            if (result.err().contains("restart it, then add it")) {
                cluster.coordinator(id).kill9();
            }
            assertThat(result.code()).as(result.toString()).isZero();
        });
    }

    private void remove(String id) {
        injectDuring(id, () -> cluster.cli("coordinator", "remove", id));
        Await.asserted(SystemCluster.START, () -> {
            cluster.startMissing();
            CommandResult result = cluster.cli("coordinator", "remove", id);
            assertThat(result.out() + result.err())
                    .containsAnyOf("was removed from the group", "there is no coordinator");
        });
        cluster.coordinators().remove(id);
    }

    private void loseDisk(String id, int round) {
        cluster.coordinator(id).kill9();
        try {
            Files.move(cluster.coordinators().dataDir(id), cluster.scratch().resolve("lost-" + round));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        cluster.coordinators().restartWith(id, "--replace-when-empty");
        cluster.coordinator(id).awaitOutput("belongs to group", SystemCluster.START);
        injectDuring(id, () -> {});
    }

    /** Runs a change, and meanwhile injects a fault into the leader, the affected coordinator or a random one. */
    private void injectDuring(String changing, Runnable change) {
        String id = storm.any(List.of(leader(), changing, storm.any(cluster.coordinatorIds())));
        CompletableFuture<Void> changed = CompletableFuture.runAsync(change, task -> new Thread(task).start());
        storm.sleepUpTo(DURATION_MILLIS);
        Fault fault = storm.any(List.of(Fault.values()));
        System.out.println(Instant.now() + " " + fault + " of " + id + " while " + changing + " changes");
        inject(fault, cluster.coordinator(id));
        cluster.startMissing();
        changed.join();
    }

    /** Returns the leader. Asks all coordinators, because one that waits to be added knows no leader. */
    private String leader() {
        return Await.value(
                SystemCluster.SOON,
                () -> "a leader",
                () -> cluster.coordinatorIds().stream()
                        .map(id -> cluster.rest(id)
                                .exchange("/v1/status")
                                .body()
                                .path("leader")
                                .asText())
                        .filter(cluster.coordinatorIds()::contains)
                        .findFirst());
    }

    private void inject(Fault fault, JavaProcess process) {
        if (!process.isAlive()) {
            return;
        }
        switch (fault) {
            case CRASH -> process.kill9();
            case STOP -> {
                process.terminate();
                process.awaitExit(SystemCluster.START);
            }
            case FREEZE -> process.freeze();
        }
        FaultInjector.sleep(storm.any(DOWN_MILLIS));
        if (process.isAlive()) {
            process.thaw();
        }
    }

    private void assertHasGroupAndHistory(String id, List<JsonNode> history) {
        Await.asserted(SystemCluster.SOON, () -> {
            JsonNode group = cluster.rest(id).get("/v1/coordinators");
            assertThat(group.findValuesAsText("id"))
                    .as("the group of %s: %s", id, group)
                    .containsExactlyInAnyOrderElementsOf(cluster.coordinatorIds());
            JsonNode last = history.get(history.size() - 1);
            assertThat(cluster.rest(id).get("/v1/history?limit=1000").path("history"))
                    .as("the history of %s", id)
                    .contains(last);
        });
    }

    private void failOver() {
        String former = cluster.primary("s1");
        cluster.awaitReplicated("s1");
        cluster.server(former).kill9();
        Await.asserted(
                SystemCluster.SOON, () -> assertThat(cluster.primary("s1")).isNotEqualTo(former));
        cluster.heal();
        storm.assertAllKeysIntact();
    }
}
