package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.CommandRun;
import io.slotkeeper.cli.command.FakeCoordinator.Response;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class GroupCommandsTest {
    private static final Response ACCEPTED = new Response(200, "{\"text\":\"Accepted.\"}");

    @ParameterizedTest
    @ValueSource(strings = {"status", "nodes"})
    void tablesShowGroupsWithoutSlots(String command) throws IOException {
        try (FakeCoordinator coordinator = new FakeCoordinator(status("active"))) {
            assertThat(CommandRun.of(command, "--coordinator", coordinator.url())
                            .out())
                    .contains("GROUP", "orders")
                    .doesNotContain("SLOTS", "SHARD");
        }
    }

    @Test
    void slotsPrintsTheRefusal() throws IOException {
        Response refusal = new Response(409, "{\"code\":\"NO_SLOTS\",\"detail\":\"Groups have no slots.\"}");
        try (FakeCoordinator coordinator = new FakeCoordinator(status("active"), refusal)) {
            CommandRun run = CommandRun.of("slots", "--coordinator", coordinator.url());
            assertThat(run.code()).isEqualTo(1);
            assertThat(run.err()).contains("Groups have no slots. [NO_SLOTS]");
        }
    }

    @Test
    void releasePrintsTheCommandForSentinelsOnceTheGroupIsObserved() throws IOException {
        try (FakeCoordinator coordinator = new FakeCoordinator(
                status("active"), status("active"), ACCEPTED, status("releasing"), status("observed"))) {
            CommandRun run = CommandRun.of("release", "--quorum=3", "--coordinator", coordinator.url());
            assertThat(run.code()).isZero();
            assertThat(run.out()).contains("SENTINEL MONITOR orders 127.0.0.1 7000 3", "boot guard");
            assertThat(coordinator.requests())
                    .hasSize(5)
                    .contains("POST /v1/release {\"dryRun\":false,\"group\":\"orders\"}");
        }
    }

    @Test
    void pauseTakesAGroup() throws IOException {
        try (FakeCoordinator coordinator = new FakeCoordinator(ACCEPTED)) {
            CommandRun.of("pause", "--group=orders", "--coordinator", coordinator.url());
            assertThat(coordinator.requests()).singleElement().asString().contains("\"shard\":\"orders\"");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"localhost", "localhost:0", "localhost:70000", "redis://:secret@localhost:1"})
    void anInvalidSentinelAddressIsRefusedWithoutQuotingIt(String address) throws IOException {
        try (FakeCoordinator coordinator = new FakeCoordinator(ACCEPTED)) {
            CommandRun run = CommandRun.of("adopt", "--sentinel=" + address, "--coordinator", coordinator.url());
            assertThat(run.code()).isEqualTo(2);
            assertThat(run.err()).contains("HOST:PORT").doesNotContain("secret");
            assertThat(coordinator.requests()).isEmpty();
        }
    }

    @Test
    void aStandaloneQuickstartHasNoShards() {
        CommandRun run = CommandRun.of("quickstart", "--standalone", "--shards=2");
        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains("--shards cannot be combined with --standalone");
    }

    private static Response status(String state) {
        return new Response(200, """
                {"version":1,"mode":"standalone","nodes":[{"id":"ab","shard":"orders","group":"orders"}],
                 "shards":[{"id":"orders","mode":"standalone","state":"%s","slots":[],
                            "primary":{"host":"127.0.0.1","port":7000}}]}
                """.formatted(state));
    }
}
