package io.slotkeeper.core.settings;

import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The sizes in a server's settings. */
public final class Sizes {
    private static final Pattern SIZE = Pattern.compile("([0-9]{1,20})([kmg]?)(b?)");

    private Sizes() {}

    /** Parses a size as redis.conf does: k, m and g are powers of 1000; kb, mb and gb are powers of 1024. */
    public static OptionalLong bytes(String value) {
        Matcher size = SIZE.matcher(value.toLowerCase(Locale.ROOT));
        if (!size.matches()) {
            return OptionalLong.empty();
        }
        BigInteger bytes = BigInteger.valueOf(size.group(3).isEmpty() ? 1000 : 1024)
                .pow(List.of("", "k", "m", "g").indexOf(size.group(2)))
                .multiply(new BigInteger(size.group(1)));
        return bytes.bitLength() < Long.SIZE ? OptionalLong.of(bytes.longValue()) : OptionalLong.empty();
    }
}
