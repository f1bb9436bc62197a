package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that start an operation and follow it until it completes. Those that migrate slots are in {@link SlotOperationCommand}. */
public abstract class OperationCommand extends ClientCommand {
    /** The refusal for a node whose agent has just started and has not registered it yet. */
    private static final String NOT_REGISTERED = "NODE_NOT_REGISTERED";

    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(15);

    private static final Duration RETRY_INTERVAL = Duration.ofMillis(300);

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only shows what would be done.")
    boolean dryRun;

    @Option(names = "--detach", fallbackValue = "true", description = "Starts the operation without waiting for it.")
    boolean detach;

    /** Returns a request for an operation of this {@code kind} in the REST API. */
    static ObjectNode request(String kind) {
        return Json.object().put("kind", kind);
    }

    static ObjectNode withNodes(ObjectNode request, List<String> nodes) {
        return nodes.isEmpty() ? request : request.putPOJO("nodes", nodes);
    }

    /** Returns how much longer than usual the leader may take to plan the operation. */
    Duration planningTime() {
        return Duration.ZERO;
    }

    /** Starts all operations before following any, so that they all run even if this command exits. */
    final void execute(ObjectNode... requests) {
        List<String> started = new ArrayList<>();
        for (ObjectNode request : requests) {
            started.add(send(() -> start(dryRun ? request.put("dryRun", true) : request)));
            printWarnings(Json.parse(started.getLast()));
        }
        OperationFollower follower = new OperationFollower(client, terminal, output, OperationFollower.RETRY_TIMEOUT);
        for (String answer : dryRun ? List.of(OperationView.mergePlans(started)) : started) {
            print(
                    () -> dryRun || detach || OperationView.isNothingToDo(answer) ? answer : follower.follow(answer),
                    operation -> OperationView.print(terminal, operation));
        }
    }

    private String start(ObjectNode request) {
        long deadline = System.nanoTime() + REGISTRATION_TIMEOUT.toNanos();
        while (true) {
            try {
                return client.post("/v1/operations", request, ELECTION_ALLOWANCE.plus(planningTime()));
            } catch (ProblemException e) {
                if (e.code().equals(OperationView.NOTHING_TO_DO)) {
                    // The cluster is already in the requested state, which counts as a completed operation.
                    return Json.write(request(request.path("kind").asText())
                            .put("state", "done")
                            .put("code", e.code())
                            .put("reason", e.detail())
                            .putPOJO("moves", List.of()));
                }
                if (!e.code().equals(NOT_REGISTERED) || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                // The agent registers its node on its own, so retry the request.
                LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
            }
        }
    }

    @Command(
            name = "add-replica",
            description = "Adds spare nodes to a shard as replicas, and waits for their full sync.")
    public static final class AddReplicaCommand extends OperationCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "SHARD",
                description = "Shard to add the replicas to. Default: the shard with the fewest replicas.")
        String shard;

        @Option(
                names = "--nodes",
                paramLabel = "AGENT",
                split = ",",
                description = "Comma-separated agent names or node IDs. Default: the best-placed spare node.")
        List<String> nodes = List.of();

        @Override
        void run() {
            execute(withNodes(request("add-replica").put("shard", shard), nodes));
        }
    }

    @Command(
            name = "remove-replica",
            description = "Removes replicas from their shards and flushes their data. The nodes are reused only"
                    + " when named explicitly.")
    public static final class RemoveReplicaCommand extends OperationCommand {
        @Parameters(arity = "1..*", paramLabel = "NODE", description = "Agent names or node IDs of the replicas.")
        List<String> nodes;

        @Override
        void run() {
            execute(withNodes(request("remove-replica"), nodes));
        }
    }

    @Command(
            name = "forget",
            description =
                    "Removes permanently lost nodes from the cluster and its node list. Their agents must be stopped.")
    public static final class ForgetCommand extends OperationCommand {
        @Parameters(
                arity = "1..*",
                paramLabel = "NODE",
                description = "Agent names or node IDs of replicas or spare nodes.")
        List<String> nodes;

        @Override
        void run() {
            execute(withNodes(request("forget-node"), nodes));
        }
    }
}
