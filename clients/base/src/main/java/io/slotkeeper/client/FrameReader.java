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

    /** Parses the value of one field, starting at the parser's current token. */
    private interface Field {
        void read(String name) throws IOException;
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
            return new FrameReader(json, false).ping();
        } catch (IOException e) {
            // A frame without a readable number answers no ping.
            return OptionalLong.empty();
        }
    }

    private OptionalLong ping() throws IOException {
        var frame = new Object() {
            OptionalLong ping = OptionalLong.empty();
        };
        object(name -> {
            if (name.equals("ping")) {
                frame.ping = OptionalLong.of(json.getLongValue());
            } else {
                json.skipChildren();
            }
        });
        return frame.ping;
    }

    private SlotFrame frame(String text) throws IOException {
        var type = new Object() {
            String name = "";
            String cause = "";
            long version = -1;
            List<Shard> shards = List.of();
            List<String> removed = List.of();
        };
        object(name -> {
            switch (name) {
                case "type" -> type.name = text();
                case "version" -> type.version = scalar().getValueAsLong(-1);
                case "cause" -> type.cause = text();
                case "shards" -> type.shards = list(this::shard);
                case "removedShards" -> type.removed = list(this::text);
                default -> json.skipChildren();
            }
        });
        if (type.name.isEmpty() || type.version < 0) {
            throw new IOException("the frame has no type or no version");
        }
        return new SlotFrame(type.name, type.version, type.cause, type.shards, type.removed, text);
    }

    private Shard shard() throws IOException {
        var shard = new Object() {
            String id = "";
            long epoch;
            SlotSet slots = SlotSet.empty();
            String state = "";
            String mode = Shard.CLUSTER;
            Optional<Node> primary = Optional.empty();
            List<Node> replicas = List.of();
            OptionalInt acks = OptionalInt.empty();
            List<String> inSync = List.of();
        };
        Set<String> down = new HashSet<>();
        object(name -> {
            switch (name) {
                case "id" -> shard.id = text();
                case "epoch" -> shard.epoch = scalar().getValueAsLong();
                case "slots" -> shard.slots = SlotSet.of(list(this::range));
                case "mode" -> shard.mode = text();
                case "state" -> shard.state = text();
                case "primary" ->
                    shard.primary =
                            json.currentToken() == JsonToken.VALUE_NULL ? Optional.empty() : Optional.of(node(down));
                case "replicas" -> shard.replicas = list(() -> node(down));
                case "acks" -> shard.acks = OptionalInt.of(acks());
                case "inSync" -> shard.inSync = list(this::text);
                default -> json.skipChildren();
            }
        });
        return new Shard(
                shard.id,
                shard.epoch,
                shard.slots,
                shard.state,
                shard.primary,
                shard.replicas,
                down,
                shard.mode,
                shard.acks,
                Set.copyOf(shard.inSync));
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
        var node = new Object() {
            String id = "";
            String host = "";
            int port;
            String zone = "";
            String outsideHost = "";
            int outsidePort;
            boolean down;
        };
        object(name -> {
            switch (name) {
                case "id" -> node.id = text();
                case "host" -> node.host = text();
                case "port" -> node.port = scalar().getValueAsInt();
                case "zone" -> node.zone = text();
                case "down" -> node.down = scalar().getValueAsBoolean();
                case "outside" ->
                    object(part -> {
                        switch (part) {
                            case "host" -> node.outsideHost = text();
                            case "port" -> node.outsidePort = scalar().getValueAsInt();
                            default -> json.skipChildren();
                        }
                    });
                default -> json.skipChildren();
            }
        });
        if (node.down) {
            down.add(node.id);
        }
        Node known = new Node(node.id, node.host, node.port, node.zone);
        return outside && !node.outsideHost.isEmpty()
                ? new Node(node.id, node.outsideHost, node.outsidePort, node.zone, known.address())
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

    private void object(Field field) throws IOException {
        if (json.currentToken() != JsonToken.START_OBJECT) {
            throw new IOException("expected an object but found " + json.currentToken());
        }
        while (json.nextToken() == JsonToken.FIELD_NAME) {
            String name = json.currentName();
            json.nextToken();
            field.read(name);
        }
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
