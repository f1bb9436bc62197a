package io.slotkeeper.agent.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.slotkeeper.agent.node.AgentTiming;
import io.slotkeeper.agent.process.NodeProcess.LivenessCheck;
import io.slotkeeper.agent.process.NodeProcess.ProcessInfo;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.Ballast;
import io.slotkeeper.testkit.RedisServer;
import io.slotkeeper.testkit.RedisServerOptions;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests that the death of a real server is reported without a connection to it and without polling. */
@Tag("quick")
class ExitAlarmIT {
    private final Vertx vertx = Vertx.vertx();
    private final List<LivenessCheck> deaths = new CopyOnWriteArrayList<>();
    private final NodeProcess process = new NodeProcess(
            vertx, AgentTiming.defaults().hangAfter(), AgentTiming.defaults().busyAfter(), deaths::add);
    private RedisServer server;

    @BeforeAll
    static void needsANewKernel() {
        assumeTrue(ThreadExits.isSupported(), "only Linux 6.9 and later reports the exit of a thread");
    }

    @BeforeEach
    void prepare(@TempDir Path directory) {
        server = new RedisServer(RedisBinary.find(), RedisServerOptions.in(directory, FreePorts.reserve()));
    }

    @AfterEach
    void tearDown() {
        process.close();
        server.close();
        FreePorts.release(server.port());
        vertx.close().await();
    }

    /** On a busy machine the alarm's thread may not be scheduled in that time, so the test makes several attempts. */
    @Test
    void theAlarmFiresWhileTheMemoryIsStillBeingFreed() {
        assertThat(IntStream.range(0, 8).anyMatch(attempt -> killLarge("run" + attempt) == ProcessLiveness.EXITING))
                .isTrue();
    }

    @Test
    void eachProcessIsReportedOnceAndLeaksNoDescriptor() {
        for (String runId : List.of("first", "second")) {
            long pid = watch(runId);
            server.kill9();
            server.onExit().join();
            await().until(() -> !hasAlarm(pid));
        }

        await().untilAsserted(() ->
                assertThat(deaths).extracting(LivenessCheck::runId).containsExactly("first", "second"));
        await().until(() -> watchedThreads() == 0);
    }

    @Test
    void aServerThatIsOnlyStoppedIsNotDead() {
        long pid = watch("run");
        server.sigstop();
        server.sigcont();
        server.awaitAnswering(Duration.ofSeconds(10));

        process.close();

        await().until(() -> !hasAlarm(pid) && watchedThreads() == 0);
        assertThat(deaths).isEmpty();
    }

    private ProcessLiveness killLarge(String runId) {
        deaths.clear();
        watch(runId);
        Ballast ballast = Ballast.on(server.address(), 256);
        try (ballast) {
            server.kill9();
            server.onExit().join();
        }
        await().until(() -> !deaths.isEmpty());
        return deaths.get(0).liveness();
    }

    private long watch(String runId) {
        long pid = server.start().awaitAnswering(Duration.ofSeconds(10)).pid();
        process.identify(new ProcessInfo(runId, pid, server.port(), 0));
        await().until(() -> hasAlarm(pid) && watchedThreads() == 2);
        return pid;
    }

    private static boolean hasAlarm(long pid) {
        return Thread.getAllStackTraces().keySet().stream()
                .anyMatch(thread -> thread.getName().equals("exit-alarm-" + pid));
    }

    private static long watchedThreads() throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/proc/self/fd"))) {
            return descriptors.filter(ExitAlarmIT::isPidfd).count();
        }
    }

    private static boolean isPidfd(Path descriptor) {
        try {
            return Files.readSymbolicLink(descriptor).toString().contains("pidfd");
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }
}
