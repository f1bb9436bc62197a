package io.slotkeeper.transfer.importer;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.transfer.importer.KeyCopier.StalledNodes;
import io.slotkeeper.transfer.node.ShardNode;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class StalledNodesTest {
    private static final ShardNode NODE = new ShardNode("a", "10.0.0.1", 6379);

    private long seconds;
    private final StalledNodes stalls = new StalledNodes(() -> TimeUnit.SECONDS.toNanos(seconds));

    private void timeOutAt(long time) {
        seconds = time;
        stalls.onLost(NODE, new SocketTimeoutException());
    }

    @Test
    void theSecondTimeoutInARowEndsTheWritesToThatNode() throws IOException {
        timeOutAt(60);
        timeOutAt(60);
        stalls.requireProgress(NODE);

        timeOutAt(120);

        assertThatThrownBy(() -> stalls.requireProgress(NODE)).hasMessageContaining("10.0.0.1:6379");
        stalls.requireProgress(new ShardNode("successor", "10.0.0.2", 6379));
    }

    @Test
    void timeoutsAreForgottenAfterAReplyOrALongTime() throws IOException {
        timeOutAt(60);
        stalls.onReply(NODE);
        timeOutAt(120);
        stalls.requireProgress(NODE);

        timeOutAt(3600);
        stalls.requireProgress(NODE);
    }
}
