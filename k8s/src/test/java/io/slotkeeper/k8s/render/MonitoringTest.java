package io.slotkeeper.k8s.render;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slotkeeper.k8s.Clusters;
import org.junit.jupiter.api.Test;

/** The rendered ServiceMonitor. */
class MonitoringTest {
    @Test
    void everyScrapeTargetGetsTheClusterLabel() {
        RenderRequest request = RenderRequest.ofSpec(Clusters.named("demo"), Images.ofRelease("1.2.3"), "");
        JsonNode monitor = new ObjectMapper().valueToTree(new Monitoring(request).serviceMonitor());

        assertThat(monitor.at("/spec/endpoints")).hasSize(2).allSatisfy(endpoint -> {
            assertThat(endpoint.at("/relabelings/0/targetLabel").asText()).isEqualTo("cluster");
            assertThat(endpoint.at("/relabelings/0/replacement").asText()).isEqualTo("demo");
        });
    }
}
