package io.slotkeeper.agent;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.LeaseTiming;
import io.slotkeeper.core.protocol.NodeConfig;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisServerOptions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import redis.clients.jedis.exceptions.JedisException;

/** An {@link AgentHarness} with servers without cluster mode, and the steps that a leader takes for a group. */
final class GroupHarness implements AutoCloseable {
    final AgentHarness harness;
    private final List<RedisProbe> probes = new ArrayList<>();

    /** Starts the servers, with the boot guard unless {@code change} removes it, but no agent. */
    GroupHarness(RedisBinary binary, int nodes, UnaryOperator<RedisServerOptions> change) {
        harness = new AgentHarness(
                binary,
                nodes,
                options -> change.apply(options.withoutClusterMode().withBootGuard(true)));
    }

    /** Returns the active group {@code jobs}, with node 0 as its primary. */
    static GroupHarness formed(RedisBinary binary, int nodes, UnaryOperator<RedisServerOptions> change) {
        GroupHarness group = new GroupHarness(binary, nodes, change);
        try {
            for (int i = 0; i < nodes; i++) {
                group.harness.startAgent(group.harness.options(i).withGroup("jobs"));
            }
            group.form();
            return group;
        } catch (RuntimeException | AssertionError e) {
            group.close();
            throw e;
        }
    }

    void form() {
        for (int i = 0; i < harness.agents.size(); i++) {
            harness.awaitState(i, state -> true);
            configure(i);
        }
        harness.expectDone(0, new AgentCommand.AllowSync());
        for (int i = 1; i < harness.agents.size(); i++) {
            replicate(i, 0);
            unfence(i);
        }
        unfence(0);
    }

    void configure(int index) {
        Map<String, String> settings = new TreeMap<>(NodeConfig.REQUIRED);
        settings.putAll(NodeConfig.REQUIRED_IF_STANDALONE);
        harness.expectDone(index, new AgentCommand.Configure(settings));
    }

    /** Attaches a node, and waits until its link is up. */
    void replicate(int index, int primary) {
        harness.expectDone(index, new AgentCommand.Replicate(harness.endpoint(primary), ""));
        harness.awaitState(index, ReportedNodeState::linkUp);
    }

    /** Repeats the command until the node has the lease that it needs. */
    void unfence(int index) {
        await(() -> harness.execute(index, new AgentCommand.Unfence()).result() == CommandReply.Result.DONE);
    }

    /** Pauses the primary, and returns the command that promotes a replica which has all its writes. */
    AgentCommand.Promote pause(int primary) {
        long offset = harness.expectDone(primary, new AgentCommand.PauseWrites(10_000))
                .offset();
        ReportedNodeState paused = harness.state(primary);
        return new AgentCommand.Promote(
                SlotSet.all(),
                SlotSet.empty(),
                offset,
                offset > 0 ? paused.replicationId() : "",
                paused.runId(),
                LeaseTiming.defaults(),
                List.of(),
                List.of(),
                Optional.empty());
    }

    /** Returns a new client of the node, which is closed with the harness. */
    RedisProbe client(int index) {
        probes.add(new RedisProbe(
                harness.redis.server(index).address(),
                harness.redis.server(index).options().password()));
        return probes.get(probes.size() - 1);
    }

    static void await(Callable<Boolean> condition) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(15))
                .pollInterval(Duration.ofMillis(10))
                .ignoreExceptionsInstanceOf(JedisException.class)
                .until(condition);
    }

    @Override
    public void close() {
        probes.forEach(RedisProbe::close);
        harness.close();
    }
}
