package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Option;

/** Base class of commands that start an operation and follow it until it completes. */
abstract class OperationCommand extends ClientCommand {
    /** The refusal for a node whose agent has just started and has not registered it yet. */
    private static final String NOT_REGISTERED = "NODE_NOT_REGISTERED";

    private static final Duration REGISTRATION_TIMEOUT = Duration.ofSeconds(15);
    private static final Duration RETRY_INTERVAL = Duration.ofMillis(300);

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only shows what would be done.")
    boolean dryRun;

    @Option(names = "--detach", fallbackValue = "true", description = "Starts the operation without waiting for it.")
    boolean detach;

    /** Returns the operation's {@code kind} in the REST API. */
    abstract String kind();

    /** Adds the command's own fields to the request. */
    abstract void addFields(Map<String, Object> request);

    /** Returns how much longer than usual the leader may take to plan the operation. */
    Duration planningTime() {
        return Duration.ZERO;
    }

    /** Returns one request per operation that the command starts, in execution order. */
    List<Map<String, Object>> requests() {
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("kind", kind());
        addFields(request);
        return List.of(request);
    }

    @Override
    final void run(CoordinatorClient client, Terminal terminal) {
        // Start all operations before following any, so that they all run even if this command exits.
        List<String> started = new ArrayList<>();
        for (Map<String, Object> request : requests()) {
            if (dryRun) {
                request.put("dryRun", true);
            }
            started.add(output.call(terminal, () -> start(client, Json.write(request))));
            printWarnings(terminal, Json.parse(started.get(started.size() - 1)));
        }
        for (String answer : dryRun ? List.of(OperationView.mergePlans(started)) : started) {
            output.print(terminal, () -> followIfRunning(client, terminal, answer), OperationView::print);
        }
    }

    private String followIfRunning(CoordinatorClient client, Terminal terminal, String answer) {
        boolean skipFollowing = dryRun || detach || OperationView.isNothingToDo(answer);
        return skipFollowing ? answer : new OperationFollower(client, terminal, output).follow(answer);
    }

    private String start(CoordinatorClient client, String request) {
        long deadline = System.nanoTime() + REGISTRATION_TIMEOUT.toNanos();
        while (true) {
            try {
                return post(client, request);
            } catch (ProblemException e) {
                if (!e.code().equals(NOT_REGISTERED) || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                // The agent registers its node on its own, so retry the request.
                LockSupport.parkNanos(RETRY_INTERVAL.toNanos());
            }
        }
    }

    private String post(CoordinatorClient client, String request) {
        try {
            return client.post("/v1/operations", request, ELECTION_ALLOWANCE.plus(planningTime()));
        } catch (ProblemException e) {
            if (!e.code().equals(OperationView.NOTHING_TO_DO)) {
                throw e;
            }
            return nothingToDo(e);
        }
    }

    /**
     * Builds a completed operation from a {@code NOTHING_TO_DO} refusal. The cluster is already in the requested state,
     * which is not a failure.
     */
    private String nothingToDo(ProblemException refusal) {
        Map<String, Object> operation = new LinkedHashMap<>();
        operation.put("kind", kind());
        operation.put("state", "done");
        operation.put("code", refusal.code());
        operation.put("reason", refusal.detail());
        operation.put("moves", List.of());
        return Json.write(operation);
    }
}
