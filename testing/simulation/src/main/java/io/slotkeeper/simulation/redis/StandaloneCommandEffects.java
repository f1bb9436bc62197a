package io.slotkeeper.simulation.redis;

import static io.slotkeeper.simulation.machine.InvariantViolation.require;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.simulation.machine.InvariantViolation;
import io.slotkeeper.simulation.machine.VirtualTime;

/**
 * What the commands of an agent do to a simulated server without cluster mode that is responding. A command that only a cluster
 * node could execute is a violation.
 */
public final class StandaloneCommandEffects {
    private StandaloneCommandEffects() {}

    public static Result apply(AgentCommand command, FakeNode node, FakeRedisCluster redis, VirtualTime time) {
        return switch (command.type()) {
            case REPLICATE -> replicate((AgentCommand.Replicate) command, node, redis);
            case PROMOTE -> promote(node, redis);
            case DISCONNECT_CLIENTS -> disconnectClients(node, redis);
            case RETIRE -> retire(node, redis);
            case CONFIGURE, RELEASE, FENCE, UNFENCE, REQUIRE_REPLICAS, ALLOW_SYNC, DECLARE, DISCLOSE, CHECK_USER ->
                ClusterCommandEffects.apply(command, node, redis, time);
            default -> throw new InvariantViolation("a server without cluster mode is sent " + command.type());
        };
    }

    private static Result replicate(AgentCommand.Replicate command, FakeNode node, FakeRedisCluster redis) {
        FakeNode primary = redis.node(command.primary().id());
        require(
                primary.group().equals(node.group()),
                () -> "a node is told to replicate from another group: " + node.group() + " and " + primary.group());

        boolean wasPrimary = node.isPrimary();
        redis.standalone().replicaOf(node, primary);
        if (wasPrimary) {
            redis.standalone().disconnectClients(node);
        }

        return Result.DONE;
    }

    private static Result disconnectClients(FakeNode node, FakeRedisCluster redis) {
        if (node.isPrimary()) {
            return Result.FAILED;
        }
        redis.standalone().disconnectClients(node);
        return Result.DONE;
    }

    /** Turns a removed node into an empty, fenced primary. A primary keeps its keys. */
    private static Result retire(FakeNode node, FakeRedisCluster redis) {
        if (node.isPrimary() && node.keys > 0) {
            return Result.FAILED;
        }
        node.fenced = true;
        redis.standalone().replicaOfNoOne(node);
        node.load(DataFile.NOTHING);
        return Result.DONE;
    }

    private static Result promote(FakeNode node, FakeRedisCluster redis) {
        if (!node.isPrimary()) {
            redis.standalone().promote(node, redis.node(node.primary.orElseThrow()));
        }
        return Result.DONE;
    }
}
