package io.slotkeeper.cli.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.cli.command.FakeCoordinator;
import io.slotkeeper.cli.command.FakeCoordinator.Response;
import java.io.IOException;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Tests the retry of a refused switchover. The whole workload runs on a real cluster to build the system tests' CDS
 * archive, but a refusal occurs there only by chance.
 */
class CdsWorkloadTest {
    @Test
    void aRefusedSwitchoverIsRetried() throws IOException {
        Response before = map("first", "second");
        Response refused = new Response(409, "{\"detail\":\"not in sync\",\"code\":\"REPLICA_NOT_IN_SYNC\"}");
        Response done = new Response(200, "{}");
        try (FakeCoordinator coordinator =
                new FakeCoordinator(before, before, refused, before, done, map("second", "first"))) {
            new CdsWorkload(new CoordinatorClient(List.of(URI.create(coordinator.url())))).switchOver();

            assertThat(coordinator.requests())
                    .filteredOn(request -> request.startsWith("POST /v1/shards/s1/switchover"))
                    .hasSize(2)
                    .allMatch(request -> request.contains("second"));
        }
    }

    private static Response map(String primary, String replica) {
        return new Response(200, """
                {"shards": [{"id": "s1", "primary": {"id": "%s"}, "replicas": [{"id": "%s"}]}]}
                """.formatted(primary, replica));
    }
}
