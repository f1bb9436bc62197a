package io.slotkeeper.core.codec;

import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Reads the encoding that {@link BinaryOutput} writes. Every method throws {@link MalformedEncodingException} if the
 * input ends too early or contains an invalid value. Not thread-safe.
 */
public final class BinaryInput {
    private final ByteBuffer buffer;

    public BinaryInput(byte[] bytes) {
        this(ByteBuffer.wrap(bytes));
    }

    public BinaryInput(ByteBuffer buffer) {
        this.buffer = buffer;
    }

    private <T> T get(Supplier<T> field) {
        try {
            return field.get();
        } catch (IllegalArgumentException e) {
            throw new MalformedEncodingException("malformed encoding at byte " + buffer.position(), e);
        }
    }

    private ByteBuffer requireRemaining(int bytes) {
        if (buffer.remaining() < bytes) {
            throw new MalformedEncodingException("malformed encoding at byte " + buffer.position());
        }
        return buffer;
    }

    public int getByte() {
        return requireRemaining(Byte.BYTES).get() & 0xff;
    }

    public boolean getBoolean() {
        return getByte() != 0;
    }

    public int getInt() {
        return requireRemaining(Integer.BYTES).getInt();
    }

    public long getLong() {
        return requireRemaining(Long.BYTES).getLong();
    }

    public byte[] getBytes() {
        byte[] bytes = new byte[getLength()];
        buffer.get(bytes);
        return bytes;
    }

    public String getText() {
        return new String(getBytes(), StandardCharsets.UTF_8);
    }

    public <T extends Enum<T>> T getEnum(Class<T> type) {
        return get(() -> Enum.valueOf(type, getText()));
    }

    public <T> List<T> getList(Function<BinaryInput, T> element) {
        int length = getLength();
        List<T> values = new ArrayList<>(length);
        for (int i = 0; i < length; i++) {
            values.add(element.apply(this));
        }
        return values;
    }

    public Map<String, String> getTexts() {
        Map<String, String> values = new TreeMap<>();
        getList(in -> values.put(in.getText(), in.getText()));
        return values;
    }

    public Map<String, Long> getNumbers() {
        Map<String, Long> values = new TreeMap<>();
        getList(in -> values.put(in.getText(), in.getLong()));
        return values;
    }

    public SlotSet getSlots() {
        return get(() -> SlotSet.of(getList(in -> new SlotRange(in.getInt(), in.getInt()))));
    }

    /** Reads all remaining bytes as one message. A message that fails its own validation counts as malformed. */
    public <T> T getWhole(Function<BinaryInput, T> message) {
        T value = get(() -> message.apply(this));
        expectEnd();
        return value;
    }

    /** Returns whether bytes remain, such as fields that a later release has appended to the message. */
    public boolean hasMore() {
        return buffer.hasRemaining();
    }

    private void expectEnd() {
        if (buffer.hasRemaining()) {
            throw new MalformedEncodingException(buffer.remaining() + " unexpected bytes after the end of the message");
        }
    }

    private int getLength() {
        int length = getInt();
        if (length < 0 || length > buffer.remaining()) {
            throw new MalformedEncodingException("length " + length + " at byte " + buffer.position()
                    + " exceeds the remaining " + buffer.remaining() + " bytes");
        }
        return length;
    }
}
