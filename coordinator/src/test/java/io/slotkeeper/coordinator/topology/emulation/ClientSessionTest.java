package io.slotkeeper.coordinator.topology.emulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.bus.access.Grant;
import io.slotkeeper.coordinator.api.Caller;
import io.slotkeeper.core.map.ShardState;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.resp.Reply;
import io.slotkeeper.resp.ReplyEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expected replies are written in RESP2, with {@code |} for each CRLF. */
class ClientSessionTest {
    private static final CommandTable COMMANDS = CommandTable.parse("""
            # a few
            get 2 readonly,fast 1 1 1
            mset -3 write,denyoom 1 -1 2
            bitop -4 write,denyoom 2 -1 1
            eval -3 noscript,movablekeys 0 0 0 count:2
            xread -4 readonly,movablekeys 0 0 0 after:streams
            flushall -1 write 0 0 0
            """);

    private static final String ID1 = Samples.id(1).hex();

    private final FakeBackend backend = new FakeBackend();
    private ClientSession session = new ClientSession(9, "192.0.2.1", COMMANDS, backend, backend);
    private TopologyView topology = Clusters.standard();

    private static ClientSession.Authenticator authenticator(Optional<String> password) {
        return new ClientSession.Authenticator() {
            @Override
            public boolean isPasswordRequired() {
                return password.isPresent();
            }

            @Override
            public boolean accepts(String given) {
                return password.filter(given::equals).isPresent();
            }

            @Override
            public Caller caller(Optional<String> given) {
                return new Caller(false ? Grant.ALL : Grant.ANONYMOUS, "a test");
            }
        };
    }

    private String execute(String words) {
        return lines(session.answer(TopologyCommand.of(Arrays.asList(words.split(" ", -1))), topology)
                .result());
    }

    private String lines(List<Reply> replies) {
        return replies.stream()
                .map(reply -> ReplyEncoder.encode(reply, session.protocol()))
                .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1).replace("\r\n", "|"))
                .collect(Collectors.joining());
    }

    // --- Keys ----------------------------------------------------------------------------------------------------

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                // foo is in slot 12182, bar in 5061: CRC16 by the Redis Cluster specification
                "GET foo; -MOVED 12182 10.0.0.4:6379|",
                "get {foo}x; -MOVED 12182 10.0.0.4:6379|",
                "MSET bar 1 foo 2; -MOVED 5061 10.0.0.1:6379|",
                "BITOP AND bar foo; -MOVED 5061 10.0.0.1:6379|",
                "EVAL return 1 foo x; -MOVED 12182 10.0.0.4:6379|",
                "XREAD COUNT 1 STREAMS foo bar 0 0; -MOVED 12182 10.0.0.4:6379|",
                "JSON.SET foo . 1; -MOVED 12182 10.0.0.4:6379|",
                "CLUSTER KEYSLOT foo; :12182|",
                "COMMAND GETKEYS XREAD STREAMS foo bar 0 0; *2|$3|foo|$3|bar|",
                "SELECT 0; +OK|",
                "READONLY; +OK|",
                "PING; +PONG|",
                "PING hey; $3|hey|",
                "ECHO hey; $3|hey|",
                "COMMAND COUNT; :6|",
                "COMMAND INFO get none; *2|*6|$3|get|:2|*2|+readonly|+fast|:1|:1|:1|$-1|",
                "CLIENT ID; :9|",
                "CLIENT TRACKING ON OPTIN; +OK|",
                "CLIENT TRACKING off; +OK|",
                "CLIENT TRACKING maybe; -ERR syntax error|",
                "CLIENT CACHING YES; +OK|",
                "CLIENT NO-EVICT ON; +OK|",
                "CLIENT NO-TOUCH ON; +OK|",
                "CLIENT CAPA redirect; +OK|",
                "CLIENT GETNAME; $-1|",
                "CLIENT SETNAME me; +OK|",
                "CLIENT SETINFO LIB-NAME x; +OK|",
                "TIME; *2|$10|1790000000|$6|555219|",
                "ACL WHOAMI; $7|default|",
                "MODULE LIST; *0|",
                "CLUSTER LINKS; *0|",
                "SENTINEL RESET s*; :2|",
                "SENTINEL RESET x; :0|",
                "SENTINEL FAILOVER s1; +OK|",
                "SENTINEL FAILOVER x; -ERR No such master with that name|",
                "SENTINEL PENDING-SCRIPTS; *0|",
                "SENTINEL CONFIG GET resolve-*; *2|$17|resolve-hostnames|$2|no|",
                "SENTINEL IS-MASTER-DOWN-BY-ADDR 10.0.0.1 6379 0 *; *3|:0|$1|*|:0|",
                "SENTINEL CKQUORUM s1; +OK 2 usable Sentinels. Quorum and failover authorization can be reached|",
                "CONFIG GET save; *0|"
            })
    void answers(String command, String answer) {
        assertThat(execute(command)).isEqualTo(answer);
    }

    @ParameterizedTest
    @CsvSource({
        "EVAL x 0",
        "FLUSHALL",
        "CONFIG SET save x",
        "PUBLISH",
        "SELECT 1",
        "CLUSTER FAILOVER",
        "SENTINEL REMOVE s1"
    })
    void rejectsCommandsThatTheSlotMapCannotAnswer(String command) {
        assertThat(execute(command)).startsWith("-ERR ").endsWith("|");
    }

    @Test
    void whileNoShardHasTheSlotTheClusterIsDown() {
        topology = Clusters.of(List.of(Clusters.s1()));
        assertThat(execute("GET foo")).isEqualTo("-CLUSTERDOWN Hash slot not served|");
        assertThat(execute("CLUSTER INFO")).contains("|cluster_state:fail|cluster_slots_assigned:8192|");
    }

    // --- Redis Cluster -------------------------------------------------------------------------------------------

    @Test
    void clusterSlotsOmitsReplicasThatAreDown() {
        assertThat(execute("CLUSTER SLOTS"))
                .startsWith("*2|*4|:0|:8191|*4|$8|10.0.0.1|:6379|$40|" + ID1 + "|*0|*4|$8|10.0.0.2|")
                .doesNotContain("10.0.0.3")
                .contains("*4|:8192|:16383|*4|$8|10.0.0.4|");
    }

    @Test
    void clusterNodesRepliesAsOneOfTheNodes() {
        assertThat(execute("CLUSTER NODES").replace("\n", "|"))
                .contains(ID1 + " 10.0.0.1:6379@16379 myself,master - 0 0 1 connected 0-8191|")
                .contains(Samples.id(2) + " 10.0.0.2:6379@16379 slave " + ID1 + " 0 0 1 connected|")
                .contains(Samples.id(3) + " 10.0.0.3:6379@16379 slave,fail " + ID1 + " 0 0 1 disconnected|");
        assertThat(execute("CLUSTER MYID")).isEqualTo("$40|" + ID1 + "|");
        assertThat(execute("CLUSTER INFO")).contains("cluster_state:ok|").contains("cluster_known_nodes:5|");
        assertThat(execute("CLUSTER REPLICAS " + ID1)).startsWith("*2|").contains("10.0.0.2:6379");
    }

    /**
     * Clients treat the {@code myself} entry as the node that they contacted and send commands to it, so that node must
     * be up.
     */
    @Test
    void myselfIsARunningPrimary() {
        topology = Clusters.of(List.of(Clusters.s1(), Clusters.s2()), 1);
        assertThat(execute("CLUSTER NODES")).contains("10.0.0.4:6379@16379 myself,master");
    }

    @Test
    void anUnformedClusterHasNoSlots() {
        topology = Clusters.of(List.of());
        assertThat(execute("CLUSTER SLOTS")).isEqualTo("*0|");
        assertThat(execute("CLUSTER NODES")).contains("10.0.1.1:26379@0 myself,master - 0 0 0 connected\n");
    }

    @Test
    void clusterShardsSupportsResp2AndResp3() {
        assertThat(execute("CLUSTER SHARDS"))
                .startsWith("*2|*4|$5|slots|*2|:0|:8191|$5|nodes|*3|*14|$2|id|$40|" + ID1 + "|$4|port|:6379|");
        assertThat(execute("HELLO 3")).startsWith("%7|$6|server|$5|redis|$7|version|$6|7.0.15|$5|proto|:3|");
        assertThat(execute("CLUSTER SHARDS")).startsWith("*2|%2|$5|slots|").contains("|$6|health|$4|fail|");
        assertThat(execute("CLIENT GETNAME")).isEqualTo("_|");
    }

    @Test
    void aLostShardIsReportedAsFailed() {
        topology = Clusters.of(List.of(Clusters.s1().withState(ShardState.LOST), Clusters.s2()));
        assertThat(execute("CLUSTER INFO")).contains("cluster_state:fail|").contains("cluster_slots_fail:8192|");
        assertThat(execute("SENTINEL MASTER s1")).contains("master,s_down,o_down");
    }

    // --- Sentinel ------------------------------------------------------------------------------------------------

    @Test
    void eachShardIsASentinelMaster() {
        assertThat(execute("SENTINEL GET-MASTER-ADDR-BY-NAME s2")).isEqualTo("*2|$8|10.0.0.4|$4|6379|");
        assertThat(execute("SENTINEL get-master-addr-by-name mymaster")).isEqualTo("*-1|");
        assertThat(execute("SENTINEL MASTERS"))
                .startsWith("*2|*")
                .contains("|$4|name|$2|s1|")
                .contains("|$4|name|$2|s2|");
        assertThat(execute("SENTINEL SLAVES s1")).startsWith("*2|").contains("slave,s_down,disconnected");
        assertThat(execute("SENTINEL SENTINELS s1")).startsWith("*1|").contains("10.0.1.2");
        assertThat(execute("SENTINEL REPLICAS mymaster")).isEqualTo("-ERR No such master with that name|");
    }

    @Test
    void onlyRepliesThatNameAPrimaryCountAsLookups() {
        List.of("SENTINEL REPLICAS s1", "SENTINEL MASTER x", "INFO", "CLUSTER SLOTS")
                .forEach(this::execute);
        assertThat(backend.lookups).isEmpty();

        List.of("SENTINEL GET-MASTER-ADDR-BY-NAME s2", "SENTINEL MASTER s1", "SENTINEL MASTERS")
                .forEach(this::execute);
        assertThat(backend.lookups).containsExactly("a4", "a1", "a1", "a4");
    }

    @Test
    void theModeFollowsTheClientsCommands() {
        assertThat(execute("INFO")).contains("redis_mode:cluster|");
        assertThat(execute("ROLE")).isEqualTo("*2|$8|sentinel|*2|$2|s1|$2|s2|");

        assertThat(execute("SENTINEL MYID")).matches("\\$40\\|[0-9a-f]{40}\\|");
        assertThat(execute("INFO"))
                .contains(
                        "redis_mode:sentinel|",
                        "master0:name=s1,status=ok,address=10.0.0.1:6379,slaves=2,sentinels=2|");
        assertThat(execute("HELLO")).contains("|mode|$8|sentinel|");

        execute("CLUSTER NODES");
        assertThat(execute("HELLO")).contains("|mode|$7|cluster|");
        assertThat(execute("ROLE")).startsWith("*3|$6|master|");
    }

    @ParameterizedTest
    @CsvSource({"OPERATION_IN_PROGRESS,-INPROG", "NO_ELIGIBLE_REPLICA,-NOGOODSLAVE", "TIMED_OUT,-ERR TIMED_OUT: why"})
    void aRefusedSwitchoverHasTheErrorOfASentinel(RefusalCode code, String error) {
        backend.switchover = new Result.Refused(code, "why");
        assertThat(execute("SENTINEL FAILOVER s1")).startsWith(error);
    }

    @Test
    void anHttpRequestEndsTheSession() {
        assertThat(execute("POST / HTTP/1.1")).isEmpty();
        assertThat(session.isEnded()).isTrue();
    }

    @Test
    void subscribersReceiveMatchingEvents() {
        SentinelEvents.Published event = new SentinelEvents.Published("+switch-master", "s1 a 1 b 2");
        assertThat(execute("SUBSCRIBE +switch-master x"))
                .isEqualTo("*3|$9|subscribe|$14|+switch-master|:1|*3|$9|subscribe|$1|x|:2|");
        assertThat(lines(session.messagesFor(event))).isEqualTo("*3|$7|message|$14|+switch-master|$10|s1 a 1 b 2|");
        assertThat(execute("PING")).isEqualTo("*2|$4|pong|$0||");
        assertThat(execute("PSUBSCRIBE +sw*")).isEqualTo("*3|$10|psubscribe|$4|+sw*|:3|");
        assertThat(session.messagesFor(event)).hasSize(2);
        assertThat(session.messagesFor(new SentinelEvents.Published("+slave", "")))
                .isEmpty();
        assertThat(execute("UNSUBSCRIBE")).endsWith("|:1|");
        assertThat(execute("PUNSUBSCRIBE +sw*")).endsWith("|:0|");
        assertThat(session.isSubscribed()).isFalse();
        assertThat(execute("UNSUBSCRIBE")).isEqualTo("*3|$11|unsubscribe|$-1|:0|");
    }

    @Test
    void subscriptionsAreLimited() {
        assertThat(execute("SUBSCRIBE" + " x".repeat(300))).startsWith("-ERR more than 256");
    }

    // --- Passwords -----------------------------------------------------------------------------------------------

    @Test
    void commandsRequireAuthentication() {
        session = new ClientSession(9, "192.0.2.1", COMMANDS, authenticator(Optional.of("secret")), backend);
        for (String command : List.of("PING", "CLUSTER SLOTS", "GET foo", "SUBSCRIBE x", "INFO", "HELLO 3")) {
            assertThat(execute(command)).as(command).startsWith("-NOAUTH ");
        }
        assertThat(execute("AUTH wrong")).startsWith("-WRONGPASS ");
        assertThat(execute("HELLO 3 AUTH default wrong")).startsWith("-WRONGPASS ");
        assertThat(execute("PING")).startsWith("-NOAUTH ");
        assertThat(execute("AUTH app secret")).isEqualTo("+OK|");
        assertThat(execute("PING")).isEqualTo("+PONG|");
        assertThat(execute("RESET")).isEqualTo("+RESET|");
        assertThat(execute("PING")).startsWith("-NOAUTH ");
        assertThat(execute("HELLO 2 AUTH default secret SETNAME me")).startsWith("*14|");
        assertThat(execute("CLIENT GETNAME")).isEqualTo("$2|me|");
    }

    @ParameterizedTest
    @CsvSource({"HELLO 4,-NOPROTO", "HELLO x,-NOPROTO", "HELLO 3 AUTH x,-ERR", "HELLO 3 WHAT,-ERR", "AUTH,-ERR"})
    void rejectsInvalidHelloAndAuthCommands(String command, String code) {
        assertThat(execute(command)).startsWith(code);
        assertThat(session.protocol()).isEqualTo(2);
    }

    @Test
    void quits() {
        assertThat(execute("QUIT")).isEqualTo("+OK|");
        assertThat(session.isEnded()).isTrue();
    }
}
