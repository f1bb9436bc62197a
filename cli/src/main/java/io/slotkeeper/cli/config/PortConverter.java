package io.slotkeeper.cli.config;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a TCP port. */
public class PortConverter implements ITypeConverter<Integer> {
    private final int min;

    /** Accepts 1 to 65535. */
    public PortConverter() {
        this(1);
    }

    PortConverter(int min) {
        this.min = min;
    }

    @Override
    public Integer convert(String value) {
        boolean number = value.matches("\\d{1,5}");
        if (!number || Integer.parseInt(value) < min || Integer.parseInt(value) > 65_535) {
            throw new TypeConversionException("'" + value + "' is not a port: use " + min + " to 65535");
        }
        return Integer.valueOf(value);
    }

    /** Also accepts 0, which means "disabled" or "any free port", depending on the flag. */
    public static final class OrZero extends PortConverter {
        /** Accepts 0 to 65535. */
        public OrZero() {
            super(0);
        }
    }
}
