package io.slotkeeper.cli.server;

import io.slotkeeper.cli.config.EnumConverter;
import io.slotkeeper.core.options.WriteSafety;
import picocli.CommandLine.Option;

/** The {@code --write-safety} flag, which selects what fences an isolated primary. */
public final class WriteSafetyOption {
    @Option(
            names = "--write-safety",
            paramLabel = "lease|strict",
            defaultValue = "lease",
            converter = Converter.class,
            description = "What fences an isolated primary; use the same value on all coordinators. lease: its"
                    + " agent; strict: also min-replicas-to-write, which acts after about 2 s even without"
                    + " the agent, but pauses writes briefly if the only replica is lost."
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
