package io.slotkeeper.bench.requests;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import redis.clients.jedis.exceptions.JedisException;

class SteadyLoadTest {
    @Test
    void countsEachFailureOnce() {
        try (SteadyLoad load = new SteadyLoad(1000, Duration.ofMinutes(1), number -> {
            if (number < 3) {
                throw new JedisException("refused");
            }
        })) {
            SteadyLoad.Tally tally = load.awaitPrompt(500);

            assertThat(List.of(tally.failed(), tally.delayed())).containsExactly(3L, 0L);
            assertThat(load.awaitPrompt(10).affected()).isZero();
        }
    }
}
