package io.slotkeeper.client.lettuce;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisException;
import io.lettuce.core.RedisFuture;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.protocol.DefaultEndpoint;
import io.lettuce.core.protocol.ProtocolKeyword;
import io.lettuce.core.resource.ClientResources;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class NodeConnectionTest {
    private final ClientResources resources = ClientResources.create();

    @AfterEach
    void shutDown() {
        resources.shutdown(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
    }

    @Test
    void onlyCommandsWithAKeyGoToAnotherNodeWhenTheConnectionIsClosed() {
        List<ProtocolKeyword> rerouted = new ArrayList<>();
        DefaultEndpoint lostNode = new DefaultEndpoint(ClientOptions.create(), resources) {
            @Override
            public CompletableFuture<Void> closeAsync() {
                drainCommands().forEach(command -> rerouted.add(command.getType()));
                return super.closeAsync();
            }
        };
        NodeConnection<String, String> node =
                new NodeConnection<>(lostNode, lostNode, StringCodec.UTF8, Duration.ofMinutes(1), null);
        RedisFuture<String> flush = node.async().flushall();
        RedisFuture<String> read = node.async().get("k");

        node.close();

        assertThat(rerouted).map(Object::toString).containsExactly("GET");
        assertThat(read.isDone()).isFalse();
        assertThat(flush.toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(RedisException.class);
    }
}
