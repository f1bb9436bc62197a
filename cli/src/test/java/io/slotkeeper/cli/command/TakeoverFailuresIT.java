package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.CommandRun;
import io.slotkeeper.cli.command.FakeCoordinator.Response;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.slotkeeper.testkit.RedisServerOptions;
import io.slotkeeper.testkit.SentinelProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Runs takeovers and releases that go wrong against a real Sentinel and scripted coordinators. */
class TakeoverFailuresIT {
    private static final Response ACCEPTED = new Response(200, "{\"text\":\"Accepted.\"}");
    private static final Response LOST = new Response(0, "");

    @TempDir
    Path directory;

    private LocalRedisGroup redis;
    private SentinelProcess sentinel;

    @BeforeEach
    void start() {
        redis = LocalRedisGroup.start(RedisBinary.find(), 1, RedisServerOptions::withoutClusterMode);
        sentinel = SentinelProcess.start(
                RedisBinary.find(),
                directory,
                Optional.empty(),
                List.of(
                        "sentinel monitor orders 127.0.0.1 " + redis.server(0).port() + " 3",
                        "sentinel down-after-milliseconds orders 12345",
                        "sentinel parallel-syncs orders 4"));
    }

    @AfterEach
    void stop() {
        sentinel.close();
        redis.close();
    }

    @Test
    void aRefusalAfterTheRemovalGivesTheGroupBackWithItsSettings() throws IOException {
        CommandRun run = run("adopt", ACCEPTED, observed(), refusal("ADOPTION_REFUSED"), observed());
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.out()).contains("Removed orders");
        assertThat(run.err()).contains("ADOPTION_REFUSED", "given back", "with its previous settings");
        assertThat(sentinel.master("orders"))
                .containsEntry("quorum", "3")
                .containsEntry("down-after-milliseconds", "12345")
                .containsEntry("parallel-syncs", "4");
    }

    @Test
    void aLostResponseIsResolvedByRepeatingTheRequest() throws IOException {
        CommandRun run =
                run("adopt", ACCEPTED, observed(), refusal("SENTINELS_ACTIVE"), LOST, refusal("ALREADY_IN_CHARGE"));
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(sentinel.master("orders")).isEmpty();
    }

    @Test
    void aGroupThatMayBeAdoptedIsNotGivenBack() throws IOException {
        CommandRun run = run("adopt", ACCEPTED, observed(), LOST, refusal("FORBIDDEN"));
        assertThat(run.code()).isEqualTo(4);
        assertThat(run.err()).contains("Run this command again");
        assertThat(sentinel.master("orders")).isEmpty();
    }

    @Test
    void aSentinelThatHasReturnedIsRemovedFromAManagedGroup() throws IOException {
        CommandRun run = run("adopt", refusal("ALREADY_IN_CHARGE"), status("orders", "active", 1, port(), ""));
        assertThat(run.code()).as(run.err()).isZero();
        assertThat(sentinel.master("orders")).isEmpty();
    }

    @Test
    void disagreementsAreRefusedBeforeAnyChange() throws IOException {
        assertRefused(status("mymaster", "observed", 1, port(), ""), "start them with --group orders");
        assertRefused(status("orders", "observed", 1, port() + 1, ""), "has no such server");
        SentinelProcess stopped = SentinelProcess.start(RedisBinary.find(), directory, Optional.empty(), List.of());
        stopped.close();
        assertRefused(status("orders", "observed", 1, port(), "\"" + stopped.address() + "\""), "SENTINEL RESET");
    }

    @Test
    void anAbortedReleaseLeavesTheSentinelsAlone() throws IOException {
        sentinel.command("SENTINEL", "REMOVE", "orders");
        Response before = status("orders", "active", 1, port(), "");
        CommandRun run = run("release", before, ACCEPTED, before, status("orders", "active", 3, port(), ""));
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains("aborted");
        assertThat(sentinel.master("orders")).isEmpty();
    }

    private void assertRefused(Response status, String remedy) throws IOException {
        CommandRun run = run("adopt", ACCEPTED, status);
        assertThat(run.code()).isEqualTo(1);
        assertThat(run.err()).contains(remedy, "Nothing was changed");
        assertThat(sentinel.master("orders")).isNotEmpty();
    }

    private CommandRun run(String command, Response... responses) throws IOException {
        try (FakeCoordinator coordinator = new FakeCoordinator(responses)) {
            return CommandRun.of(command, "--sentinel=" + sentinel.address(), "--coordinator=" + coordinator.url());
        }
    }

    private int port() {
        return redis.server(0).port();
    }

    private Response observed() {
        return status("orders", "observed", 1, port(), "");
    }

    private static Response status(String group, String state, int version, int port, String sentinels) {
        return new Response(200, """
                {"version":%d,"mode":"standalone","nodes":[{"shard":"%s","sentinels":[%s]}],
                 "shards":[{"id":"%s","mode":"standalone","state":"%s","primary":{"host":"localhost","port":%d}}]}
                """.formatted(version, group, sentinels, group, state, port));
    }

    private static Response refusal(String code) {
        return new Response(409, "{\"code\":\"" + code + "\",\"detail\":\"Refused.\"}");
    }
}
