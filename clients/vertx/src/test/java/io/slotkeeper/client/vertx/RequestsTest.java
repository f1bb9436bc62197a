package io.slotkeeper.client.vertx;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.client.Resend;
import io.vertx.redis.client.Command;
import io.vertx.redis.client.Request;
import java.util.Arrays;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RequestsTest {
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ZUNIONSTORE total 2 total today",
                "zinterstore d 2 d a",
                "ZDIFFSTORE d 2 a d",
                "ZRANGESTORE d d 1 -1",
                "SDIFFSTORE d a d",
                "SINTERSTORE d a b",
                "SUNIONSTORE d a b",
                "BITOP XOR d d a",
                "PFMERGE d a",
                "GEOSEARCHSTORE d a FROMMEMBER m BYRADIUS 1 km",
                "GEORADIUS a 0 0 1 km STORE d",
                "XREADGROUP GROUP g c STREAMS s >",
                "SPUBLISH channel word",
                "PUBLISH channel word",
                "XGROUP SETID s g 0",
                "SHUTDOWN",
                "MODULE.UNKNOWN k",
                "SORT a STORE d",
                "COPY a d",
                "INCR d"
            })
    void writesAreNeitherSentTwiceNorToReplicas(String words) {
        assertThat(Requests.isReadOnly(request(words))).isFalse();
        assertThat(Requests.mayRunTwice(request(words), Resend.READS)).isFalse();
    }

    @ParameterizedTest
    @ValueSource(strings = {"PING", "GET a", "ZUNION 2 a b", "XREAD STREAMS s 0", "GEORADIUS_RO a 0 0 1 km"})
    void readsMayBeSentTwice(String words) {
        assertThat(Requests.mayRunTwice(request(words), Resend.READS)).isTrue();
    }

    private static Request request(String words) {
        String[] all = words.split(" ", -1);
        Request request = Request.cmd(Command.create(all[0]));
        Arrays.stream(all).skip(1).forEach(request::arg);
        return request;
    }
}
