package io.slotkeeper.cli.config;

import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a size such as {@code 50M}, {@code 1GB}, {@code 512 KiB} or {@code 0}. */
public final class ByteSizeConverter implements ITypeConverter<Long> {
    private static final Pattern FORMAT = Pattern.compile("(\\d{1,9})\\s*([KMG]?)(I?B)?");

    private static final int BITS_PER_UNIT = 10;

    @Override
    public Long convert(String value) {
        Matcher matcher = FORMAT.matcher(value.strip().toUpperCase(Locale.ROOT));
        if (!matcher.matches()) {
            throw new TypeConversionException(
                    "'" + value + "' is not a size: use a whole number with K, M or G, for example 50M");
        }
        int unit = matcher.group(2).isEmpty() ? 0 : "KMG".indexOf(matcher.group(2)) + 1;
        return Long.parseLong(matcher.group(1)) << (unit * BITS_PER_UNIT);
    }
}
