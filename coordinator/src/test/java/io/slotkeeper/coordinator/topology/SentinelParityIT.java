package io.slotkeeper.coordinator.topology;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.coordinator.api.FakeServers.Condition;
import io.slotkeeper.coordinator.topology.RawClient.Value;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.local.RedisBinary;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Compares the topology port with a real Sentinel, for a group at the same addresses: the replies in RESP2 and RESP3,
 * with their types and order, and the events while a replica and then the primary crash.
 */
class SentinelParityIT {
    private static final String NAME = "Jobs.eu-1";

    private static final List<String> COMMANDS = List.of(
            "SENTINEL MASTERS",
            "SENTINEL MASTER " + NAME,
            "SENTINEL REPLICAS " + NAME,
            "SENTINEL SLAVES " + NAME,
            "SENTINEL SENTINELS " + NAME,
            "SENTINEL GET-MASTER-ADDR-BY-NAME " + NAME,
            "SENTINEL CKQUORUM " + NAME,
            "SENTINEL MYID",
            "SENTINEL PENDING-SCRIPTS",
            "SENTINEL CONFIG GET announce-ip",
            "SENTINEL RESET other*",
            "SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 1 0 *",
            "SENTINEL IS-MASTER-DOWN-BY-ADDR 127.0.0.1 x 0 *",
            "SENTINEL GET-MASTER-ADDR-BY-NAME jobs.eu-1",
            "SENTINEL MASTER unknown",
            "SENTINEL REPLICAS unknown",
            "SENTINEL SENTINELS unknown",
            "SENTINEL CKQUORUM unknown",
            "SENTINEL FAILOVER unknown",
            "SENTINEL MASTER",
            "SENTINEL MYID x",
            "SENTINEL NOTHING",
            "SENTINEL",
            "ROLE",
            "ROLE x",
            "HELLO",
            "HELLO 4",
            "AUTH default anything",
            "ACL WHOAMI",
            "CLIENT GETNAME",
            "CLIENT SETNAME app",
            "CLIENT GETNAME",
            "COMMAND COUNT",
            "COMMAND INFO get",
            "INFO replication",
            "INFO cluster",
            "PING",
            "PING text",
            "PING a b",
            "GET key",
            "SELECT 1",
            "CONFIG GET save",
            "CLUSTER SLOTS",
            "SUBSCRIBE +switch-master",
            "PSUBSCRIBE *",
            "ROLE",
            "PING",
            "UNSUBSCRIBE",
            "PUNSUBSCRIBE");

    /** The fields whose values depend on the moment, the process or Sentinel's timers. Only the type is compared. */
    private static final String VARYING = "(runid|id|version|config-epoch|info-refresh|link-pending-commands"
            + "|slave-repl-offset|down-after-milliseconds|failover-timeout|last-[a-z-]+|[a-z-]+-time)";

    /** The events of a failover that describe Sentinel's internal steps. No client library reads them. */
    private static final Set<String> INTERNAL = Set.of("+vote-for-leader", "-role-change", "+role-change");

    /** Redis 6 has other error messages, and Valkey uses other words for the same things. */
    static Stream<RedisBinary> binaries() {
        return RedisBinary.all().filter(binary -> binary.major() >= 7 && !binary.isValkey());
    }

    @ParameterizedTest(allowZeroInvocations = true)
    @MethodSource("binaries")
    void repliesAndEventsEqualThoseOfASentinel(RedisBinary binary, @TempDir Path directory) throws IOException {
        try (RealSentinel real = new RealSentinel(binary, directory);
                GroupPort ours = new GroupPort()) {
            real.start(NAME);
            ours.servers.publish(NAME, ShardState.ACTIVE, real.primary, real.replica, real.otherReplica);
            try (RawClient realEvents = new RawClient(real.port);
                    RawClient ourEvents = ours.connect()) {
                assertThat(ourEvents.call("PSUBSCRIBE *")).isEqualTo(realEvents.call("PSUBSCRIBE *"));
                compare(real, ours, COMMANDS);
                compareInfo(real, ours);

                real.kill(real.otherReplica);
                ours.markDown(NAME, real.otherReplica);
                assertThat(ourEvents.eventsUntil("+sdown")).isEqualTo(realEvents.eventsUntil("+sdown"));
                compareDownReplica(real, ours);

                real.kill(real.primary);
                ours.servers.set(real.otherReplica, Condition.CRASHED);
                ours.failOver(NAME, real.replica);
                assertThat(failover(ourEvents)).isEqualTo(failover(realEvents));
                compare(real, ours, List.of("SENTINEL GET-MASTER-ADDR-BY-NAME " + NAME));
            }
        }
    }

    private static void compare(RealSentinel real, GroupPort ours, List<String> commands) throws IOException {
        SoftAssertions softly = new SoftAssertions();
        for (String hello : List.of("HELLO 2", "HELLO 3")) {
            try (RawClient expected = new RawClient(real.port);
                    RawClient actual = ours.connect()) {
                Stream.concat(Stream.of(hello), commands.stream())
                        .forEach(command -> softly.assertThat(normalized(actual.call(command)))
                                .as("%s after %s", command, hello)
                                .isEqualTo(normalized(expected.call(command))));
            }
        }
        softly.assertAll();
    }

    /** A Sentinel keeps the last link status of a replica that is down, whereas a coordinator reports an error. */
    private static void compareDownReplica(RealSentinel real, GroupPort ours) throws IOException {
        try (RawClient expected = new RawClient(real.port);
                RawClient actual = ours.connect()) {
            assertThat(normalized(actual.call("SENTINEL REPLICAS " + NAME)).replace("($err)", "($ok)"))
                    .contains("s_down,slave,disconnected")
                    .isEqualTo(normalized(expected.call("SENTINEL REPLICAS " + NAME)));
        }
    }

    /** Later releases of Sentinel have more lines. */
    private static void compareInfo(RealSentinel real, GroupPort ours) throws IOException {
        try (RawClient expected = new RawClient(real.port);
                RawClient actual = ours.connect()) {
            assertThat(expected.call("INFO sentinel").text().lines())
                    .containsSubsequence(
                            actual.call("INFO sentinel").text().lines().toList());
            assertThat(names(expected.call("INFO"))).containsSubsequence(names(actual.call("INFO")));
            assertThat(actual.call("INFO server").text()).contains("redis_mode:sentinel");
        }
    }

    private static List<String> names(Value info) {
        return info.text().lines().map(line -> line.split(":", -1)[0]).toList();
    }

    /** A Sentinel lists the replicas in no particular order. */
    private static String normalized(Value reply) {
        boolean listsServers =
                reply.items().stream().allMatch(item -> item.toString().contains("($flags)"));
        List<Value> items = listsServers
                ? reply.items().stream()
                        .sorted(Comparator.comparing(item -> item.fields().get("name")))
                        .toList()
                : reply.items();
        return new Value(reply.type(), reply.text(), items)
                .toString()
                .replaceAll("(\\([$]" + VARYING + "\\) \\(.)[^)]*", "$1")
                .replaceAll("[0-9a-f]{40}", "ID");
    }

    private static List<String> failover(RawClient subscriber) throws IOException {
        return subscriber.eventsUntil("+switch-master").stream()
                .filter(event -> !INTERNAL.contains(event.split(" ", -1)[0]))
                .map(event -> event.replaceFirst("^[+]new-epoch \\d+$", "+new-epoch"))
                .toList();
    }
}
