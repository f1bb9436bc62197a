package io.slotkeeper.cli.config;

/** Parses a TCP port. */
public final class PortConverter extends CountConverter {
    /** Accepts 1 to 65535. */
    public PortConverter() {
        super("a port", 1, 65_535);
    }

    /** Also accepts 0, which means "disabled" or "any free port", depending on the flag. */
    public static final class OrZero extends CountConverter {
        /** Accepts 0 to 65535. */
        public OrZero() {
            super("a port", 0, 65_535);
        }
    }
}
