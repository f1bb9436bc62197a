package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.commandline.Terminal;
import java.util.Map;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParseResult;

/** {@code slotkeeper operations}. */
@Command(name = "operations", description = "Lists the operations, shows one, or steers one.")
public final class OperationsCommand extends ClientCommand {
    @Parameters(arity = "0..1", paramLabel = "ID", description = "One operation. Without it: all.")
    Long id;

    @ArgGroup
    Action action;

    /** What to do with the operation; at most one of them. */
    static final class Action {
        @Option(names = "--pause", fallbackValue = "true", description = "Finishes open windows and stands still.")
        boolean pause;

        @Option(names = "--resume", fallbackValue = "true", description = "Goes on after a pause.")
        boolean resume;

        @Option(
                names = "--abort",
                fallbackValue = "true",
                description = "Finishes or takes back open windows and ends.")
        boolean abort;

        @Option(
                names = "--follow",
                fallbackValue = "true",
                description = "Shows its progress until it has ended or is paused.")
        boolean follow;

        @Option(
                names = "--throttle",
                paramLabel = "KEYS",
                converter = CountConverter.Keys.class,
                description = "Most keys to move in a second from now on, 0: as many as the nodes have time for.")
        Integer throttle;
    }

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        if (id == null && action != null) {
            throw new ParameterException(spec.commandLine(), "Name the operation, see `slotkeeper operations`.");
        }
        if (id == null) {
            output.print(terminal, () -> client.get("/v1/operations"), OperationView::printAll);
        } else {
            output.print(terminal, () -> answer(client, terminal), OperationView::print);
        }
    }

    private String answer(CoordinatorClient client, Terminal terminal) {
        String path = "/v1/operations/" + id;
        if (action == null) {
            return client.get(path);
        }
        if (isAsked("--follow", action.follow)) {
            return new OperationFollower(client, terminal, output).follow(client.get(path));
        }
        if (isAsked("--abort", action.abort)) {
            return client.delete(path, ANSWER_SLACK);
        }
        if (isAsked("--throttle", action.throttle != null)) {
            return client.post(path + "/throttle", Json.write(Map.of("keysPerSecond", action.throttle)), ANSWER_SLACK);
        }
        return client.post(path + (isAsked("--pause", action.pause) ? "/pause" : "/resume"), "{}", ANSWER_SLACK);
    }

    /** The environment may hold another action, such as a throttle that is meant for moves: one on the command line wins. */
    private boolean isAsked(String flag, boolean set) {
        ParseResult given = spec.commandLine().getParseResult();
        boolean anyGiven = given.matchedOptions().stream().anyMatch(option -> option.group() != null);
        return set && (!anyGiven || given.hasMatchedOption(flag));
    }
}
