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

/** What the commands that begin an operation have in common: they follow it to its end. */
abstract class OperationCommand extends ClientCommand {
    /** An agent that was just started has yet to make its node known. */
    private static final String NOT_REGISTERED = "NODE_NOT_REGISTERED";

    private static final Duration REGISTRATION = Duration.ofSeconds(15);
    private static final Duration PAUSE = Duration.ofMillis(300);

    @Option(names = "--dry-run", fallbackValue = "true", description = "Only shows what would be done.")
    boolean dryRun;

    @Option(
            names = "--detach",
            fallbackValue = "true",
            description = "Begins and returns at once, without waiting for the end.")
    boolean detach;

    /** The name of the kind of operation in the interface. */
    abstract String kind();

    /** More fields of the request. */
    abstract void complete(Map<String, Object> request);

    /** The requests, when the command begins several operations; they are carried out in this order. */
    List<Map<String, Object>> requests() {
        Map<String, Object> request = new LinkedHashMap<>();
        request.put("kind", kind());
        complete(request);
        return List.of(request);
    }

    @Override
    final void run(CoordinatorClient client, Terminal terminal) {
        // All are begun before one is watched: they go on without this command.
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
                // Its agent registers by itself; the coordinator has to be asked again.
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

    /** All is as it was asked for, which is no failure: an operation that has ended before it began. */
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
