package io.slotkeeper.agent.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.AgentOptionsBuilder;
import io.slotkeeper.agent.driver.NodeDriver;
import io.slotkeeper.agent.driver.cluster.ClusterDriver;
import io.slotkeeper.agent.node.ClusterNodesReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.WatchedNode;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class PromotionWarmUpTest {
    /** The warm-up runs up to the takeover, and sends harmless queries in place of the takeover's commands. */
    @Test
    void sendsOnlyPingToTheNode() {
        Vertx vertx = Vertx.vertx();
        RecordingNode node = new RecordingNode();
        AgentOptions options = new AgentOptionsBuilder("a1", RedisAddress.tcp("127.0.0.1", 1)).build();
        // The driver is never started, so it connects to nothing and calls no listener.
        NodeDriver driver = new ClusterDriver(vertx, options, null);
        assertThat(new PromotionWarmUp(vertx, node, driver).run().succeeded()).isTrue();
        assertThat(node.commands).containsExactly("PING");
        vertx.close();
    }

    /** Replies immediately: to INFO replication with its role, and to everything else with OK. */
    private static final class RecordingNode implements WatchedNode {
        final List<String> commands = new ArrayList<>();

        @Override
        public NodeState state() {
            return new NodeState(ProcessState.UP, 0, 0, NodeProblem.NONE, Optional.empty(), ContactLoss.NONE);
        }

        @Override
        public Optional<ClusterNodesReply> clusterNodes() {
            return Optional.empty();
        }

        @Override
        public boolean isViewFresh() {
            return true;
        }

        @Override
        public boolean isValkeyWith(Capability capability) {
            return false;
        }

        @Override
        public Future<Void> refresh() {
            return Future.succeededFuture();
        }

        @Override
        public Future<List<NodeReply>> runAndRefresh(List<RedisRequest> requests) {
            requests.forEach(request -> commands.add(request.toString()));
            return run(requests);
        }

        @Override
        public Future<List<NodeReply>> run(List<RedisRequest> requests) {
            return Future.succeededFuture(requests.stream()
                    .map(request -> request == RedisRequest.INFO_REPLICATION ? "role:master" : "OK")
                    .map(text -> NodeReply.of(RespWriter.bytes(text)))
                    .toList());
        }
    }
}
