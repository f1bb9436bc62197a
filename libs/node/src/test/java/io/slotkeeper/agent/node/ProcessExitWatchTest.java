package io.slotkeeper.agent.node;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.process.ProcessLiveness;
import io.vertx.core.Promise;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests how long the result of a process check stays valid, and for which process. The checks are faked, because a test
 * cannot make a real process exit slowly.
 */
class ProcessExitWatchTest {
    private static final Vertx VERTX = Vertx.vertx();
    private static final long MILLIS = 1_000_000;

    private final Promise<ProcessLiveness> check = Promise.promise();
    private final List<ProcessLiveness> found = new ArrayList<>();
    private final ProcessExitWatch watch = new ProcessExitWatch(VERTX, runId -> check.future(), found::add);

    @AfterAll
    static void close() {
        VERTX.close().await();
    }

    @BeforeEach
    void checkTheFirstProcess() {
        watch.onIdentified("first");
        watch.checkProcess(0);
    }

    /** A new process may have started since the check began, however late the check's result arrives. */
    @Test
    void theExitingStateExpiresRelativeToTheStartOfTheCheck() {
        check.complete(ProcessLiveness.EXITING);

        assertThat(found).containsExactly(ProcessLiveness.EXITING);
        assertThat(watch.isExiting(399 * MILLIS)).isTrue();
        assertThat(watch.isExiting(400 * MILLIS)).isFalse();
    }

    @Test
    void anotherCheckRenewsTheExitingState() {
        check.complete(ProcessLiveness.EXITING);
        watch.checkProcess(300 * MILLIS);

        assertThat(watch.isExiting(699 * MILLIS)).isTrue();
    }

    @Test
    void theExitingStateLastsUntilANewConnection() {
        check.complete(ProcessLiveness.EXITING);

        watch.onDisconnected();
        assertThat(watch.isExiting(MILLIS)).isTrue();

        watch.onConnected();
        assertThat(watch.isExiting(MILLIS)).isFalse();
    }

    @Test
    void aLateResultDoesNotApplyToTheNextProcess() {
        watch.onDisconnected();
        watch.onIdentified("second");
        check.complete(ProcessLiveness.EXITING);

        assertThat(found).isEmpty();
        assertThat(watch.isExiting(MILLIS)).isFalse();
    }

    /** The address is free, so only a new connection can show which process listens there. */
    @Test
    void anExitedProcessIsNotExiting() {
        check.complete(ProcessLiveness.EXITED);

        assertThat(found).containsExactly(ProcessLiveness.EXITED);
        assertThat(watch.isExiting(MILLIS)).isFalse();
    }

    @Test
    void aRunningProcessIsNotReported() {
        check.complete(ProcessLiveness.RUNNING);

        assertThat(found).isEmpty();
        assertThat(watch.isExiting(MILLIS)).isFalse();
    }
}
