package io.slotkeeper.core.codec;

import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.slot.SlotSet;
import java.lang.reflect.Constructor;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Encodes a Java record as its components, in declaration order. The components of a record that is stored or sent
 * <em>are</em> therefore its format: their order and types must not change once released.
 *
 * <pre>
 * type                                  encoding
 * int, long, boolean, String, enum,     as {@link BinaryOutput} writes them
 *   SlotSet
 * Double                                its decimal text
 * record                                its components
 * List, Set                             the size, then each element
 * Map                                   the size, then each key and value, sorted by key
 * Optional                              a list of zero or one elements, unless it is annotated
 *                                       with {@link AddedField} or {@link LegacyOptional}
 * </pre>
 *
 * <p>Stateless.
 */
public final class FieldCodec {
    private static final Map<Class<?>, Codec> PLAIN = Map.ofEntries(
            plain(int.class, BinaryOutput::putInt, BinaryInput::getInt),
            plain(Integer.class, BinaryOutput::putInt, BinaryInput::getInt),
            plain(long.class, BinaryOutput::putLong, BinaryInput::getLong),
            plain(Long.class, BinaryOutput::putLong, BinaryInput::getLong),
            plain(boolean.class, BinaryOutput::putBoolean, BinaryInput::getBoolean),
            plain(Double.class, (out, value) -> out.putText(value.toString()), in -> Double.valueOf(in.getText())),
            plain(String.class, BinaryOutput::putText, BinaryInput::getText),
            plain(ByteBuffer.class, FieldCodec::putBuffer, in -> ByteBuffer.wrap(in.getBytes())),
            plain(SlotSet.class, BinaryOutput::putSlots, BinaryInput::getSlots));

    private static final ClassValue<ComponentsCodec> RECORDS = new ClassValue<>() {
        @Override
        protected ComponentsCodec computeValue(Class<?> type) {
            return ComponentsCodec.of(type);
        }
    };

    private FieldCodec() {}

    /** Writes the components of a record. */
    public static void write(BinaryOutput out, Record value) {
        RECORDS.get(value.getClass()).write(out, value);
    }

    /**
     * Reads a record that {@link #write} wrote.
     *
     * @throws MalformedEncodingException if the bytes are not a valid record of that type
     */
    public static <T extends Record> T read(BinaryInput in, Class<T> type) {
        return type.cast(RECORDS.get(type).read(in));
    }

    /** Writes and reads the values of one type. */
    private interface Codec {
        void write(BinaryOutput out, Object value);

        Object read(BinaryInput in);
    }

    private record SimpleCodec<T>(BiConsumer<BinaryOutput, T> writer, Function<BinaryInput, T> reader)
            implements Codec {
        @Override
        @SuppressWarnings("unchecked") // safe: the codec was looked up by the declared type of the component
        public void write(BinaryOutput out, Object value) {
            writer.accept(out, (T) value);
        }

        @Override
        public Object read(BinaryInput in) {
            return reader.apply(in);
        }
    }

    private record ComponentsCodec(Constructor<?> constructor, List<Method> accessors, List<Codec> codecs)
            implements Codec {
        static ComponentsCodec of(Class<?> type) {
            RecordComponent[] components = type.getRecordComponents();
            try {
                Constructor<?> constructor = type.getDeclaredConstructor(
                        Arrays.stream(components).map(RecordComponent::getType).toArray(Class<?>[]::new));
                constructor.setAccessible(true);
                List<Method> accessors = Arrays.stream(components)
                        .map(RecordComponent::getAccessor)
                        .toList();
                accessors.forEach(accessor -> accessor.setAccessible(true));
                return new ComponentsCodec(
                        constructor,
                        accessors,
                        Arrays.stream(components).map(FieldCodec::codecFor).toList());
            } catch (NoSuchMethodException e) {
                throw new IllegalStateException(type + " has no canonical constructor", e);
            }
        }

        @Override
        public void write(BinaryOutput out, Object value) {
            for (int i = 0; i < codecs.size(); i++) {
                codecs.get(i).write(out, call(accessors.get(i), value));
            }
        }

        @Override
        public Object read(BinaryInput in) {
            Object[] values = new Object[codecs.size()];
            for (int i = 0; i < values.length; i++) {
                values[i] = codecs.get(i).read(in);
            }
            try {
                return constructor.newInstance(values);
            } catch (InvocationTargetException e) {
                throw new MalformedEncodingException("malformed " + constructor.getName(), e.getCause());
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }

        private static Object call(Method accessor, Object value) {
            try {
                return accessor.invoke(value);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(e);
            }
        }
    }

    private static <T> Map.Entry<Class<?>, Codec> plain(
            Class<T> type, BiConsumer<BinaryOutput, T> writer, Function<BinaryInput, T> reader) {
        return Map.entry(type, new SimpleCodec<>(writer, reader));
    }

    private static Codec codecFor(RecordComponent component) {
        if (component.isAnnotationPresent(LegacyOptional.class)) {
            return legacyOptional(element(component));
        }
        if (component.isAnnotationPresent(AddedField.class)) {
            Codec element = codecFor(element(component));
            return new SimpleCodec<Optional<?>>(
                    (out, value) -> value.ifPresent(present -> element.write(out, present)),
                    in -> in.hasMore() ? Optional.of(element.read(in)) : Optional.empty());
        }
        return codecFor(component.getGenericType());
    }

    private static Type element(RecordComponent component) {
        return ((ParameterizedType) component.getGenericType()).getActualTypeArguments()[0];
    }

    private static Codec legacyOptional(Type type) {
        if (type == NodeId.class) {
            return new SimpleCodec<Optional<NodeId>>(
                    (out, id) -> out.putText(id.map(NodeId::hex).orElse("")),
                    in -> Optional.of(in.getText())
                            .filter(hex -> !hex.isEmpty())
                            .map(NodeId::new));
        }
        Codec element = codecFor(type);
        return new SimpleCodec<Optional<?>>(
                (out, value) -> {
                    out.putBoolean(value.isPresent());
                    value.ifPresent(present -> element.write(out, present));
                },
                in -> in.getBoolean() ? Optional.of(element.read(in)) : Optional.empty());
    }

    private static Codec codecFor(Type type) {
        if (type instanceof ParameterizedType generic) {
            Class<?> raw = (Class<?>) generic.getRawType();
            Codec first = codecFor(generic.getActualTypeArguments()[0]);
            if (Map.class.isAssignableFrom(raw)) {
                return map(first, codecFor(generic.getActualTypeArguments()[1]));
            }
            return raw == Optional.class
                    ? new SimpleCodec<Optional<?>>(
                            (out, value) -> out.putList(value.stream().toList(), first::write),
                            in -> in.getList(first::read).stream().findFirst())
                    : new SimpleCodec<Collection<?>>(
                            (out, values) -> out.putList(values, first::write),
                            in -> List.class.isAssignableFrom(raw)
                                    ? in.getList(first::read)
                                    : new TreeSet<>(in.getList(first::read)));
        }
        Class<?> plain = (Class<?>) type;
        if (plain.isEnum()) {
            return enumCodec(plain);
        }
        return plain.isRecord() ? RECORDS.get(plain) : PLAIN.get(plain);
    }

    private static Codec map(Codec key, Codec value) {
        return new SimpleCodec<Map<?, ?>>(
                (out, map) -> out.putList(map.entrySet(), (o, entry) -> {
                    key.write(o, entry.getKey());
                    value.write(o, entry.getValue());
                }),
                in -> {
                    Map<Object, Object> map = new TreeMap<>();
                    in.getList(i -> map.put(key.read(i), value.read(i)) == null);
                    return map;
                });
    }

    private static Codec enumCodec(Class<?> type) {
        Map<String, Enum<?>> byName = Arrays.stream(type.getEnumConstants())
                .<Enum<?>>map(Enum.class::cast)
                .collect(Collectors.toMap(Enum::name, constant -> constant));
        return new SimpleCodec<Enum<?>>((out, value) -> out.putText(value.name()), in -> {
            String name = in.getText();
            if (!byName.containsKey(name)) {
                throw new MalformedEncodingException("unknown " + type.getSimpleName() + " constant " + name);
            }
            return byName.get(name);
        });
    }

    private static void putBuffer(BinaryOutput out, ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.duplicate().get(bytes);
        out.putBytes(bytes);
    }
}
