package io.slotkeeper.cli.server;

import io.slotkeeper.cli.config.EnumConverter;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.plan.ClusterSettings;
import java.time.Duration;
import picocli.CommandLine.Option;

/** The flags that a coordinator and a quickstart share: how writes are protected, and where primaries should run. */
public final class FailoverFlags {
    /**
     * The system property for the number of JIT warm-up rounds. With 0, a coordinator needs half the CPU time to start,
     * but its first failovers are slower.
     */
    private static final String WARM_UP_ROUNDS = "slotkeeper.warm-up-rounds";

    @Option(
            names = "--write-safety",
            paramLabel = "lease|strict|confirmed",
            defaultValue = "lease",
            converter = Converter.class,
            description =
                    "How writes are protected; use the same value on all coordinators. lease: an isolated primary stops"
                            + " when its lease expires; strict: also min-replicas-to-write, which acts after about 2 s even"
                            + " without a lease timer, but pauses writes briefly if the only replica is lost; confirmed: like"
                            + " lease, and writes that WAIT has confirmed survive every automatic failover."
                            + " Default: ${DEFAULT-VALUE}.")
    WriteSafety writeSafety;

    @Option(
            names = "--preferred-zone",
            paramLabel = "ZONE",
            defaultValue = "",
            description = "Zone whose replicas are preferred for promotion; use the same value on all coordinators.")
    String preferredZone;

    @Option(
            names = "--failback-after",
            paramLabel = "DURATION",
            defaultValue = "0s",
            converter = DurationConverter.class,
            description = "How long a shard must be healthy before it switches over to a replica in the preferred"
                    + " zone or with a better priority, 1s to 24h; 0 disables failback. Default: ${DEFAULT-VALUE}.")
    Duration failbackAfter;

    public String preferredZone() {
        return preferredZone;
    }

    /** Returns the options for a cluster of this size, with these flags and otherwise the defaults. */
    public ControlOptions control(int shards, int replicas) {
        ControlOptions defaults = ControlOptions.of(new ClusterSettings(shards, replicas));
        return defaults.withFailover(defaults.failover().withPreference(preferredZone, failbackAfter.toMillis()))
                .withPolicies(defaults.policies().with(writeSafety))
                .withWarmUpRounds(Integer.getInteger(WARM_UP_ROUNDS, defaults.warmUpRounds()));
    }

    /** Parses {@code --write-safety}. */
    static final class Converter extends EnumConverter<WriteSafety> {
        Converter() {
            super(WriteSafety.class, "is not a write safety mode");
        }
    }
}
