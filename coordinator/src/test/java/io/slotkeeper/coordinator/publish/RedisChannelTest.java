package io.slotkeeper.coordinator.publish;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.coordinator.api.RunningApi;
import io.slotkeeper.coordinator.topology.NoPeers;
import io.slotkeeper.core.map.Shard;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class RedisChannelTest {
    private final RunningApi api = RunningApi.formed();
    private final Context loop = api.vertx.getOrCreateContext();
    private final List<Long> published = new CopyOnWriteArrayList<>();
    private final List<String> refused = new CopyOnWriteArrayList<>();
    private volatile Predicate<String> works = address -> true;

    private final class Agents extends NoPeers {
        @Override
        public Future<byte[]> request(String address, byte[] frame, long timeoutMillis) {
            if (!works.test(address)) {
                refused.add(address);
                return Future.failedFuture("NOPERM");
            }
            published.add(new JsonObject(Buffer.buffer(frame)).getLong("version"));
            return Future.succeededFuture(new byte[0]);
        }
    }

    @BeforeEach
    void start() {
        RedisChannel channel =
                new RedisChannel(api.vertx, new Agents(), api.publisher::current, api.isLeader::get, api.metrics);
        api.publisher.addChannel(frame -> loop.runOnContext(v -> channel.published(frame)));
    }

    @AfterEach
    void close() {
        api.close();
    }

    private double count(String name) {
        return api.registry.get("slotkeeper.channel." + name).counter().count();
    }

    @Test
    void anyAgentThatWorksIsFound() {
        Shard last = api.publisher.current().shard("s3").orElseThrow();
        String replica = last.replicas().get(0).agent();
        works = AddressNames.frames(replica)::equals;

        List<Long> versions = List.of(api.operations.change(), api.operations.change());

        await().untilAsserted(() -> assertThat(published).isEqualTo(versions));
    }

    @Test
    void changesOutlastAnOutageOfAllAgents() {
        works = address -> false;
        List<Long> versions = List.of(api.operations.change(), api.operations.change());
        await().until(() -> refused.size() >= 6);

        works = address -> true;

        await().untilAsserted(() -> assertThat(published).isEqualTo(versions));
        assertThat(count("failures")).isEqualTo(refused.size());
        assertThat(count("dropped")).isZero();
    }

    @Test
    void aFullQueueKeepsTheNewestChangesAndCountsTheOthers() {
        works = address -> false;
        List<Long> versions = LongStream.range(0, RedisChannel.MAX_PENDING + 5)
                .mapToObj(i -> api.operations.change())
                .toList();
        await().until(() -> count("dropped") == 5);

        works = address -> true;

        await().untilAsserted(() -> assertThat(published).isEqualTo(versions.subList(5, versions.size())));
    }

    @Test
    void aNewLeaderRepeatsTheChangeThatTheFormerOneGaveUp() {
        works = address -> false;
        long version = api.operations.change();
        api.isLeader.set(false);
        await().until(() -> count("dropped") == 1);

        works = address -> true;
        api.isLeader.set(true);
        api.publisher.onLeadershipGained();

        await().untilAsserted(() -> assertThat(published).containsExactly(version));
    }
}
