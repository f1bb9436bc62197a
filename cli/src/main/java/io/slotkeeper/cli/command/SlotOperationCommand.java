package io.slotkeeper.cli.command;

import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.core.operation.MoveSettings;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** What the commands that move slots have in common: how gently. */
abstract class SlotOperationCommand extends OperationCommand {
    @Option(
            names = "--throttle",
            paramLabel = "KEYS",
            defaultValue = "0",
            converter = CountConverter.Keys.class,
            description =
                    "Most keys to move in a second, 0: as many as the nodes have time for. Default: ${DEFAULT-VALUE}.")
    int throttle;

    @Option(
            names = "--full-speed",
            fallbackValue = "true",
            description = "Does not give way when clients of the nodes have to wait.")
    boolean fullSpeed;

    @Option(
            names = "--big-keys",
            paramLabel = "last|skip|abort",
            defaultValue = "last",
            description = "What to do about slots that hold a big key. Default: ${DEFAULT-VALUE}.")
    String bigKeys;

    @Option(
            names = "--big-key-bytes",
            paramLabel = "BYTES",
            defaultValue = "16777216",
            converter = CountConverter.Bytes.class,
            description = "A key that takes more memory than this is big. Default: ${DEFAULT-VALUE}.")
    int bigKeyBytes;

    /** More fields of the request, besides how gently slots move. */
    abstract void describe(Map<String, Object> request);

    @Override
    final void complete(Map<String, Object> request) {
        if (fullSpeed && throttle > 0) {
            throw new ParameterException(
                    spec.commandLine(), "--full-speed and --throttle exclude each other: give one of them.");
        }
        describe(request);
        request.put("keysPerSecond", fullSpeed ? MoveSettings.FULL_SPEED : throttle);
        request.put("bigKeys", bigKeys);
        request.put("bigKeyBytes", bigKeyBytes);
    }
}
