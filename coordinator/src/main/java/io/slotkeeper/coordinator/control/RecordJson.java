package io.slotkeeper.coordinator.control;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.vertx.core.json.JsonObject;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.util.Arrays;
import java.util.Optional;

/**
 * Converts Java records to and from JSON objects, with one field per record component. The fields of a {@link Node} are
 * inlined, and an empty {@code Optional} becomes null. Stateless.
 */
final class RecordJson {
    private RecordJson() {}

    static JsonObject write(Record value) {
        JsonObject json = new JsonObject();
        for (RecordComponent component : value.getClass().getRecordComponents()) {
            Object part = get(component, value);
            if (part instanceof Node node) {
                json.mergeIn(write(node));
            } else {
                json.put(component.getName(), plain(part));
            }
        }
        return json;
    }

    private static Object plain(Object part) {
        if (part instanceof Optional<?> maybe) {
            return maybe.map(RecordJson::plain).orElse(null);
        }
        return part instanceof NodeId id ? id.hex() : part instanceof Enum<?> constant ? constant.name() : part;
    }

    /**
     * Parses the output of {@link #write}. A missing boolean is false.
     *
     * @throws IllegalArgumentException if another field is missing, or the record's constructor rejects a value
     */
    static <T extends Record> T read(JsonObject json, Class<T> type) {
        RecordComponent[] components = type.getRecordComponents();
        Object[] parts = new Object[components.length];
        for (int i = 0; i < parts.length; i++) {
            parts[i] = read(json, components[i].getName(), components[i].getGenericType());
        }
        try {
            return type.getConstructor(Arrays.stream(components)
                            .map(RecordComponent::getType)
                            .toArray(Class<?>[]::new))
                    .newInstance(parts);
        } catch (ReflectiveOperationException e) {
            throw new IllegalArgumentException("invalid " + type.getSimpleName(), e);
        }
    }

    private static Object read(JsonObject json, String name, Type type) {
        if (type instanceof ParameterizedType optional) {
            return json.getValue(name) == null
                    ? Optional.empty()
                    : Optional.of(read(json, name, optional.getActualTypeArguments()[0]));
        }
        if (type == Node.class) {
            return read(json, Node.class);
        }
        if (type == boolean.class) {
            return json.getBoolean(name, false);
        }
        if (type == NodeId.class) {
            return new NodeId(json.getString(name));
        }
        if (type instanceof Class<?> constants && constants.isEnum()) {
            return Arrays.stream(constants.getEnumConstants())
                    .filter(constant -> ((Enum<?>) constant).name().equals(json.getString(name)))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("unknown " + name + " " + json.getString(name)));
        }
        return type == long.class
                ? json.getLong(name)
                : type == int.class ? (Object) json.getInteger(name) : json.getString(name);
    }

    private static Object get(RecordComponent component, Record value) {
        try {
            return component.getAccessor().invoke(value);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }
}
