package io.slotkeeper.agent.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.LocalRedisGroup;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;

@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("quick")
class PipelineIT {
    private final LocalRedisGroup redis = LocalRedisGroup.start(RedisBinary.find(), 1, UnaryOperator.identity());
    private final Vertx vertx = Vertx.vertx();
    private final NodeSockets sockets = new NodeSockets(vertx, Optional.empty(), 10_000);

    @AfterAll
    void stop() {
        vertx.close().await();
        redis.close();
    }

    @Test
    void eachOfManyCommandsGetsItsOwnReplyEvenAfterAnError() throws TimeoutException {
        List<String> words = IntStream.range(0, 50_000)
                .mapToObj(i -> i % 1000 == 0 ? "" : "word " + i)
                .toList();
        List<RedisRequest> requests = words.stream()
                .map(word -> word.isEmpty() ? RedisRequest.of("NONSENSE") : echo(word))
                .toList();

        List<NodeReply> replies = withPipeline(node -> node.run(requests));

        assertThat(replies.stream().map(NodeReply::text).toList()).isEqualTo(words);
        assertThat(replies).filteredOn(NodeReply::isError).hasSize(50);
    }

    @Test
    void anErrorDoesNotShowTheNewNameOfACommand() throws TimeoutException {
        RenamedCommands renamed = RenamedCommands.parse(List.of("ECHO=e-91bd"));

        List<NodeReply> replies = withPipeline(renamed, node -> node.run(List.of(RedisRequest.of("PING"), echo("a"))));

        assertThat(replies.get(1).error()).contains("unknown command", "ECHO").doesNotContain("91bd");
    }

    @Test
    void aLargeCommandArrivesWhole() throws TimeoutException {
        String large = IntStream.range(0, 200_000).mapToObj(Integer::toString).collect(Collectors.joining());

        List<NodeReply> replies = withPipeline(node -> node.run(List.of(echo("before"), echo(large), echo("after"))));

        assertThat(replies).map(NodeReply::text).containsExactly("before", large, "after");
    }

    @Test
    void onlyATruncatableReplyIsTruncated() throws TimeoutException {
        List<String> script = List.of("return {'ab', 'cd', 'ef'}", "0");
        List<RedisRequest> lists =
                List.of(RedisRequest.of("EVAL", script).truncateReplyAfter(3), RedisRequest.of("EVAL", script));

        List<NodeReply> replies = withPipeline(node -> node.run(lists));

        assertThat(replies).map(NodeReply::size).containsExactly(2, 3);
    }

    @Test
    void aStringIsCutWithoutAffectingTheNextReply() throws TimeoutException {
        List<RedisRequest> requests = List.of(echo("abc".repeat(500_000)).cutReplyAfter(4), echo("next"));

        List<NodeReply> replies = withPipeline(node -> node.run(requests));

        assertThat(replies).map(NodeReply::text).containsExactly("abca", "next");
    }

    @Test
    void callersOnOtherThreadsGetTheirOwnReplies() throws TimeoutException {
        Pipeline node = withPipeline(Future::succeededFuture);
        List<String> words =
                IntStream.range(0, 5000).mapToObj(Integer::toString).toList();

        List<Future<String>> echoes = words.parallelStream()
                .map(word -> node.run(echo(word)).map(NodeReply::text))
                .toList();

        assertThat(Future.all(echoes).await(30, TimeUnit.SECONDS).<String>list())
                .isEqualTo(words);
    }

    @Test
    void aCallbackThatThrowsDoesNotAffectTheNextReply() throws TimeoutException {
        NodeReply second = withPipeline(node -> {
            // WAIT delays the next two replies, so that they arrive in one chunk.
            node.run(RedisRequest.of("WAIT", "1", "50"));
            node.run(List.of(echo("first"))).onComplete(first -> {
                throw new IllegalStateException("on purpose");
            });
            return node.run(echo("second"));
        });

        assertThat(second.text()).isEqualTo("second");
    }

    @Test
    void theOutcomeOfSentCommandsIsUnknownWhenTheConnectionCloses() {
        assertThatThrownBy(() -> withPipeline(node -> node.run(List.of(RedisRequest.of("QUIT"), echo("late")))))
                .isInstanceOfSatisfying(
                        NodeLostException.class, lost -> assertThat(lost.sent()).isTrue());
    }

    @Test
    void anUnrequestedReplyClosesTheConnectionAndNothingIsSentAfterwards() {
        assertThatThrownBy(() -> withPipeline(node -> {
                    Promise<Void> closed = Promise.promise();
                    node.onClose(closed::complete);
                    node.run(RedisRequest.of("SUBSCRIBE", "one", "two"));
                    return closed.future().compose(over -> node.run(echo("late")));
                }))
                .isInstanceOfSatisfying(
                        NodeLostException.class, lost -> assertThat(lost.sent()).isFalse());
    }

    private static RedisRequest echo(String word) {
        return RedisRequest.of("ECHO", word);
    }

    private <T> T withPipeline(Function<Pipeline, Future<T>> action) throws TimeoutException {
        return withPipeline(RenamedCommands.NONE, action);
    }

    private <T> T withPipeline(RenamedCommands renamed, Function<Pipeline, Future<T>> action) throws TimeoutException {
        RedisAddress address = RedisAddress.tcp("127.0.0.1", redis.server(0).port());
        Promise<T> result = Promise.promise();
        // A pipeline belongs to the thread that creates it. A callback on a completed future would run on this one.
        vertx.runOnContext(onEventLoop -> sockets.connect(address)
                .compose(socket -> action.apply(new Pipeline(socket, address, renamed)))
                .onComplete(result));
        return result.future().await(30, TimeUnit.SECONDS);
    }
}
