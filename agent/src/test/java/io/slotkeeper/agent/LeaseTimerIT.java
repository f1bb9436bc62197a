package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.Secret;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.Guard;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.ObservedWrites;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.TimerStatus;
import io.slotkeeper.core.protocol.TimerTarget;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.MethodSource;

/** Tests the lease timer that a replica's agent holds on a real primary, and the primary's stall guard. */
@ParameterizedClass
@MethodSource("binaries")
class LeaseTimerIT {
    private static final String PASSWORD = "timer-secret";
    private static final String IDLE_MACHINE = "slotkeeper.idle-machine";

    @Parameter
    RedisBinary binary;

    private final List<Socket> sockets = new ArrayList<>();
    private GroupHarness group;
    private AgentHarness harness;
    private RedisProbe primary;
    private String runId;

    static Stream<RedisBinary> binaries() {
        return Stream.concat(RedisBinary.all(), Stream.of(RedisBinary.embedded()))
                .distinct();
    }

    @BeforeEach
    void form() {
        group = new GroupHarness(
                binary, 2, options -> options.withPassword(PASSWORD).withLine(binary.debugLine()));
        harness = group.harness;
        harness.listingHolders = true;
        // The agent cancels a guard if its renewal takes a sixth of this time, as it often does beside other tests.
        harness.timerMillis = Boolean.getBoolean(IDLE_MACHINE) ? 600 : 2400;
        for (int i = 0; i < 2; i++) {
            harness.startAgent(harness.options(i)
                    .withGroup("jobs")
                    .withCredentials(new Credentials(Optional.empty(), Secret.of(PASSWORD))));
        }
        group.form();
        primary = group.client(0);
        runId = harness.state(0).runId();
        hold(1);
        awaitTimer(timer -> timer.isHeldOn(runId));
    }

    @AfterEach
    void close() throws IOException {
        for (Socket socket : sockets) {
            socket.close();
        }
        group.close();
    }

    @Test
    void anExpiredTimerDelaysWritesUntilItsHolderConsents() throws IOException {
        harness.expectDone(1, new AgentCommand.ExpireTimer(runId));
        BufferedReader write = send("SET key 1");

        harness.awaitHeartbeat(
                0, heartbeat -> heartbeat.condition().orElseThrow().awaits(harness.id(1)));
        assertThat(primary.command("EXISTS", "key")).isEqualTo(0L);

        hold(1);
        harness.expectDone(0, new AgentCommand.ResumeWrites(false));
        assertThat(primary.command("EXISTS", "key"))
                .as("after commands that were sent before the election")
                .isEqualTo(0L);

        hold(2);
        assertThat(write.readLine()).isEqualTo("+OK");
    }

    @Test
    void aPrimaryWithoutAnAgentStopsAndIsResumedByAnotherAgent() throws IOException {
        AgentHarness.get(harness.agents.get(0).stop());
        harness.expectDone(1, new AgentCommand.ExpireTimer(runId));
        BufferedReader write = send("SET key 1");

        CommandReply probe = harness.expectDone(1, new AgentCommand.ProbeNode(harness.endpoint(0)));
        assertThat(ObservedWrites.fromStats(probe.stats())).get().matches(ObservedWrites::paused);
        assertThat(primary.command("EXISTS", "key")).isEqualTo(0L);

        harness.expectDone(1, new AgentCommand.ResumePrimary(harness.endpoint(0)));
        assertThat(write.readLine()).isEqualTo("+OK");
    }

    @Test
    void aPrimaryThatHasLostItsLeaseDisconnectsWritersAndSubscribers() throws IOException {
        BufferedReader subscriber = send("SUBSCRIBE news");
        harness.expectDone(1, new AgentCommand.ExpireTimer(runId));
        BufferedReader write = send("SET key 1");

        harness.grantingLeases = false;

        assertThat(remaining(write)).noneMatch("+OK"::equals);
        assertThat(remaining(subscriber)).contains("news");
        assertThatThrownBy(() -> group.client(0).command("SET", "key", "1")).hasMessageStartingWith("NOREPLICAS");
    }

    @Test
    void aSlowCommandGetsItsReply() throws IOException {
        awaitStallGuard();

        BufferedReader replies = send("DEBUG SLEEP 2.5\r\nSET key 1");

        assertThat(List.of(replies.readLine(), replies.readLine())).containsOnly("+OK");
        assertThat(primary.command("SET", "key", "2")).isEqualTo("OK");
    }

    /** Renewing the guard takes several round trips, so the slowest command comes at each of them in turn. */
    @Test
    @EnabledIfSystemProperty(
            named = IDLE_MACHINE,
            matches = "true",
            disabledReason = "other tests would stall the agent; set -D" + IDLE_MACHINE + "=true")
    void aSlowCommandOnABusyServerGetsItsReply() throws IOException {
        awaitStallGuard();
        BufferedReader replies = send("PING");

        for (int shorter = 4; shorter < 12; shorter++) {
            for (int i = 0; i <= shorter; i++) {
                String command = "DEBUG SLEEP " + (i < shorter ? 0.04 : 0.65) + "\r\n";
                sockets.getFirst().getOutputStream().write(command.getBytes(StandardCharsets.US_ASCII));
                assertThat(replies.readLine()).as("after %d commands", i).startsWith("+");
                // The next command must arrive while this one runs, or the server would be idle between them.
                LockSupport.parkNanos(Duration.ofMillis(20).toNanos());
            }
        }
        assertThat(replies.readLine()).isEqualTo("+OK");
    }

    @Test
    void aStoppedPrimarySurvivesItsFailoverAndAcknowledgesNothing() throws IOException {
        awaitStallGuard();
        BufferedReader replies = send("DEBUG SLEEP 0.05\r\nSET key 1");
        harness.redis.server(0).sigstop();
        harness.await(0, report -> report.process() == ProcessState.HUNG);

        // The result is unknown until the guard has expired.
        GroupHarness.await(
                () -> harness.execute(0, new AgentCommand.KillNode(runId)).result() == Result.DONE);
        int received = sockets.get(0).getInputStream().available();
        harness.redis.server(0).sigcont();

        assertThat(String.join("", remaining(replies)).length()).isLessThanOrEqualTo(received);
        assertThat(harness.awaitState(0, ReportedNodeState::fenced).runId()).isEqualTo(runId);
    }

    @Test
    void theTimerIsRenewedWhileTheServerAcceptsNoConnection() {
        primary.command("CONFIG", "SET", "maxclients", "1");

        awaitTimer(timer -> timer.millis() >= 720 && timer.isHeldOn(runId) && !timer.expired());

        assertThat(primary.command("SET", "key", "1")).isEqualTo("OK");
    }

    @Test
    void aDeniedCommandLeavesNoTimerAndNoPause() {
        primary.command("ACL", "SETUSER", "default", "-xread");

        awaitTimer(timer -> !timer.isHeldOn(runId));

        assertThat(primary.command("SET", "key", "1")).isEqualTo("OK");
        assertThat(harness.execute(1, new AgentCommand.ExpireTimer(runId)).result())
                .isEqualTo(Result.FAILED);
    }

    private void hold(long epoch) {
        TimerTarget target = new TimerTarget(harness.endpoint(0), runId, 0, 180);
        harness.execute(1, new AgentCommand.HoldTimer(Optional.of(target)), new Guard(1, "s1", epoch, Long.MAX_VALUE));
    }

    private void awaitTimer(Predicate<TimerStatus> wanted) {
        harness.awaitHeartbeat(
                1,
                heartbeat -> heartbeat
                        .condition()
                        .flatMap(NodeCondition::timer)
                        .filter(wanted)
                        .isPresent());
    }

    /** Its two timers are blocked beside the lease timer. {@code CLIENT LIST} would keep the agent from cancelling it. */
    private void awaitStallGuard() {
        GroupHarness.await(() -> ((String) primary.command("INFO", "clients")).contains("blocked_clients:3"));
    }

    /** Sends inline commands on a new connection, after the server has answered its login. */
    private BufferedReader send(String commands) throws IOException {
        Socket socket = new Socket(
                InetAddress.getLoopbackAddress(), harness.redis.server(0).port());
        sockets.add(socket);
        socket.setSoTimeout(15_000);
        BufferedReader replies =
                new BufferedReader(new InputStreamReader(socket.getInputStream(), StandardCharsets.US_ASCII));
        socket.getOutputStream().write(("AUTH " + PASSWORD + "\r\n").getBytes(StandardCharsets.US_ASCII));
        assertThat(replies.readLine()).isEqualTo("+OK");
        socket.getOutputStream().write((commands + "\r\n").getBytes(StandardCharsets.US_ASCII));
        return replies;
    }

    /** Returns the lines that arrive until the server closes the connection. */
    private static List<String> remaining(BufferedReader replies) throws IOException {
        List<String> lines = new ArrayList<>();
        try {
            for (String line = replies.readLine(); line != null; line = replies.readLine()) {
                lines.add(line);
            }
            return lines;
        } catch (SocketException reset) {
            return lines;
        }
    }
}
