package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.informers.ResourceEventHandler;
import io.slotkeeper.k8s.mock.ApiServer;
import java.time.Duration;
import java.util.Collections;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/**
 * The operator knows what it made by the API server's events only. The mock sends them through its own Vert.x: with another one before it
 * in the class path of this module, none came, and the operator applied everything again for ever.
 */
class WatchTest {
    private static final Duration SOON = Duration.ofSeconds(10);

    @Test
    void whatIsMadeChangedAndDeletedIsSeenByAnInformer() throws InterruptedException {
        BlockingQueue<String> seen = new LinkedBlockingQueue<>();
        try (ApiServer api = new ApiServer();
                KubernetesClient watcher = api.newClient("watcher")) {
            watcher.configMaps().inNamespace("ns").withLabel("of", "us").inform(new ResourceEventHandler<ConfigMap>() {
                @Override
                public void onAdd(ConfigMap map) {
                    seen.add("added " + map.getMetadata().getName());
                }

                @Override
                public void onUpdate(ConfigMap before, ConfigMap map) {
                    seen.add("changed " + map.getMetadata().getName());
                }

                @Override
                public void onDelete(ConfigMap map, boolean unknown) {
                    seen.add("deleted " + map.getMetadata().getName());
                }
            });
            ConfigMap map = new ConfigMapBuilder()
                    .withNewMetadata()
                    .withNamespace("ns")
                    .withName("one")
                    .addToLabels("of", "us")
                    .endMetadata()
                    .build();
            api.client().resource(map).create();
            assertThat(next(seen)).isEqualTo("added one");
            api.client().resource(map).edit(live -> new ConfigMapBuilder(live)
                    .addToData("key", "value")
                    .build());
            assertThat(next(seen)).isEqualTo("changed one");
            api.client().resource(map).delete();
            assertThat(next(seen)).isEqualTo("deleted one");
        }
    }

    private static String next(BlockingQueue<String> seen) throws InterruptedException {
        return seen.poll(SOON.toSeconds(), TimeUnit.SECONDS);
    }

    @Test
    void theClassPathHasOneVertx() throws java.io.IOException {
        assertThat(Collections.list(getClass().getClassLoader().getResources("io/vertx/core/Vertx.class")))
                .as("places of Vert.x")
                .hasSize(1);
    }
}
