package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpRequest;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class ClusterNameTest {

    @Test
    void theStatusHasTheNameOnlyIfOneIsConfigured() {
        try (RunningApi api = RunningApi.formed()) {
            assertThat(api.get("/v1/status").body()).doesNotContain("clusterName");
        }
        try (RunningApi api = RunningApi.formed()) {
            ApiServices services = new ApiServices(
                    api.operations,
                    api.publisher,
                    api.registry,
                    api.access,
                    api.group,
                    new FakeGroup(),
                    api.memberStates,
                    new SingleSite(),
                    Optional.of("eu-1"));
            // Servers of one Vert.x instance share their ephemeral port.
            RunningApi.await(api.http.close());
            HttpApi named = RunningApi.await(HttpApi.start(api.vertx, services, "127.0.0.1", 0, 1));
            URI status = URI.create("http://127.0.0.1:" + named.port() + "/v1/status");

            assertThat(api.send(HttpRequest.newBuilder(status)).body()).contains("\"clusterName\":\"eu-1\"");
        }
    }
}
