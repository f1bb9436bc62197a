package io.slotkeeper.core.slot;

import static io.slotkeeper.proptest.Generators.MAX_SIZE;
import static io.slotkeeper.proptest.Generators.byteArrays;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.proptest.Property;
import java.io.ByteArrayOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class KeySlotTest {

    @ParameterizedTest
    @CsvSource({"123456789,12739", "foo,12182", "'',0", "bar,5061", "hello,866"})
    void knownValues(String key, int slot) {
        assertThat(KeySlot.of(key)).isEqualTo(slot);
    }

    @ParameterizedTest
    @CsvSource({
        "{user1000}.following, user1000",
        "{user1000}.followers, user1000",
        "foo{{bar}}zap, {bar",
        "foo{bar}{zap}, bar",
        "}a{b}c, b",
        "x{y, x{y",
        "a}b{c}, c"
    })
    void theHashTagIsBetweenTheFirstOpeningAndTheNextClosingBrace(String key, String hashed) {
        assertThat(KeySlot.of(key)).isEqualTo(reference(hashed.getBytes(UTF_8)));
    }

    @Test
    void emptyTagMeansTheWholeKey() {
        assertThat(KeySlot.of("foo{}{bar}"))
                .isEqualTo(reference("foo{}{bar}".getBytes(UTF_8)))
                .isEqualTo(8363);
        assertThat(KeySlot.of("{}")).isEqualTo(reference("{}".getBytes(UTF_8)));
    }

    @Test
    void agreesWithABitwiseChecksum() {
        Property.check(1000, input -> {
            byte[] key = input.draw("key", byteArrays(0, MAX_SIZE));
            boolean braces = new String(key, java.nio.charset.StandardCharsets.ISO_8859_1).matches("(?s).*[{}].*");
            if (!braces) {
                assertThat(KeySlot.of(key)).isEqualTo(reference(key));
            }
        });
    }

    @Test
    void keysWithOneTagShareASlot() {
        Property.check(1000, input -> {
            byte[] tag = input.draw("tag", byteArrays(1, MAX_SIZE));
            byte[] before = input.draw("before", byteArrays(0, MAX_SIZE));
            byte[] after = input.draw("after", byteArrays(0, MAX_SIZE));
            byte[] clean = without(tag, '}');
            if (clean.length > 0) {
                byte[] key = join(without(before, '{'), new byte[] {'{'}, clean, new byte[] {'}'}, after);
                assertThat(KeySlot.of(key)).isEqualTo(reference(clean));
            }
        });
    }

    private static byte[] without(byte[] bytes, char unwanted) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte b : bytes) {
            if (b != (byte) unwanted) {
                out.write(b);
            }
        }
        return out.toByteArray();
    }

    private static byte[] join(byte[]... parts) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        for (byte[] part : parts) {
            out.writeBytes(part);
        }
        return out.toByteArray();
    }

    /** Computes the slot with CRC16-XMODEM as defined: bit-by-bit polynomial division. */
    private static int reference(byte[] bytes) {
        int crc = 0;
        for (byte b : bytes) {
            for (int bit = 7; bit >= 0; bit--) {
                int in = (b >> bit) & 1;
                int out = (crc >> 15) & 1;
                crc = (crc << 1) & 0xffff;
                if (in != out) {
                    crc ^= 0x1021;
                }
            }
        }
        return crc % 16384;
    }
}
