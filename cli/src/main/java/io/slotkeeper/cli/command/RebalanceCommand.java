package io.slotkeeper.cli.command;

import io.slotkeeper.cli.config.EnumConverter;
import io.slotkeeper.core.migrate.PlanEstimator;
import io.slotkeeper.core.migrate.ShardMeasurement;
import java.time.Duration;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** {@code slotkeeper rebalance}. */
@Command(
        name = "rebalance",
        description = "Rebalances the slots across all shards by weight, online and with the fewest migrations.")
public final class RebalanceCommand extends SlotOperationCommand {
    /** What the shards get equal shares of. */
    enum Measure {
        SLOTS,
        MEMORY
    }

    @Option(
            names = "--by",
            paramLabel = "slots|memory",
            defaultValue = "slots",
            converter = MeasureConverter.class,
            description = "slots: evens out the slot counts; memory: measures the keys, for up to 45 s, and evens out"
                    + " their memory usage. Default: ${DEFAULT-VALUE}.")
    Measure by;

    @Mixin
    SlotPlacementOptions spread = new SlotPlacementOptions();

    @Override
    String kind() {
        return "rebalance";
    }

    @Override
    public void addSlotFields(Map<String, Object> request) {
        spread.addTo(request);
        if (by == Measure.MEMORY) {
            if (!spread.placement.equals("balanced")) {
                throw new ParameterException(
                        spec.commandLine(), "--by memory and --placement cannot be combined. Use only one of them.");
            }
            request.put("by", "memory");
        }
    }

    @Override
    Duration planningTime() {
        return Duration.ofMillis(
                by == Measure.MEMORY ? ShardMeasurement.TIMEOUT_MILLIS + PlanEstimator.TIMEOUT_MILLIS : 0);
    }

    /** Parses the value of {@code --by}. */
    static final class MeasureConverter extends EnumConverter<Measure> {
        MeasureConverter() {
            super(Measure.class, "cannot be balanced");
        }
    }
}
