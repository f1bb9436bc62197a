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

    private static final Duration REGISTRATION = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(300);

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only shows what would be done.")
    boolean dryRun;

    @Option(
            names = "--detach",
            fallbackValue = "true",
            description = "Starts the operation without waiting for it.")
    boolean detach;

    /** Returns the operation's {@code kind} in the REST API. */
    abstract String kind();

    /** Adds the command's own fields to the request. */
    abstract void complete(Map<String, Object> request);

    /** Returns one request per operation that the command starts, in execution order. */
    List<Map<String, Object>> requests() {
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("kind", kind());
        complete(request);
        return List.of(request);
    }

    @Override
    final void run(CoordinatorClient client, Terminal terminal) {
        // Start all operations before following any, so that they all run even if this command exits.
        List<String> begun = new ArrayList<>();
        for (Map<String, Object> request : requests()) {
            if (dryRun) {
                request.put("dryRun", true);
            }
            begun.add(output.ask(terminal, () -> begin(client, Json.write(request))));
            warn(terminal, Json.parse(begun.get(begun.size() - 1)));
        }
        for (String answer : dryRun ? List.of(OperationView.joined(begun)) : begun) {
            output.print(terminal, () -> ended(client, terminal, answer), OperationView::print);
        }
    }

    private String ended(CoordinatorClient client, Terminal terminal, String answer) {
        boolean over = dryRun || detach || OperationView.isNothingToDo(answer);
        return over ? answer : new OperationFollower(client, terminal, output).follow(answer);
    }

    private String begin(CoordinatorClient client, String request) {
        long deadline = System.nanoTime() + REGISTRATION.toNanos();
        while (true) {
            try {
                return post(client, request);
            } catch (ProblemException e) {
                if (!e.code().equals(NOT_REGISTERED) || System.nanoTime() - deadline > 0) {
                    throw e;
                }
                // The agent registers its node on its own, so retry the request.
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }

    private String post(CoordinatorClient client, String request) {
        try {
            return client.post("/v1/operations", request, ANSWER_SLACK);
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
