package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.cli.config.EnumConverter;
import io.slotkeeper.core.migrate.PlanEstimator;
import io.slotkeeper.core.migrate.ShardMeasurement;
import io.slotkeeper.core.operation.MoveSettings;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that migrate slots, with their flags for throttling and for big keys. */
public abstract class SlotOperationCommand extends OperationCommand {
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

    final void migrate(ObjectNode... requests) {
        refuseCombination(fullSpeed && throttle > 0, "--full-speed and --throttle");
        for (ObjectNode request : requests) {
            request.put("keysPerSecond", fullSpeed ? MoveSettings.FULL_SPEED : throttle)
                    .put("bigKeys", bigKeys)
                    .put("bigKeyBytes", bigKeyBytes);
        }
        execute(requests);
    }

    /** The flags that distribute slots over shards. Weights are not stored: each operation uses only its own. */
    static final class SlotPlacementOptions {
        @Option(
                names = "--weight",
                paramLabel = "SHARD=WEIGHT",
                split = ",",
                description = "Comma-separated relative slot shares. Unlisted shards have weight 1.")
        Map<String, Double> weights = new TreeMap<>();

        @Option(
                names = "--placement",
                paramLabel = "balanced|ring|merged",
                defaultValue = "balanced",
                description = "balanced: even shares, fewest migrations; ring: consistent hashing; merged: even"
                        + " shares, one slot range per shard. Default: ${DEFAULT-VALUE}.")
        String placement;

        /**
         * Returns a request with the placement and the weights.
         *
         * @param excluded shards that must not receive slots
         */
        ObjectNode request(String kind, String... excluded) {
            Map<String, Double> all = new TreeMap<>(weights);
            Stream.of(excluded).forEach(shard -> all.put(shard, 0.0));
            ObjectNode request = OperationCommand.request(kind).put("placement", placement);
            return all.isEmpty() ? request : request.putPOJO("weights", all);
        }
    }

    @Command(name = "move", description = "Migrates slots with their keys to a shard, online.")
    public static final class MoveCommand extends SlotOperationCommand {
        @Option(
                names = "--slots",
                paramLabel = "SLOTS",
                required = true,
                description = "Slots and ranges, such as 7,100-199, from any shards.")
        String slots;

        @Option(names = "--to", paramLabel = "SHARD", required = true, description = "Target shard.")
        String to;

        @Override
        void run() {
            migrate(request("move").put("slots", slots).put("shard", to));
        }
    }

    @Command(
            name = "rebalance",
            description = "Rebalances the slots across all shards by weight, online and with the fewest migrations.")
    public static final class RebalanceCommand extends SlotOperationCommand {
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
                description =
                        "slots: evens out the slot counts; memory: measures the keys, for up to 45 s, and evens out"
                                + " their memory usage. Default: ${DEFAULT-VALUE}.")
        Measure by;

        @Mixin
        SlotPlacementOptions spread = new SlotPlacementOptions();

        @Override
        void run() {
            refuseCombination(
                    by == Measure.MEMORY && !spread.placement.equals("balanced"), "--by memory and --placement");
            migrate(spread.request("rebalance").put("by", by == Measure.MEMORY ? "memory" : null));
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

    @Command(
            name = "add-shard",
            description = "Forms a new shard from spare nodes, and migrates its share of the slots to it online.")
    public static final class AddShardCommand extends SlotOperationCommand {
        @Option(
                names = "--nodes",
                paramLabel = "AGENT",
                split = ",",
                description = "Comma-separated agent names or node IDs. Default: any spare nodes.")
        List<String> nodes = List.of();

        @Mixin
        SlotPlacementOptions spread = new SlotPlacementOptions();

        @Override
        void run() {
            migrate(withNodes(spread.request("add-shard"), nodes));
        }
    }

    @Command(
            name = "drain-shard",
            description = "Migrates all slots of a shard to the other shards online, so that the shard can be removed.")
    public static final class DrainShardCommand extends SlotOperationCommand {
        @Parameters(paramLabel = "SHARD", description = "Shard to drain.")
        String shard;

        @Mixin
        SlotPlacementOptions spread = new SlotPlacementOptions();

        @Override
        void run() {
            migrate(spread.request("drain-shard").put("shard", shard));
        }
    }

    @Command(
            name = "remove-shard",
            description = "Migrates all slots of the given shards to the remaining shards online, then removes"
                    + " the given shards. Each key moves only once.")
    public static final class RemoveShardCommand extends SlotOperationCommand {
        @Parameters(arity = "1..*", paramLabel = "SHARD", description = "Shards to remove.")
        List<String> shards;

        @Mixin
        SlotPlacementOptions spread = new SlotPlacementOptions();

        @Override
        void run() {
            List<String> leaving = shards.stream().distinct().toList();
            migrate(leaving.stream().map(shard -> removal(shard, leaving)).toArray(ObjectNode[]::new));
        }

        /** When this operation runs, the earlier shards are already removed, and their IDs would be rejected as unknown. */
        private ObjectNode removal(String shard, List<String> leaving) {
            String[] excluded = leaving.stream()
                    .skip(dryRun ? 0 : leaving.indexOf(shard))
                    .filter(other -> !other.equals(shard))
                    .toArray(String[]::new);
            return spread.request("remove-shard", excluded).put("shard", shard);
        }
    }
}
