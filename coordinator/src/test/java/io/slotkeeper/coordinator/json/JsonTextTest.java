package io.slotkeeper.coordinator.json;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.util.RawValue;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Compares {@link JsonText} with Jackson's ObjectMapper, which the first release used for reading and writing. */
class JsonTextTest {
    private static final ObjectMapper MAPPER = new ObjectMapper();

    @Test
    void writesTheSameBytes() throws IOException {
        ObjectNode json = MAPPER.createObjectNode()
                .put("text", "\"quoted\"\n\u0001 ü 😀")
                .put("int", -1)
                .put("long", Long.MAX_VALUE)
                .put("double", 0.1)
                .put("float", 0.1f)
                .put("large", 1e21)
                .put("no number", Double.NaN)
                .put("flag", true)
                .putRawValue("written before", new RawValue("[{\"ü\":1}]"))
                .putNull("nothing");
        json.putObject("empty");
        json.putArray("lists").addArray().add(0).addNull().addArray();

        assertThat(JsonText.write(json)).isEqualTo(MAPPER.writeValueAsBytes(json));
        assertThat(JsonText.write(json.path("lists"))).isEqualTo(MAPPER.writeValueAsBytes(json.path("lists")));
        assertThat(JsonText.write(json.path("empty"))).asString().isEqualTo("{}");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "{}",
                "\uFEFF{\"a\" : [1, -2.50, 1e3, 99999999999999999999, null, true, false, [], {\"\": \"\\u00fc\"}]}\r\n",
                "\"text\"",
                "null"
            })
    void readsTheSameValues(String text) throws IOException {
        assertThat(read(text)).hasToString(MAPPER.readTree(bytes(text)).toString());
    }

    @Test
    void detectsIntegersAndWhetherTheyFitALong() throws IOException {
        JsonNode numbers = read("[9223372036854775807, 9223372036854775808, 1.0]");
        assertThat(numbers.get(0).longValue()).isEqualTo(Long.MAX_VALUE);
        assertThat(numbers).extracting(JsonNode::canConvertToLong).containsExactly(true, false, true);
        assertThat(numbers).extracting(JsonNode::isIntegralNumber).containsExactly(true, true, false);
    }

    @Test
    void whitespaceIsAMissingValue() throws IOException {
        assertThat(read(" \n").isMissingNode()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(strings = {"{", "[", "[1,", "{\"a\"", "{\"a\":}", "[}", "]", "{} {}", "{} x", "{\"a\":1,\"a\":1}"})
    void rejectsAnythingButOneCompleteValue(String text) {
        assertThatThrownBy(() -> read(text)).isInstanceOf(JsonProcessingException.class);
    }

    @Test
    void rejectsDeepNestingBeforeTheStackOverflows() {
        assertThatThrownBy(() -> read("[".repeat(60_000))).hasMessageContaining("nesting depth");
    }

    private static JsonNode read(String text) throws IOException {
        return JsonText.read(bytes(text));
    }

    private static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
