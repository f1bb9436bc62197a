package io.slotkeeper.cli.command;

import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.core.operation.MoveSettings;
import java.util.Map;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** Base class of commands that migrate slots. Holds the flags for throttling and for big keys. */
abstract class SlotOperationCommand extends OperationCommand {
    @Option(
            names = "--throttle",
            paramLabel = "KEYS",
            defaultValue = "0",
            converter = CountConverter.Keys.class,
            description = "Maximum keys per second; 0 adapts to the nodes' load. Default: ${DEFAULT-VALUE}.")
    int throttle;

    @Option(
            names = "--full-speed",
            fallbackValue = "true",
            description = "Does not slow down when client latency rises.")
    boolean fullSpeed;

    @Option(
            names = "--big-keys",
            paramLabel = "last|skip|abort",
            defaultValue = "last",
            description = "Migrate slots with big keys last, skip them, or abort. Default: ${DEFAULT-VALUE}.")
    String bigKeys;

    @Option(
            names = "--big-key-bytes",
            paramLabel = "BYTES",
            defaultValue = "16777216",
            converter = CountConverter.Bytes.class,
            description = "Memory usage above which a key is big. Default: ${DEFAULT-VALUE}.")
    int bigKeyBytes;

    /** Adds the command's own fields to the request, apart from those for throttling and big keys. */
    abstract void addSlotFields(Map<String, Object> request);

    @Override
    final void addFields(Map<String, Object> request) {
        if (fullSpeed && throttle > 0) {
            throw new ParameterException(
                    spec.commandLine(), "--full-speed and --throttle cannot be combined. Use only one of them.");
        }
        addSlotFields(request);
        request.put("keysPerSecond", fullSpeed ? MoveSettings.FULL_SPEED : throttle);
        request.put("bigKeys", bigKeys);
        request.put("bigKeyBytes", bigKeyBytes);
    }
}
