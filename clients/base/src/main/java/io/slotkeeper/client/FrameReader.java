package io.slotkeeper.client;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.slotkeeper.core.slot.SlotRange;
import io.slotkeeper.core.slot.SlotSet;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Parses the stream frames that docs/protocol.md describes. Unknown fields are skipped, so that later coordinator
 * releases can add more. An instance parses one frame.
 */
final class FrameReader {
    private static final JsonFactory JSON = new JsonFactory();

    private final JsonParser json;
    private final boolean outside;

    /** Parses the value at the parser's current token, and leaves the parser on the value's last token. */
    private interface Value<T> {
        T read() throws IOException;
    }

    private FrameReader(JsonParser json, boolean outside) {
        this.json = json;
        this.outside = outside;
    }

    /**
     * Parses a frame.
     *
     * @param outside whether to use the nodes' outside addresses
     * @throws IOException if the text is not JSON or not a valid frame
     */
    static SlotFrame read(String text, boolean outside) throws IOException {
        try (JsonParser json = JSON.createParser(text)) {
            json.nextToken();
            return new FrameReader(json, outside).frame(text);
        } catch (IllegalArgumentException e) {
            // For example, a slot number is out of range.
            throw new IOException(e.getMessage(), e);
        }
    }

    /** Returns the number of the ping that a {@code current} frame answers; empty for any other frame. */
    static OptionalLong pingOf(SlotFrame frame) {
        if (!frame.type().equals("current")) {
            return OptionalLong.empty();
        }
        try (JsonParser json = JSON.createParser(frame.text())) {
            json.nextToken();
            FrameReader reader = new FrameReader(json, false);
            OptionalLong ping = OptionalLong.empty();
            for (String field = reader.firstField(); field != null; field = reader.nextField()) {
                if (field.equals("ping")) {
                    ping = OptionalLong.of(json.getLongValue());
                } else {
                    json.skipChildren();
                }
            }
            return ping;
        } catch (IOException e) {
            // A frame without a readable number answers no ping.
            return OptionalLong.empty();
        }
    }

    private SlotFrame frame(String text) throws IOException {
        String type = "";
        String cause = "";
        long version = -1;
        List<Shard> shards = List.of();
        List<String> removed = List.of();
        for (String field = firstField(); field != null; field = nextField()) {
            switch (field) {
                case "type" -> type = text();
                case "version" -> version = scalar().getValueAsLong(-1);
                case "cause" -> cause = text();
                case "shards" -> shards = list(this::shard);
                case "removedShards" -> removed = list(this::text);
                default -> json.skipChildren();
            }
        }
        if (type.isEmpty() || version < 0) {
            throw new IOException("the frame has no type or no version");
        }
        return new SlotFrame(type, version, cause, shards, removed, text);
    }

    private Shard shard() throws IOException {
        String id = "";
        long epoch = 0;
        SlotSet slots = SlotSet.empty();
        String state = "";
        String mode = Shard.CLUSTER;
        Optional<Node> primary = Optional.empty();
        List<Node> replicas = List.of();
        OptionalInt acks = OptionalInt.empty();
        List<String> inSync = List.of();
        Set<String> down = new HashSet<>();
        for (String field = firstField(); field != null; field = nextField()) {
            switch (field) {
                case "id" -> id = text();
                case "epoch" -> epoch = scalar().getValueAsLong();
                case "slots" -> slots = SlotSet.of(list(this::range));
                case "mode" -> mode = text();
                case "state" -> state = text();
                case "primary" ->
                    primary = json.currentToken() == JsonToken.VALUE_NULL ? Optional.empty() : Optional.of(node(down));
                case "replicas" -> replicas = list(() -> node(down));
                case "acks" -> acks = OptionalInt.of(acks());
                case "inSync" -> inSync = list(this::text);
                default -> json.skipChildren();
            }
        }
        return new Shard(id, epoch, slots, state, primary, replicas, down, mode, acks, Set.copyOf(inSync));
    }

    /** Parses {@code acks}. A value below 1 is refused, because {@code WAIT 0} would confirm every write. */
    private int acks() throws IOException {
        int acks = scalar().getValueAsInt();
        if (acks < 1) {
            throw new IOException("acks must be at least 1, but is " + json.getText());
        }
        return acks;
    }

    /** Parses a node, and adds its ID to the set if it is down. */
    private Node node(Set<String> down) throws IOException {
        String id = "";
        String host = "";
        int port = 0;
        String zone = "";
        String outsideHost = "";
        int outsidePort = 0;
        boolean isDown = false;
        for (String field = firstField(); field != null; field = nextField()) {
            switch (field) {
                case "id" -> id = text();
                case "host" -> host = text();
                case "port" -> port = scalar().getValueAsInt();
                case "zone" -> zone = text();
                case "down" -> isDown = scalar().getValueAsBoolean();
                case "outside" -> {
                    for (String part = firstField(); part != null; part = nextField()) {
                        switch (part) {
                            case "host" -> outsideHost = text();
                            case "port" -> outsidePort = scalar().getValueAsInt();
                            default -> json.skipChildren();
                        }
                    }
                }
                default -> json.skipChildren();
            }
        }
        if (isDown) {
            down.add(id);
        }
        Node known = new Node(id, host, port, zone);
        return outside && !outsideHost.isEmpty()
                ? new Node(id, outsideHost, outsidePort, zone, known.address())
                : known;
    }

    private SlotRange range() throws IOException {
        List<Integer> ends = list(() -> scalar().getValueAsInt());
        if (ends.size() != 2) {
            throw new IOException("a slot range must have 2 elements, but has " + ends.size());
        }
        return new SlotRange(ends.get(0), ends.get(1));
    }

    private String text() throws IOException {
        return scalar().getValueAsString("");
    }

    /**
     * Checks that the current token is a scalar. If a later release sends an object here, its format is incompatible
     * and its map would be misread.
     */
    private JsonParser scalar() throws IOException {
        if (json.currentToken() == null || json.currentToken().isStructStart()) {
            throw new IOException("expected a scalar value but found " + json.currentToken());
        }
        return json;
    }

    /** Enters an object, and continues as {@link #nextField}. */
    private String firstField() throws IOException {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw new IOException("expected an object but found " + json.currentToken());
        }
        return nextField();
    }

    /** Moves to the value of the next field, and returns its name; null at the end of the object. */
    private String nextField() throws IOException {
        String name = json.nextFieldName();
        if (name != null) {
            json.nextToken();
        }
        return name;
    }

    private <T> List<T> list(Value<T> value) throws IOException {
        if (json.currentToken() != JsonToken.START_ARRAY) {
            throw new IOException("expected an array but found " + json.currentToken());
        }
        List<T> all = new ArrayList<>();
        while (json.nextToken() != JsonToken.END_ARRAY) {
            if (json.currentToken() == null) {
                throw new IOException("the frame is truncated");
            }
            all.add(value.read());
        }
        return all;
    }
}
