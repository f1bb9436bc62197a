package io.slotkeeper.client.vertx;

import static io.vertx.redis.client.Request.cmd;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.client.SlotMap;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import io.vertx.redis.client.Response;
import io.vertx.redis.client.impl.types.NumberType;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class SplitRequestTest {
    @Test
    void valuesAreMergedInTheOrderOfTheKeys() {
        SplitRequest split = split(cmd(Command.MGET, "{a}1", "b", "{a}2", "b")).orElseThrow();
        Response first = SplitRequest.array(Arrays.asList(NumberType.create(1), null));
        Response second = SplitRequest.array(List.of(NumberType.create(2), NumberType.create(2)));

        assertThat(split.merge().apply(List.of(first, second)).toString()).isEqualTo("[1, 2, null, 2]");
    }

    @Test
    void eachValueStaysWithItsKey() {
        SplitRequest split =
                split(cmd(Command.MSET, "{a}1", "x", "b", "y", "{a}2", "z")).orElseThrow();

        assertThat(split.parts().values().stream().map(Request::toString))
                .containsExactly(
                        cmd(Command.MSET, "{a}1", "x", "{a}2", "z").toString(),
                        cmd(Command.MSET, "b", "y").toString());
    }

    @Test
    void atomicAndMalformedCommandsAreNotSplit() {
        assertThat(split(cmd(Command.MSET, "{a}1", "x", "{a}2", "y"))).isEmpty();
        assertThat(split(cmd(Command.MSETNX, "a", "x", "b", "y"))).isEmpty();
        assertThat(split(cmd(Command.MSET, "a", "x", "b"))).isEmpty();
    }

    private static Optional<SplitRequest> split(Request request) {
        return SplitRequest.of(request, SlotMap.empty());
    }
}
