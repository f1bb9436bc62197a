package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Endpoint;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.local.RedisBinary;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class PrimaryNameIT {
    @Test
    void aReplicaThatFollowsANameAsksForTheAddressAndStillReportsTheName() {
        try (GroupHarness group = GroupHarness.formed(RedisBinary.find(), 2, UnaryOperator.identity())) {
            AgentHarness harness = group.harness;
            Endpoint numeric = harness.endpoint(0);
            Optional<NodeId> name = Optional.of(NodeId.ofAddress("localhost", numeric.port()));
            group.client(1).command("REPLICAOF", "localhost", Integer.toString(numeric.port()));
            harness.awaitHeartbeat(
                    1,
                    beat -> beat.condition()
                            .filter(NodeCondition::needsPrimaryAddress)
                            .isPresent());

            harness.expectDone(
                    1, new AgentCommand.Replicate(new Endpoint(numeric.id(), "localhost", numeric.port(), 0), ""));

            harness.awaitState(1, state -> state.linkUp() && state.primary().equals(name));
            assertThat(group.client(1).config("replicaof")).isEqualTo("127.0.0.1 " + numeric.port());
        }
    }
}
