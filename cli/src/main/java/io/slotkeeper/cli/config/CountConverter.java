package io.slotkeeper.cli.config;

import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses an integer within a range. The error message names the range. */
public class CountConverter implements ITypeConverter<Integer> {
    private final String expected;
    private final int min;
    private final int max;

    /**
     * Creates a converter.
     *
     * @param expected the expected value for the error message, for example {@code a number of shards}
     */
    protected CountConverter(String expected, int min, int max) {
        this.expected = expected;
        this.min = min;
        this.max = max;
    }

    @Override
    public Integer convert(String value) {
        boolean number = value.matches("-?\\d{1,9}");
        if (!number || Integer.parseInt(value) < min || Integer.parseInt(value) > max) {
            throw new TypeConversionException("'" + value + "' is not " + expected + ": use " + min + " to " + max);
        }
        return Integer.valueOf(value);
    }

    /** 1 to 500. */
    public static final class Shards extends CountConverter {
        /** For picocli. */
        public Shards() {
            super("a number of shards", 1, 500);
        }
    }

    /** 0 to 5. */
    public static final class Replicas extends CountConverter {
        /** For picocli. */
        public Replicas() {
            super("a number of replicas per shard", 0, 5);
        }
    }

    /** 1 to 10000. */
    public static final class Backups extends CountConverter {
        /** For picocli. */
        public Backups() {
            super("a number of backups", 1, 10_000);
        }
    }

    /** A percentage. */
    public static final class Percent extends CountConverter {
        /** Creates the converter. */
        public Percent() {
            super("a percentage", 1, 100);
        }
    }

    /** 1 to 1000. */
    public static final class Entries extends CountConverter {
        /** For picocli. */
        public Entries() {
            super("a number of entries", 1, 1000);
        }
    }

    /** 1 to 1000. */
    public static final class Sources extends CountConverter {
        /** For picocli. */
        public Sources() {
            super("a number of source shards", 1, 1000);
        }
    }

    /** 1 to 1024. */
    public static final class BatchSlots extends CountConverter {
        /** For picocli. */
        public BatchSlots() {
            super("a number of slots per batch", 1, 1024);
        }
    }

    /** 1 to 3650. */
    public static final class Days extends CountConverter {
        /** For picocli. */
        public Days() {
            super("a number of days", 1, 3650);
        }
    }

    /** Keys per second, 0 to 999999999. */
    public static final class Keys extends CountConverter {
        /** For picocli. */
        public Keys() {
            super("a number of keys per second", 0, 999_999_999);
        }
    }

    /** 0 to 999999999. */
    public static final class Priority extends CountConverter {
        /** For picocli. */
        public Priority() {
            super("a priority", 0, 999_999_999);
        }
    }

    /** 1024 to 999999999. */
    public static final class Bytes extends CountConverter {
        /** For picocli. */
        public Bytes() {
            super("a number of bytes", 1024, 999_999_999);
        }
    }
}
