package io.slotkeeper.coordinator.json;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonParseException;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;

/** Converts Jackson JSON trees to and from bytes. Stateless. */
public final class JsonText {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final JsonFactory STREAMS = JsonFactory.builder()
            .enable(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
            .build();

    private JsonText() {}

    /** Writes compact JSON in UTF-8. Raw values are copied unchanged. */
    public static byte[] write(JsonNode json) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (JsonParser tokens = json.traverse();
                JsonGenerator generator = STREAMS.createGenerator(bytes)) {
            while (tokens.nextToken() != null) {
                if (tokens.hasToken(JsonToken.VALUE_EMBEDDED_OBJECT)
                        && tokens.getEmbeddedObject() instanceof RawValue raw) {
                    generator.writeRawValue(raw.rawValue().toString());
                } else {
                    generator.copyCurrentEvent(tokens);
                }
            }
        } catch (IOException e) {
            throw new UncheckedIOException("unexpected failure while writing a JSON tree to memory", e);
        }
        return bytes.toByteArray();
    }

    /**
     * Reads one JSON value. Returns the missing node if the input contains only whitespace.
     *
     * @throws IOException if the input is not JSON, has a duplicate field, is nested more than 1,000 levels deep, or
     *     has trailing content
     */
    public static JsonNode read(byte[] bytes) throws IOException {
        try (JsonParser parser = STREAMS.createParser(bytes)) {
            JsonNode json = parser.nextToken() == null ? NODES.missingNode() : value(parser);
            if (parser.nextToken() != null) {
                throw new JsonParseException(
                        parser, "unexpected content after the first value", parser.currentTokenLocation());
            }
            return json;
        }
    }

    private static JsonNode value(JsonParser parser) throws IOException {
        return switch (parser.currentToken()) {
            case START_OBJECT -> object(parser);
            case START_ARRAY -> array(parser);
            case VALUE_STRING -> NODES.textNode(parser.getText());
            case VALUE_NUMBER_INT -> NODES.numberNode(parser.getBigIntegerValue());
            case VALUE_NUMBER_FLOAT -> NODES.numberNode(parser.getDoubleValue());
            case VALUE_TRUE, VALUE_FALSE -> NODES.booleanNode(parser.getBooleanValue());
            default -> NODES.nullNode();
        };
    }

    private static ObjectNode object(JsonParser parser) throws IOException {
        ObjectNode object = NODES.objectNode();
        for (String name = parser.nextFieldName(); name != null; name = parser.nextFieldName()) {
            parser.nextToken();
            object.set(name, value(parser));
        }
        return object;
    }

    private static ArrayNode array(JsonParser parser) throws IOException {
        ArrayNode array = NODES.arrayNode();
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            array.add(value(parser));
        }
        return array;
    }
}
