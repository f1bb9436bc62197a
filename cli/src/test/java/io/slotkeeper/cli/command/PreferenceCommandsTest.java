package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.CommandRun;
import io.slotkeeper.cli.command.FakeCoordinator.Response;
import java.io.IOException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The flags and views for confirmed writes, priorities and zones. */
class PreferenceCommandsTest {
    private static final Response MAP = response(200, "{'shards':[{'id':'s1'},{'id':'s2'},{'id':'s3'}]}");
    private static final Response PROMOTED =
            response(200, "{'version':9,'primary':{'id':'b1','host':'h','port':1},'loss':'It is forced.'}");
    private static final Response ALREADY = response(409, "{'code':'ALREADY_PRIMARY','detail':'it is there'}");
    private static final Response NO_REPLICA = response(409, "{'code':'NO_ELIGIBLE_REPLICA','detail':'none there'}");

    @Test
    void shardsThatAreAlreadyInTheZoneCountAsSuccess() throws IOException {
        try (FakeCoordinator coordinator = new FakeCoordinator(MAP, PROMOTED, ALREADY)) {
            CommandRun all = CommandRun.of("switchover", "--to-zone", "b", "--coordinator", coordinator.url());
            CommandRun one = CommandRun.of("switchover", "s2", "--to-zone", "b", "--coordinator", coordinator.url());

            assertThat(all.code()).isZero();
            assertThat(all.out()).contains("s1: h:1 (b1) is the primary", "s3: the primary is already in zone b.");
            assertThat(one.code()).isZero();
            assertThat(coordinator.requests())
                    .hasSize(5)
                    .contains("POST /v1/shards/s1/switchover {\"zone\":\"b\",\"timeoutMillis\":2000}");
        }
    }

    @Test
    void aRefusedShardFailsTheCommandAfterTheOthersAreDone() throws IOException {
        try (FakeCoordinator coordinator = new FakeCoordinator(MAP, NO_REPLICA, ALREADY, PROMOTED)) {
            CommandRun run =
                    CommandRun.of("switchover", "--to-zone", "b", "-o", "json", "--coordinator", coordinator.url());

            JsonNode result = Json.parse(run.out());
            assertThat(run.code()).isEqualTo(1);
            assertThat(run.err()).contains("s1: none there", "zone b: s1.");
            assertThat(result.findValuesAsText("outcome")).containsExactly("refused", "already", "switched");
            assertThat(result.path("complete").asBoolean()).isFalse();
        }
    }

    @Test
    void aForcedFailoverStatesWhatItGivesUp() throws IOException {
        try (FakeCoordinator coordinator = new FakeCoordinator(PROMOTED)) {
            CommandRun run = CommandRun.of("failover", "s1", "--force", "--coordinator", coordinator.url());

            assertThat(run.out()).contains("It is forced.");
            assertThat(coordinator.requests()).containsExactly("POST /v1/shards/s1/failover {\"force\":true}");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "switchover, SHARD",
        "failover --to-zone b, SHARD",
        "switchover --to a1, SHARD",
        "switchover s1 --to a1 --to-zone b, cannot be combined",
        "switchover s1 --force, --force",
        "agent --name a1 --priority -1, is not a priority",
        "agent --name a1 --priority 1000000000, is not a priority",
        "quickstart --preferred-zone x, is not one of --zones"
    })
    void invalidArgumentsAreUsageErrors(String arguments, String message) {
        CommandRun run = CommandRun.of(arguments.split(" ", -1));

        assertThat(run.code()).isEqualTo(2);
        assertThat(run.err()).contains(message);
    }

    @Test
    void serverFlagsReachTheSettings() {
        String coordinator =
                "coordinator --data-dir unused --write-safety confirmed --preferred-zone b --failback-after 1m";
        assertThat(CommandRun.of(coordinator.split(" ", -1)).err())
                .contains("writeSafety=CONFIRMED", "preferredZone=b", "failbackAfterMillis=60000");
        assertThat(CommandRun.of("agent", "--name", "a1", "--priority", "0").err())
                .contains("priority=OptionalInt[0]");
    }

    @Test
    void viewsShowOnlyWhatIsNotTheDefault() throws IOException {
        Response status = response(200, """
                {'shards':[{'id':'s1','acks':1,'inSync':['b'],'replicas':[{'id':'b','host':'h','port':2}]},
                           {'id':'s2','acks':1,'inSync':[]},{'id':'s3'}],
                 'nodes':[{'agent':'a2','priority':100,'inSync':true},{'agent':'a3','priority':0}]}""");
        try (FakeCoordinator coordinator = new FakeCoordinator(status, status, MAP)) {
            assertThat(view("status", coordinator))
                    .endsWith("SHARD ACKS IN SYNC s1 1 h:2 s2 1 none AGENT ADDRESS PRIORITY a3 - 0");
            assertThat(view("nodes", coordinator))
                    .contains("in sync", "priority 0")
                    .doesNotContain("priority 100");
            assertThat(view("status", coordinator)).doesNotContain("ACKS", "PRIORITY");
        }
    }

    private static String view(String command, FakeCoordinator coordinator) {
        return CommandRun.of(command, "--coordinator", coordinator.url())
                .out()
                .replaceAll("\\s+", " ")
                .strip();
    }

    private static Response response(int status, String body) {
        return new Response(status, body.replace('\'', '"'));
    }
}
