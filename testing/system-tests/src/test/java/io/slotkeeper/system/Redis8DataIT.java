package io.slotkeeper.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that {@code import} follows data types and replicated commands that only Redis 8 has. */
class Redis8DataIT extends ImportFixture {
    Redis8DataIT() {
        super("redis-8", binary -> !binary.isValkey() && binary.major() >= 8);
    }

    @ParameterizedTest
    @ValueSource(strings = {"+client", "-client", "-subscribe"})
    void vectorSetsAreFollowedThoughTheySendNoNotifications(String aclRule) {
        source.aclSetUser("default", "-psync", aclRule);
        atSource("VADD old VALUES 2 1 0 a", "VADD old VALUES 2 0 1 b");

        importWhile(() -> atSource("VREM old a", "VADD new VALUES 2 1 0 c"));

        assertThat(List.of("old", "new"))
                .map(key -> target.vrandmember(key, 9))
                .containsExactly(List.of("b"), List.of("c"));
    }

    /** A large key that is copied again after every change would delay the cutover. */
    @Test
    void queueAndSlidingWindowCommandsAreReplayedOnLargeKeys() {
        String filling = "x".repeat(100_000);
        source.configSet("rdbcompression", "no");

        importWhile(() -> {
            atSource(
                    "ZADD window 1 old 2 " + filling,
                    "XGROUP CREATE queue workers 0 MKSTREAM",
                    "XADD queue 1-1 job " + filling);
            Await.until(SystemCluster.SOON, () -> "the entry", () -> target.xlen("queue") == 1);
            // This key arrives in a later batch, when the other keys are known to be large.
            source.set("behind", "v");
            Await.until(SystemCluster.SOON, () -> "the last key", () -> target.exists("behind"));
            source.configResetStat();
            atSource("ZREMRANGEBYSCORE window 0 1", "XREADGROUP GROUP workers one NOACK STREAMS queue >");
        });

        assertThat(target.zrange("window", 0, -1)).containsExactly(filling);
        assertThat(target.xinfoGroups("queue").get(0).getLastDeliveredId()).hasToString("1-1");
        assertThat(source.info("commandstats")).doesNotContain("cmdstat_dump");
    }
}
