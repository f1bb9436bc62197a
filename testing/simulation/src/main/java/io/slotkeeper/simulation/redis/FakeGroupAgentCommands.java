package io.slotkeeper.simulation.redis;

import static io.slotkeeper.simulation.machine.InvariantViolation.require;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.simulation.machine.InvariantViolation;
import io.slotkeeper.simulation.machine.VirtualTime;

/**
 * Applies agent commands to a simulated server without cluster mode that is responding. A command that only a cluster
 * node could execute is a violation.
 */
public final class FakeGroupAgentCommands {
    private FakeGroupAgentCommands() {}

    public static Result execute(AgentCommand command, FakeNode node, FakeRedisCluster redis, VirtualTime time) {
        return switch (command.type()) {
            case REPLICATE -> replicate((AgentCommand.Replicate) command, node, redis);
            case PROMOTE -> promote((AgentCommand.Promote) command, node, redis);
            case DISCONNECT_CLIENTS -> disconnectClients(node, redis);
            case RETIRE -> retire(node, redis);
            case RELEASE -> release(command, node, redis, time);
            case CONFIGURE,
                    PAUSE_WRITES,
                    RESUME_WRITES,
                    FENCE,
                    UNFENCE,
                    REQUIRE_REPLICAS,
                    ALLOW_SYNC,
                    DECLARE,
                    DISCLOSE,
                    CHECK_USER -> FakeAgentCommands.execute(command, node, redis, time);
            default -> throw new InvariantViolation("a server without cluster mode is sent " + command.type());
        };
    }

    private static Result replicate(AgentCommand.Replicate command, FakeNode node, FakeRedisCluster redis) {
        FakeNode primary = redis.node(command.primary().id());
        require(
                primary.group().equals(node.group()),
                () -> "a node is told to replicate from another group: " + node.group() + " and " + primary.group());
        if (!command.runId().isEmpty() && !command.runId().equals(node.runId)) {
            return Result.FAILED;
        }
        boolean wasPrimary = node.isPrimary();
        redis.standalone().replicaOf(node, primary);
        if (wasPrimary) {
            redis.standalone().disconnectClients(node);
        }
        node.pausedUntilNanos = Long.MIN_VALUE;
        return Result.DONE;
    }

    private static Result promote(AgentCommand.Promote command, FakeNode node, FakeRedisCluster redis) {
        if (node.isPrimary()) {
            // A replica that has restarted is a primary too.
            boolean restarted = redis.nodeState(node).isUnverified() && !node.runId.equals(command.fencedRunId());
            return restarted || !hadReceived(node, command) ? Result.FAILED : Result.DONE;
        }
        redis.replicate();
        if (!FakeAgentCommands.hasReceived(node, command)) {
            return Result.FAILED;
        }
        redis.standalone().promote(node, redis.node(node.primary.orElseThrow()));
        return Result.DONE;
    }

    /** Returns whether a primary had reached the required offset when it was promoted. */
    private static boolean hadReceived(FakeNode node, AgentCommand.Promote command) {
        return command.minOffset() <= 0
                || (node.formerReplicationId.equals(command.expectedData()) && node.formerEnd >= command.minOffset());
    }

    private static Result release(AgentCommand command, FakeNode node, FakeRedisCluster redis, VirtualTime time) {
        node.pausedUntilNanos = Long.MIN_VALUE;

        return FakeAgentCommands.execute(command, node, redis, time);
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
}
