package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.check.LossCheck;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/** Adds, moves and removes coordinators under load, one at a time. */
@ExtendWith(PrintLogs.class)
@Tag("long")
class GroupChangeIT implements PrintLogs.Source {
    /** The timeout for several processes that start at the same time. */
    private static final Duration START = Duration.ofMinutes(4);

    private final List<LossCheck.Deposed> kills = new ArrayList<>();
    private SystemCluster cluster;

    @Override
    public SystemCluster cluster() {
        return cluster;
    }

    @Test
    void theGroupGrowsFromOneToFiveAndShrinksAgain() {
        underLoad(SystemOptions.of("group-of-one", 1, 1), () -> {
            assertRefused(cluster.cli("coordinator", "add", "c2=127.0.0.1:1"), "c2 does not answer");
            assertRefused(cluster.cli("coordinator", "remove", "c1"), "the only coordinator");
            add("c2", "c3");
            failOver();
            killAndRestartLeader();

            add("c4", "c5");
            failOver();
            move("c2");
            remove("c4");
            remove("c5");
            failOver();

            remove(cluster.leader());
            remove(cluster.followers().get(0));
            failOver();
            assertThat(cluster.cli("coordinator", "list").out())
                    .contains(cluster.leader(), "leads")
                    .doesNotContain("votes");
        });
    }

    private void underLoad(SystemOptions options, Runnable changes) {
        try (SystemCluster started = SystemCluster.start(options);
                WriteLoad load = started.load(2)) {
            cluster = started;
            changes.run();
            load.awaitMore(200, SystemCluster.SOON);
            History writes = load.stop();
            HistoryChecker.Report report = cluster.checker().check(writes);
            ClusterChecks.assertExplained(writes, report, kills);
        }
    }

    private void add(String... ids) {
        cluster.coordinators().startMore(ids);
        for (String id : ids) {
            String command = "coordinator add " + cluster.coordinators().peer(id);
            cluster.coordinator(id).awaitOutput("`slotkeeper " + command + "`", START);
            assertSucceeded(cluster.cli(command.split(" ")), id + " is now a voter");
            cluster.awaitCoordinator(id);
        }
    }

    private void move(String id) {
        cluster.coordinators().move(id);
        cluster.coordinator(id).awaitOutput("its group has it registered at", START);
        assertSucceeded(cluster.cli("coordinator", "add", cluster.coordinators().peer(id)), id + " is now a voter");
        cluster.awaitCoordinator(id);
        assertThat(cluster.cli("coordinator", "list").out())
                .contains(cluster.coordinators().peer(id).substring(id.length() + 1));
    }

    private void remove(String id) {
        CommandResult removed = cluster.cli("coordinator", "remove", id);
        // On a busy machine the election can take longer than the old leader waits for it.
        if (removed.err().contains("no other coordinator took over; try again")) {
            cluster.awaitHealthy();
            removed = cluster.cli("coordinator", "remove", id);
        }
        assertSucceeded(removed, id + " was removed from the group and is shutting down");
        assertThat(cluster.coordinator(id).awaitExit(SystemCluster.SOON))
                .as(cluster.coordinator(id).output())
                .isZero();
        cluster.coordinators().remove(id);
    }

    /** Kills the leader and restarts it. The first coordinator still has the arguments of a group of one. */
    private void killAndRestartLeader() {
        String leader = cluster.leader();
        cluster.coordinator(leader).kill9();
        Await.until(
                SystemCluster.SOON,
                () -> "a leader other than " + leader,
                () -> !cluster.leader().equals(leader));
        cluster.coordinator(leader).start();
        cluster.awaitHealthy();
    }

    private void failOver() {
        String former = cluster.primary("s1");
        long entries = cluster.historyEnd();
        kills.add(LossCheck.Deposed.kill(cluster.server(former)));
        cluster.awaitHistory(entries, "s1", "PRIMARY_ACTIVATED", "PRIMARY_CRASHED");
        assertThat(cluster.primary("s1")).isNotEqualTo(former);
        cluster.heal();
    }

    private static void assertSucceeded(CommandResult result, String text) {
        assertThat(result.code()).as(result.toString()).isZero();
        assertThat(result.out()).contains(text);
    }

    private static void assertRefused(CommandResult result, String reason) {
        assertThat(result.code()).as(result.toString()).isNotZero();
        assertThat(result.err()).contains(reason);
    }
}
