package io.slotkeeper.transfer.rdb;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Decodes the hashes of Redis 8.10 that share their field names in a template. An RDB defines each template once, and
 * its hashes refer to it by ID. A {@code DUMP} payload contains its own template. Not thread-safe.
 *
 * <pre>
 * definition              ID, count, names
 * TEMPLATE_LISTPACK       names, listpack of an ID and the values
 * TEMPLATE_LISTPACK_REF   listpack of the ID and the values
 * TEMPLATE_ARRAY          names, values
 * TEMPLATE_ARRAY_REF      ID, values
 * </pre>
 */
final class HashTemplates {
    static final int OPCODE = 242;
    /** The first RDB version with templates. */
    static final int SINCE = 15;

    private static final int NAMES_IN_LISTPACK = 0;
    private static final int NAMES_AS_STRINGS = 1;

    private final Map<Long, List<byte[]>> namesById = new HashMap<>();

    /** A decoded hash. Both lists have the same size. */
    record Hash(List<byte[]> names, List<byte[]> values) {
        /** Writes the value of a plain hash, which every server loads. */
        void writeTo(PayloadWriter out) {
            out.length(names.size());
            for (int i = 0; i < names.size(); i++) {
                out.text(names.get(i));
                out.text(values.get(i));
            }
        }
    }

    /** Reads the definition that follows {@link #OPCODE}. */
    void define(RdbInput in) throws IOException {
        long id = in.length();
        if (namesById.put(id, in.texts(in.length())) != null) {
            throw in.damaged("a second hash template with ID " + id);
        }
    }

    Hash read(RdbInput in, ValueType type) throws IOException {
        Hash hash = switch (type) {
            case HASH_TEMPLATE_LISTPACK -> {
                List<byte[]> names = inlineNames(in);
                Listpack elements = new Listpack(in.text());
                // This ID is only valid on the server that wrote it.
                elements.nextInteger();
                yield new Hash(names, remaining(elements));
            }
            case HASH_TEMPLATE_LISTPACK_REF -> {
                Listpack elements = new Listpack(in.text());
                yield new Hash(names(in, elements.nextInteger()), remaining(elements));
            }
            case HASH_TEMPLATE_ARRAY -> withValues(inlineNames(in), in);
            case HASH_TEMPLATE_ARRAY_REF -> withValues(names(in, in.length()), in);
            default -> throw new IllegalArgumentException(type + " has no template");
        };
        if (hash.names().isEmpty() || hash.names().size() != hash.values().size()) {
            throw in.damaged("a hash with " + hash.names().size() + " fields and "
                    + hash.values().size() + " values");
        }
        return hash;
    }

    private static Hash withValues(List<byte[]> names, RdbInput in) throws IOException {
        return new Hash(names, in.texts(names.size()));
    }

    private List<byte[]> names(RdbInput in, long id) throws RdbFormatException {
        List<byte[]> names = namesById.get(id);
        if (names == null) {
            throw in.damaged("a hash with the undefined template " + id);
        }
        return names;
    }

    private static List<byte[]> inlineNames(RdbInput in) throws IOException {
        long format = in.length();
        if (format == NAMES_IN_LISTPACK) {
            return remaining(new Listpack(in.text()));
        }
        if (format == NAMES_AS_STRINGS) {
            return in.texts(in.length());
        }
        throw in.damaged("a hash template of format " + format);
    }

    private static List<byte[]> remaining(Listpack elements) throws RdbFormatException {
        List<byte[]> texts = new ArrayList<>();
        while (elements.hasNext()) {
            texts.add(elements.nextText());
        }
        return texts;
    }
}
