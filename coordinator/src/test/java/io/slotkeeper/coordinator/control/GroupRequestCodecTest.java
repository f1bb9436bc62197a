package io.slotkeeper.coordinator.control;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementRequest;
import io.vertx.core.json.JsonObject;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Checks that requests about groups are safe while a leader of release 0.2 runs. */
class GroupRequestCodecTest {
    @Test
    void aRequestWithoutAGroupHasExactlyTheReleasedFields() {
        assertThat(RequestCodec.MANAGEMENT.write(new ManagementRequest(ManagementAction.ADOPT, true)))
                .isEqualTo(new JsonObject("{\"wish\":\"ADOPT\",\"dryRun\":true}"));
    }

    @Test
    void aRequestForAGroupDoesNotLookLikeOneForTheCluster() {
        ManagementRequest request = new ManagementRequest(ManagementAction.RELEASE, false, Optional.of("jobs"));
        JsonObject written = RequestCodec.MANAGEMENT.write(request);

        assertThat(Stream.of(ManagementAction.values()).map(ManagementAction::name))
                .doesNotContain(written.getString("wish"));
        assertThat(RequestCodec.MANAGEMENT.readRequest(written)).isEqualTo(request);
    }
}
