package io.slotkeeper.procedures.roll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.StopSignal;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.procedures.roll.RollSettings.Selection;
import io.slotkeeper.procedures.roll.RollSettings.Start;
import io.slotkeeper.procedures.roll.RollSettings.Timeouts;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine.Help.Ansi;

/** Runs rolls with real shell commands against a {@link FakeCluster} of two shards. */
class RollTest {
    private static final String RESTART = "echo {name} >> \"$RESTARTS\"";

    @TempDir
    Path directory;

    private final StringWriter messages = new StringWriter();
    private FakeCluster cluster;
    private Selection selection = Selection.ALL;
    private boolean allowDowntime;
    private int parallel = 1;
    private boolean consent = true;
    private Duration timeout = Duration.ofSeconds(30);
    private StopSignal signal = new StopSignal();

    @BeforeEach
    void start() throws IOException {
        cluster = new FakeCluster(directory.resolve("restarts"));
        cluster.addShard("s1", "p1", "r1");
        cluster.addShard("s2", "p2", "r2");
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private Roll roll(String command, Start start) {
        Duration brief = Duration.ofMillis(1);
        RollSettings settings = new RollSettings(
                Optional.ofNullable(command),
                selection,
                start,
                allowDowntime,
                parallel,
                () -> consent,
                new Timeouts(timeout, brief, Duration.ofSeconds(2), brief, Duration.ZERO),
                Optional.of(directory.resolve("state")),
                Map.of("RESTARTS", directory.resolve("restarts").toString(), "PATH", System.getenv("PATH")));
        PrintWriter out = new PrintWriter(messages);
        return new Roll(new CoordinatorClient(List.of(cluster.url())), settings, new Terminal(out, out, Ansi.OFF));
    }

    private void succeed(String command, Start start) {
        assertThat(roll(command, start).run(signal).failure()).isEmpty();
    }

    private CommandFailure failureOf(String command) {
        return roll(command, Start.AUTOMATIC).run(signal).failure().orElseThrow();
    }

    @Test
    void sparesAndReplicasRestartBeforePrimariesAndEachAfterItsDrain() {
        cluster.addSpare("x");

        succeed(RESTART + " && echo restarted {shard}", Start.AUTOMATIC);

        assertThat(String.join(", ", cluster.events()))
                .isEqualTo("restart x, drain r1, restart r1, drain r2, restart r2, drain p1, restart p1, drain p2,"
                        + " restart p2");
        assertThat(messages.toString()).contains("restarted none", "restarted s2", "[5/5]");
    }

    @Test
    void severalShardsRestartTogetherAndAResumeRepeatsNoRestart() {
        parallel = 3;

        failureOf("test {name} != p2 && " + RESTART);
        assertThat(cluster.events())
                .startsWith("drain r1", "drain r2", "restart r1", "restart r2", "drain p1", "drain p2", "restart p1");
        succeed(RESTART, Start.RESUME);

        assertThat(cluster.restarted()).containsExactly("r1", "r2", "p1", "p2");
    }

    @Test
    void aPrimaryMovesToAnotherEngineOnlyWithConsent() {
        List.of("p1", "p2", "r1", "r2").forEach(name -> cluster.node(name).put("engine", "redis"));
        cluster.afterRestart(name -> cluster.node(name).put("engine", "valkey"));
        consent = false;

        assertThat(failureOf(RESTART)).hasMessageContaining("not confirmed");
        assertThat(messages.toString()).contains("cannot be undone", "from redis to valkey");
        assertThat(cluster.events()).endsWith("restart r2");

        consent = true;
        succeed(RESTART, Start.RESUME);
    }

    @Test
    void aDryRunShowsTheOrderAndChangesNothing() {
        RollReport report = roll(RESTART, Start.AUTOMATIC).dryRun();

        assertThat(report.failure()).isEmpty();
        assertThat(report.table().render(Ansi.OFF)).containsSubsequence("r1", "r2", "p1", "p2");
        assertThat(cluster.events()).isEmpty();
        assertThat(directory.resolve("state")).doesNotExist();
    }

    @Test
    void aFailedCommandUndoesItsDrainAndAResumeSkipsTheNodesThatAreDone() {
        assertThat(failureOf("test {name} != p1 && " + RESTART))
                .hasMessageContainingAll("(p1)", "exit code 1", "has not restarted", "is not drained", "--resume");
        assertThat(cluster.events()).endsWith("drain p1", "undrain p1");

        succeed(RESTART, Start.RESUME);
        succeed(null, Start.RESUME);

        assertThat(cluster.restarted()).containsExactly("r1", "r2", "p1", "p2");
    }

    @Test
    void aCommandThatRestartsNothingStopsTheRoll() {
        assertThat(failureOf("true")).hasMessageContaining("the old server process still runs");
        assertThat(cluster.events()).containsExactly("drain r1", "undrain r1");
    }

    @Test
    void aCommandThatHangsIsStopped() {
        timeout = Duration.ofMillis(100);

        assertThat(failureOf("sleep 600")).hasMessageContaining("did not finish within 100 ms");
        RollProgress saved =
                new StateFile(directory.resolve("state"), "c").read().orElseThrow();
        assertThat(ShellCommand.isRunning(saved.process().orElseThrow())).isFalse();
    }

    @Test
    void anInterruptedRollWaitsForItsNodeInsteadOfRestartingItAgain() {
        StopSignal first = signal;
        cluster.afterRestart(name -> {
            cluster.node(name).put("synced", false).put("drained", true);
            first.stop(ExitCode.INTERRUPTED);
        });
        CommandFailure stopped = failureOf(RESTART);
        assertThat(stopped.exitCode()).isEqualTo(ExitCode.INTERRUPTED);
        assertThat(stopped).hasMessageContaining("(r1) has restarted, is not in sync, and is still drained");

        cluster.afterRestart(name -> {});
        cluster.node("r1").put("synced", true).put("drained", false);
        signal = new StopSignal();
        succeed(RESTART, Start.AUTOMATIC);

        assertThat(cluster.restarted()).containsExactly("r1", "r2", "p1", "p2");
    }

    @Test
    void aResumeRunsTheCommandAgainForANodeThatItHasLeftDown() {
        failureOf("false");
        cluster.node("r1").put("process", "gone").put("synced", false).putNull("runId");
        cluster.afterRestart(name -> cluster.node(name).put("process", "up").put("synced", true));

        succeed(RESTART, Start.RESUME);

        assertThat(cluster.restarted()).containsExactly("r1", "r2", "p1", "p2");
    }

    @Test
    void aDrainOfSomeoneElseIsLeftAlone() {
        cluster.node("r1").put("drained", true);

        assertThat(failureOf(RESTART)).hasMessageContaining("(r1) is drained by another roll or by hand");
        assertThat(cluster.events()).isEmpty();
    }

    @Test
    void aRollThatLosesTheDrainToAnotherRunsNoCommand() {
        cluster.refuseDrains("NODE_DRAINED");

        assertThat(failureOf(RESTART)).hasMessageContaining("could not be drained");
        assertThat(cluster.restarted()).isEmpty();
    }

    @Test
    void anUnrelatedFailoverStopsTheRoll() {
        cluster.afterRestart(name -> cluster.replace("p2", "PRIMARY_CRASHED"));

        assertThat(failureOf(RESTART)).hasMessageContaining("The primary of shard s2 changed unexpectedly");
        assertThat(cluster.restarted()).containsExactly("r1");
    }

    @Test
    void aFailbackOnlyChangesTheOrder() {
        cluster.afterRestart(name -> {
            if (name.equals("r1")) {
                cluster.replace("p2", "FAILBACK");
            }
        });

        succeed(RESTART, Start.AUTOMATIC);

        assertThat(cluster.restarted()).containsExactly("r1", "p2", "p1", "r2");
    }

    @Test
    void aPrimaryWithOnlyAStandbyNeedsTheUsersConsent() {
        cluster.node("r2").put("priority", 0);
        assertThat(failureOf(RESTART)).hasMessageContainingAll("(p2)", "--allow-downtime");
        assertThat(cluster.events()).isEmpty();

        allowDowntime = true;
        succeed(RESTART, Start.AUTOMATIC);

        assertThat(cluster.events()).endsWith("restart p1", "restart p2");
    }

    @Test
    void aReplicaMustReturnToTheInSyncSet() {
        ArrayNode inSync = cluster.addShard("s3", "p3", "r3").putArray("inSync").add("r3");
        cluster.afterRestart(name -> inSync.removeAll());
        selection = new Selection("s3", "", false);
        timeout = Duration.ofSeconds(2);

        assertThat(failureOf(RESTART)).hasMessageContaining("(r3) is not in the in-sync set");
        assertThat(messages.toString()).containsSubsequence("Writes to shard s3 cannot be confirmed", "Restarting");
        assertThat(cluster.restarted()).containsExactly("r3");
    }

    @Test
    void onlyAGroupIsIndependentOfTheHealthOfTheOthers() {
        cluster.node("r2").put("synced", false);
        selection = new Selection("s1", "", false);
        assertThat(failureOf(RESTART)).hasMessageContaining("(r2) is not in sync");

        cluster.status().put("mode", "standalone");
        succeed(RESTART, Start.AUTOMATIC);

        assertThat(cluster.restarted()).containsExactly("r1", "p1");
    }

    @Test
    void nodesThatShareAHostAreDrainedTogetherOnRequest() {
        List.of("p1", "r2").forEach(name -> cluster.node(name).put("host", "p1-r2"));
        List.of("p2", "r1").forEach(name -> cluster.node(name).put("host", "p2-r1"));
        String reboot = "echo {host} | tr - '\\n' >> \"$RESTARTS\"";
        assertThat(failureOf(reboot)).hasMessageContaining("--per-host");

        selection = new Selection("", "", true);
        succeed(reboot, Start.AUTOMATIC);

        assertThat(String.join(", ", cluster.events()))
                .isEqualTo("drain p1, drain r2, restart p1, restart r2, drain r1, drain p2, restart p2, restart r1");
    }

    @Test
    void aHostWithTwoNodesOfAShardIsNotRebooted() {
        cluster.node("r1").put("host", "p1.invalid");
        selection = new Selection("", "", true);

        assertThat(failureOf("echo {host}")).hasMessageContaining("several nodes of shard s1");
        assertThat(cluster.events()).isEmpty();
    }

    @Test
    void aServerOfAGroupThatWasNeverAdoptedIsNoSpare() {
        cluster.status().put("mode", "standalone");
        cluster.addSpare("x");
        cluster.node("x").put("group", "jobs");
        allowDowntime = true;

        assertThat(failureOf(RESTART)).hasMessageContaining("does not manage group jobs");
        assertThat(cluster.restarted()).isEmpty();
    }

    @Test
    void aNodeWithKeysIsNoSpare() {
        cluster.addSpare("x");
        cluster.node("x").put("keys", 5);

        assertThat(failureOf(RESTART)).hasMessageContaining("belongs to no managed shard");
        assertThat(cluster.restarted()).isEmpty();
    }

    @Test
    void aResumedRollLeavesAReleasedPrimaryAlone() {
        cluster.status().put("mode", "standalone");
        ObjectNode group = cluster.addShard("s3", "p3");
        selection = new Selection("s3", "", false);
        allowDowntime = true;
        String command = "test -e \"$RESTARTS.go\" || { touch \"$RESTARTS.go\"; exit 1; }; " + RESTART;
        failureOf(command);

        group.put("state", "observed");

        assertThat(failureOf(command)).hasMessageContaining("does not manage group s3");
        assertThat(cluster.restarted()).isEmpty();
    }

    @Test
    void aSpareThatBecomesAPrimaryDuringItsStepIsNotRestarted() {
        cluster.addSpare("x");
        List.of("x", "r1").forEach(name -> cluster.node(name).put("host", "x-r1"));
        cluster.node("x").put("zone", "z");
        selection = new Selection("", "z", true);
        cluster.afterDrain(() -> {
            cluster.node("x").put("shard", "s2").put("role", "primary");
            cluster.node("p2").put("role", "replica");
        });

        assertThat(failureOf("echo {host} | tr - '\\n' >> \"$RESTARTS\""))
                .hasMessageContaining("undrained primary of shard s2");
        assertThat(cluster.restarted()).isEmpty();
    }

    @Test
    void badInputIsRefusedBeforeTheFirstDrain() {
        assertThatThrownBy(() -> roll("echo {hots}", Start.AUTOMATIC)).hasMessageContaining("{hots}");
        cluster.node("p2").put("zone", "a;b");
        assertThat(failureOf("echo {zone}")).hasMessageContaining("'a;b'");
        selection = new Selection("s9", "", false);
        assertThat(failureOf(RESTART)).hasMessageContaining("No node is selected");

        assertThat(cluster.events()).isEmpty();
    }
}
