package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.CommandRun;
import io.slotkeeper.cli.command.FakeCoordinator.Response;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.testkit.Signals;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import picocli.CommandLine.Help.Ansi;

class FollowedOperationTest {
    private static final String FIELDS = "{\"id\":4,\"text\":\"rebalance by moving 9 slots.\",\"endedAt\":%s,"
            + "\"state\":\"%s\",\"reason\":\"%s\",\"progress\":{\"slots\":9,\"slotsDone\":0,\"keys\":0}}";
    private static final Response RUNNING = response("null", "running", "");
    private static final Response QUEUED = response("null", "queued", "It starts when operation 3 has finished.");
    private static final Response DONE = response("\"2026-11-25T10:00:00Z\"", "done", "");
    private static final Response UNAVAILABLE = new Response(503, "{\"status\":503,\"detail\":\"no leader\"}");
    private static final Response NOTHING =
            new Response(409, "{\"status\":409,\"detail\":\"there is nothing to move\",\"code\":\"NOTHING_TO_DO\"}");

    @Test
    void printsTheIdAtTheStartAndTheWaitReasonOnce() throws IOException {
        CommandRun run = run("rebalance", QUEUED, QUEUED, QUEUED, QUEUED, QUEUED, QUEUED, DONE);
        assertThat(run.code()).isZero();
        assertThat(run.err().lines())
                .containsExactly(
                        "Operation 4: rebalance by moving 9 slots. Ctrl-C only stops watching;"
                                + " `slotkeeper operations 4 --abort` aborts the operation.",
                        "Operation 4 is queued: It starts when operation 3 has finished.");
        assertThat(run.out()).contains("Operation 4 is done");
    }

    @Test
    void isWatchedAcrossARestartOfTheCoordinator() throws IOException {
        CommandRun run = run("rebalance", RUNNING, new Response(0, ""), UNAVAILABLE, DONE);
        assertThat(run.code()).as(run.toString()).isZero();
        assertThat(run.err()).containsOnlyOnce("No coordinator reports the state of operation 4; retrying for 30 s.");
    }

    @Test
    void theOperationContinuesWhenNoCoordinatorReportsItsState() throws IOException {
        PrintWriter nowhere = new PrintWriter(Writer.nullWriter());
        OutputOptions output = new OutputOptions();
        output.format = OutputOptions.Format.HUMAN;
        try (FakeCoordinator coordinator = new FakeCoordinator(UNAVAILABLE)) {
            OperationFollower follower = new OperationFollower(
                    new CoordinatorClient(List.of(URI.create(coordinator.url()))),
                    new Terminal(nowhere, nowhere, Ansi.OFF),
                    output,
                    Duration.ZERO);
            assertThatExceptionOfType(CommandFailure.class)
                    .isThrownBy(() -> follower.follow(RUNNING.body()))
                    .withMessageContainingAll("Operation 4 continues", "operations 4 --follow", "no leader");
            assertThat(coordinator.requests()).hasSize(2);
        }
    }

    @Test
    void theOperationContinuesAfterCtrlC() throws IOException, InterruptedException {
        assumeThat(Signals.defaultSigintPrefix()).as("SIGINT is ignored here").isEmpty();
        // Without this handler, a command that does not handle SIGINT would terminate the test JVM.
        Object before = org.jline.utils.Signals.register("INT", () -> {});
        try (FakeCoordinator coordinator = new FakeCoordinator(RUNNING)) {
            CompletableFuture<CommandRun> run = CompletableFuture.supplyAsync(
                    () -> CommandRun.of("operations", "4", "--follow", "--coordinator", coordinator.url()));
            Awaitility.await().until(() -> coordinator.requests().size() > 2);
            Signals.send("INT", ProcessHandle.current().pid());
            assertThat(run).succeedsWithin(Duration.ofSeconds(5)).satisfies(stopped -> {
                assertThat(stopped.code()).isEqualTo(ExitCode.INTERRUPTED.code());
                assertThat(stopped.err()).contains("Stopped watching. Operation 4 continues");
            });
        } finally {
            org.jline.utils.Signals.unregister("INT", before);
        }
    }

    @Test
    void anOperationThatLeavesWorkToTheOperatorFails() throws IOException {
        CommandRun run = run("remove-replica a1", RUNNING, done("NODE_NOT_RETIRED", "a1 holds 5000 keys."));
        assertThat(run.code()).isEqualTo(ExitCode.FAILED.code());
        assertThat(run.err()).contains("Operation 4 is incomplete (NODE_NOT_RETIRED): a1 holds 5000 keys.");
    }

    @Test
    void slotsThatWereSkippedByRequestAreNamed() throws IOException {
        CommandRun run = run("rebalance", RUNNING, done("SLOTS_SKIPPED", "1 slot was skipped."));
        assertThat(run.code()).isZero();
        assertThat(run.out()).contains("Operation 4 is done (SLOTS_SKIPPED)", "1 slot was skipped.");
    }

    private static Response done(String code, String reason) {
        String body = response("\"2026-11-25T10:00:00Z\"", "done", reason).body();
        return new Response(200, "{\"code\":\"" + code + "\"," + body.substring(1));
    }

    @Test
    void nothingToDoIsNotAFailure() throws IOException {
        CommandRun run = run("rebalance", NOTHING);
        assertThat(run.code()).isZero();
        assertThat(run.out().strip()).isEqualTo("Nothing was changed: there is nothing to move.");
        CommandRun json = run("rebalance -o json", NOTHING);
        assertThat(json.code()).isZero();
        assertThat(Json.parse(json.out()))
                .isEqualTo(Json.parse("{\"kind\":\"rebalance\",\"state\":\"done\",\"code\":\"NOTHING_TO_DO\","
                        + "\"reason\":\"there is nothing to move\",\"moves\":[]}"));
    }

    private static Response response(String endedAt, String state, String reason) {
        return new Response(200, FIELDS.formatted(endedAt, state, reason));
    }

    private static CommandRun run(String command, Response... responses) throws IOException {
        try (FakeCoordinator coordinator = new FakeCoordinator(responses)) {
            return CommandRun.of((command + " --coordinator " + coordinator.url()).split(" "));
        }
    }
}
