package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.Secret;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.vertx.core.Context;
import io.vertx.core.Promise;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("quick")
class SideConnectionIT {
    @Test
    void aLoginThatWasRefusedIsTriedAgain() {
        try (AgentHarness harness = new AgentHarness(RedisBinary.find(), 1, options -> options.withPassword("old"));
                RedisProbe probe = new RedisProbe(harness.redis.server(0).address(), Optional.of("old"))) {
            Context context = harness.vertx.getOrCreateContext();
            SideConnection side = new SideConnection(
                    harness.vertx,
                    harness.options(0)
                            .withCredentials(new Credentials(Optional.empty(), Secret.of("new")))
                            .build());
            assertThat(ping(context, side).error()).startsWith("NOAUTH");

            probe.command("ACL", "SETUSER", "default", ">new");

            assertThat(ping(context, side).text()).isEqualTo("PONG");
        }
    }

    private static NodeReply ping(Context context, SideConnection side) {
        Promise<NodeReply> reply = Promise.promise();
        context.runOnContext(now -> side.run(RedisRequest.of("PING")).onComplete(reply));
        return AgentHarness.get(reply.future());
    }
}
