package io.slotkeeper.agent.driver.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Endpoint;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.net.UnknownHostException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostResolverTest {
    private final Vertx vertx = Vertx.vertx();
    private final CompletableFuture<String> lateAnswer = new CompletableFuture<>();
    private final HostResolver resolver = new HostResolver(vertx, host -> switch (host) {
        case "known" -> "127.0.0.2";
        case "silent" -> lateAnswer.join();
        default -> throw new UnknownHostException(host);
    });

    @AfterEach
    void stop() {
        lateAnswer.complete("127.0.0.3");
        vertx.close().await();
    }

    @Test
    void namesThatDoNotResolveInTimeAreSkipped() throws Exception {
        assertThat(resolve("vanished", "silent", "known", "127.0.0.4"))
                .extracting(Endpoint::host)
                .containsExactly("127.0.0.2", "127.0.0.4");
    }

    @Test
    void failsIfNoNameResolves() {
        assertThatThrownBy(() -> resolve("vanished")).hasCauseInstanceOf(UnknownHostException.class);
    }

    private List<Endpoint> resolve(String... hosts) throws Exception {
        List<Endpoint> endpoints = Stream.of(hosts)
                .map(host -> new Endpoint(new NodeId("a".repeat(40)), host, 6379, 16379))
                .toList();
        Promise<List<Endpoint>> result = Promise.promise();
        vertx.runOnContext(now -> resolver.resolve(endpoints).onComplete(result));
        return result.future().toCompletionStage().toCompletableFuture().get(20, TimeUnit.SECONDS);
    }
}
