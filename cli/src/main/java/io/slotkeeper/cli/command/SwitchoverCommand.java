package io.slotkeeper.cli.command;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.Terminal;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;

/** {@code slotkeeper switchover}. */
@Command(
        name = "switchover",
        description = "Promotes a replica without losing acknowledged writes. Rolls back on timeout.")
public final class SwitchoverCommand extends PromotionCommand {
    @Parameters(
            arity = "0..1",
            paramLabel = "SHARD",
            description = "Shard ID, such as s1, or group name. Default with --to-zone: all, one after another.")
    String shard;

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
    void run(CoordinatorClient client, Terminal terminal) {
        checkTarget();
        if (toZone != null) {
            ZoneSwitchoverRun switchover = new ZoneSwitchoverRun(this, client, terminal);
            output.run(terminal, shard == null ? switchover::runAll : () -> switchover.runOne(shard));
        } else if (shard != null) {
            promote(client, terminal, shard);
        } else {
            throw new ParameterException(
                    spec.commandLine(),
                    "Missing required parameter: 'SHARD'. Name a shard, or use --to-zone for all shards.");
        }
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
