package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.DurationConverter;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code slotkeeper switchover}. */
@Command(
        name = "switchover",
        description = "Promotes a replica without losing acknowledged writes. Rolls back on timeout.")
public final class SwitchoverCommand extends PromotionCommand {
    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "2s",
            converter = DurationConverter.class,
            description = "Longest write pause before the switchover is rolled back, 100ms to 60s."
                    + " Default: ${DEFAULT-VALUE}.")
    Duration timeout;

    /** For picocli. */
    public SwitchoverCommand() {
        super("switchover");
    }

    @Override
    Duration executionTimeout() {
        return timeout;
    }

    @Override
    void addFields(Map<String, Object> request) {
        request.put("timeoutMillis", checkedMillis("--timeout", timeout));
    }
}
