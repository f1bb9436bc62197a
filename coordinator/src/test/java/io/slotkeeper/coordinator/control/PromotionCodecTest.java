package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.raftlog.ElectionKind;
import io.slotkeeper.core.request.PromotionRequest;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A leader of release 0.2 ignores unknown fields, so it must never receive a zone or {@code force}. */
class PromotionCodecTest {
    private final RequestCodec codec = RequestCodec.PROMOTION;

    @Test
    void aRequestWithoutTheNewFieldsIsSentAsBefore() {
        PromotionRequest request = request(Optional.empty(), false);

        assertThat(codec.addressOf(request)).isEqualTo("promote");
        assertThat(codec.write(request).fieldNames()).containsExactly("kind", "shard", "to", "timeoutMillis", "dryRun");
    }

    @Test
    void aRequestWithThemGoesToAnAddressThatOnlyLaterReleasesServe() {
        for (PromotionRequest request : List.of(request(Optional.of("b"), false), request(Optional.empty(), true))) {
            assertThat(codec.addressOf(request)).isNotEqualTo("promote").isIn(codec.addresses());
            assertThat(codec.readRequest(new JsonObject(codec.write(request).encode())))
                    .isEqualTo(request);
        }
    }

    private static PromotionRequest request(Optional<String> zone, boolean force) {
        return new PromotionRequest(ElectionKind.FAILOVER, "s1", Optional.empty(), 2000, true, zone, force);
    }
}
