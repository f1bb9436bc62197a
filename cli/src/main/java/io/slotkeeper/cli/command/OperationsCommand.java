package io.slotkeeper.cli.command;

import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.config.CountConverter;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code slotkeeper operations}. */
@Command(name = "operations", description = "Lists operations, or shows or controls one.")
public final class OperationsCommand extends ClientCommand {
    @Parameters(arity = "0..1", paramLabel = "ID", description = "Operation ID. Default: all operations.")
    Long id;

    @ArgGroup
    Action action;

    /** The mutually exclusive actions on an operation. */
    static final class Action {
        @Option(names = "--pause", fallbackValue = "true", description = "Finishes the open slot batches, then pauses.")
        boolean pause;

        @Option(names = "--resume", fallbackValue = "true", description = "Resumes a paused operation.")
        boolean resume;

        @Option(
                names = "--abort",
                fallbackValue = "true",
                description = "Finishes or rolls back the open slot batches, then aborts.")
        boolean abort;

        @Option(
                names = "--follow",
                fallbackValue = "true",
                description = "Shows progress until the operation ends or pauses.")
        boolean follow;

        @Option(
                names = "--throttle",
                paramLabel = "KEYS",
                converter = CountConverter.Keys.class,
                description = "Sets the maximum keys per second; 0 adapts to the nodes' load.")
        Integer throttle;
    }

    @Override
    void run() {
        require(id != null || action == null, "Missing operation ID. `slotkeeper operations` lists the IDs.");
        if (id == null) {
            show(
                    "/v1/operations",
                    answer -> OperationView.printAll(terminal, answer, StatusView.hasGroups(client.read("/v1/slots"))));
        } else {
            print(this::sendRequest, answer -> OperationView.print(terminal, answer));
        }
    }

    private String sendRequest() {
        String path = "/v1/operations/" + id;
        if (action == null) {
            return client.get(path);
        }
        if (isRequested("--follow", action.follow)) {
            return new OperationFollower(client, terminal, output, OperationFollower.RETRY_TIMEOUT)
                    .follow(client.get(path));
        }
        if (isRequested("--abort", action.abort)) {
            return client.delete(path, ELECTION_ALLOWANCE);
        }
        if (isRequested("--throttle", action.throttle != null)) {
            return client.post(
                    path + "/throttle", Json.object().put("keysPerSecond", action.throttle), ELECTION_ALLOWANCE);
        }
        return client.post(
                path + (isRequested("--pause", action.pause) ? "/pause" : "/resume"), "{}", ELECTION_ALLOWANCE);
    }

    /**
     * Returns whether an action applies. An action on the command line overrides one from the environment, such as a
     * throttle that is meant for {@code move}.
     */
    private boolean isRequested(String flag, boolean set) {
        ParseResult given = spec.commandLine().getParseResult();
        boolean anyGiven = given.matchedOptions().stream().anyMatch(option -> option.group() != null);
        return set && (!anyGiven || given.hasMatchedOption(flag));
    }
}
