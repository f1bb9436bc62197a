package io.slotkeeper.certs;

import java.io.ByteArrayOutputStream;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Locale;

/**
 * Encodes the few ASN.1 values of a certificate. The JDK parses certificates but has no API to create them, and Bouncy Castle would add
 * 9 MB to every package.
 */
final class Der {
    static final int BOOLEAN = 0x01;
    static final int INTEGER = 0x02;
    static final int BIT_STRING = 0x03;
    static final int OCTET_STRING = 0x04;

    /** In DER, a longer length starts with this flag and the number of its bytes. */
    private static final int LONG_LENGTH = 0x80;

    private Der() {}

    static byte[] value(int tag, byte[]... parts) {
        int length = Arrays.stream(parts).mapToInt(part -> part.length).sum();
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        out.write(tag);
        int bytes = (Integer.SIZE - Integer.numberOfLeadingZeros(length) + 7) / Byte.SIZE;
        if (length >= LONG_LENGTH) {
            out.write(LONG_LENGTH | bytes);
            for (int i = bytes - 1; i > 0; i--) {
                out.write(length >> (i * Byte.SIZE));
            }
        }
        out.write(length);
        Arrays.stream(parts).forEach(out::writeBytes);
        return out.toByteArray();
    }

    static byte[] sequence(byte[]... parts) {
        return value(0x30, parts);
    }

    static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }

    /** RFC 5280 requires two-digit years until 2049. */
    static byte[] time(Instant instant) {
        ZonedDateTime time = instant.atZone(ZoneOffset.UTC);
        boolean shortYear = time.getYear() < 2050;
        String text = DateTimeFormatter.ofPattern((shortYear ? "yy" : "yyyy") + "MMddHHmmss'Z'", Locale.ROOT)
                .format(time);
        return value(shortYear ? 0x17 : 0x18, text.getBytes(StandardCharsets.US_ASCII));
    }

    /** Returns the content of the first value in an encoding that the JDK has produced. */
    static byte[] content(byte[] encoded) {
        int bytes = (encoded[1] & LONG_LENGTH) == 0 ? 0 : encoded[1] & ~LONG_LENGTH & 0xff;
        int length = bytes == 0 ? encoded[1] : new BigInteger(1, encoded, 2, bytes).intValueExact();
        return Arrays.copyOfRange(encoded, 2 + bytes, 2 + bytes + length);
    }
}
