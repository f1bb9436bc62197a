package io.slotkeeper.cli.server;

import io.slotkeeper.cli.config.EnumConverter;
import io.slotkeeper.core.options.WriteSafety;
import picocli.CommandLine.Option;

/** The {@code --write-safety} flag, which selects how acknowledged writes are protected. */
public final class WriteSafetyOption {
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
    WriteSafety value;

    /** Returns the selected mode. */
    public WriteSafety value() {
        return value;
    }

    /** Parses {@code --write-safety}. */
    static final class Converter extends EnumConverter<WriteSafety> {
        Converter() {
            super(WriteSafety.class, "is not a write safety mode");
        }
    }
}
