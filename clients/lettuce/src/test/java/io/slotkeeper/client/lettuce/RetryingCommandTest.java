package io.slotkeeper.client.lettuce;

import static org.assertj.core.api.Assertions.assertThat;

import io.lettuce.core.ClientOptions;
import io.lettuce.core.RedisURI;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.output.IntegerOutput;
import io.lettuce.core.protocol.AsyncCommand;
import io.lettuce.core.protocol.Command;
import io.lettuce.core.protocol.CommandArgs;
import io.lettuce.core.protocol.CommandType;
import io.lettuce.core.protocol.DefaultEndpoint;
import io.lettuce.core.protocol.RedisCommand;
import io.netty.channel.embedded.EmbeddedChannel;
import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.RetryPolicy;
import io.slotkeeper.client.SlotMapSubscription;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests a command that waits in Lettuce's own buffer for a node's connection. The endpoints are faked, because a real
 * cluster cannot be made to close that connection at the right moment.
 */
class RetryingCommandTest {
    private final AsyncCommand<String, String, Long> increment = new AsyncCommand<>(new Command<>(
            CommandType.INCR, new IntegerOutput<>(StringCodec.UTF8), new CommandArgs<>(StringCodec.UTF8).addKey("k")));
    private final CompletableFuture<RedisCommand<?, ?, ?>> sentAgain = new CompletableFuture<>();
    private ServerSocket silent;
    private SlotMapSubscription slots;
    private FollowingClusterClient client;
    private DefaultEndpoint lostNode;
    private RetryingConnection<String, String> connection;

    @BeforeEach
    void connect() throws IOException {
        silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        slots = SlotMapSubscription.to(Coordinators.at("127.0.0.1:" + silent.getLocalPort()));
        client = FollowingClusterClient.create(
                slots, List.of(RedisURI.create("127.0.0.1", silent.getLocalPort())), RetryPolicy.DEFAULT);
        lostNode = new DefaultEndpoint(ClientOptions.create(), client.getResources());
        DefaultEndpoint cluster = new DefaultEndpoint(ClientOptions.create(), client.getResources()) {
            @Override
            public <K, V, T> RedisCommand<K, V, T> write(RedisCommand<K, V, T> command) {
                if (!lostNode.isClosed()) {
                    return lostNode.write(command);
                }
                sentAgain.complete(command);
                return command;
            }
        };
        connection = new RetryingConnection<>(client, cluster, null, StringCodec.UTF8, Duration.ofMinutes(1), null);
    }

    @AfterEach
    void close() throws IOException {
        client.shutdown(Duration.ZERO, Duration.ofSeconds(10));
        slots.close();
        silent.close();
    }

    @Test
    void theCommandIsResentWhenLettuceClosesTheNodesConnection() {
        connection.dispatch(increment);

        lostNode.close();

        assertThat(increment.isDone()).isFalse();
        assertThat(sentAgain).succeedsWithin(Duration.ofSeconds(30)).isEqualTo(increment);
        assertThat(increment.getError()).isNull();
    }

    @Test
    void theOutcomeIsUnknownIfTheCommandWasAlreadySent() {
        ((RetryingCommand<?, ?, ?>) connection.dispatch(increment)).onSent(new EmbeddedChannel());

        lostNode.close();

        assertThat(increment.toCompletableFuture())
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withCauseInstanceOf(OutcomeUnknownException.class);
    }

    @Test
    void theApplicationCanCancelTheCommand() {
        connection.dispatch(increment).cancel();

        assertThat(increment.isCancelled()).isTrue();
    }

    @Test
    void theCommandIsCancelledWhenTheApplicationClosesItsConnection() {
        connection.dispatch(increment);
        connection.close();

        lostNode.close();

        assertThat(increment.isCancelled()).isTrue();
    }
}
