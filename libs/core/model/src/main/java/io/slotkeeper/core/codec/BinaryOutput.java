package io.slotkeeper.core.codec;

import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;

/**
 * Writes the primitives of the binary encoding: big-endian numbers, and UTF-8 text and collections with a 32-bit length
 * prefix. {@link BinaryInput} reads them. Not thread-safe.
 */
public final class BinaryOutput {
    private byte[] bytes = new byte[128];
    private int length;

    /** Grows the output by that many bytes, and returns the offset of the first new byte. */
    private int extend(int extraBytes) {
        int offset = length;
        length = Math.addExact(length, extraBytes);
        if (length > bytes.length) {
            bytes = Arrays.copyOf(bytes, Math.max(length, 2 * bytes.length));
        }
        return offset;
    }

    private BinaryOutput putNumber(long value, int size) {
        int offset = extend(size);
        for (int i = 0; i < size; i++) {
            bytes[offset + i] = (byte) (value >>> (Byte.SIZE * (size - 1 - i)));
        }
        return this;
    }

    public BinaryOutput putByte(int value) {
        return putNumber(value, Byte.BYTES);
    }

    public BinaryOutput putBoolean(boolean value) {
        return putByte(value ? 1 : 0);
    }

    public BinaryOutput putInt(int value) {
        return putNumber(value, Integer.BYTES);
    }

    public BinaryOutput putLong(long value) {
        return putNumber(value, Long.BYTES);
    }

    public BinaryOutput putText(String value) {
        return putBytes(value.getBytes(StandardCharsets.UTF_8));
    }

    public BinaryOutput putBytes(byte[] value) {
        putInt(value.length);
        int offset = extend(value.length);
        System.arraycopy(value, 0, bytes, offset, value.length);
        return this;
    }

    public <T extends Enum<T>> BinaryOutput putEnum(T value) {
        return putText(value.name());
    }

    public <T> BinaryOutput putList(Collection<T> values, BiConsumer<BinaryOutput, T> element) {
        putInt(values.size());
        values.forEach(value -> element.accept(this, value));
        return this;
    }

    public BinaryOutput putTexts(Map<String, String> values) {
        return putList(values.entrySet(), (out, e) -> out.putText(e.getKey()).putText(e.getValue()));
    }

    public BinaryOutput putNumbers(Map<String, Long> values) {
        return putList(values.entrySet(), (out, e) -> out.putText(e.getKey()).putLong(e.getValue()));
    }

    public BinaryOutput putSlots(SlotSet slots) {
        List<SlotRange> ranges = slots.ranges();
        return putList(ranges, (out, range) -> out.putInt(range.first()).putInt(range.last()));
    }

    public byte[] toByteArray() {
        return Arrays.copyOf(bytes, length);
    }
}
