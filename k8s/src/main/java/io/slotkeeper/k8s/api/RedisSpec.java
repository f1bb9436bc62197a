package io.slotkeeper.k8s.api;

import com.fasterxml.jackson.annotation.JsonPropertyDescription;
import com.fasterxml.jackson.databind.JsonNode;
import io.fabric8.crd.generator.annotation.PreserveUnknownFields;
import io.fabric8.generator.annotation.Default;
import io.fabric8.generator.annotation.Size;
import io.fabric8.kubernetes.api.model.ResourceRequirements;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The Redis servers.
 *
 * @param image an image of Redis 6.2, 7 or 8, or of Valkey; it must contain {@code redis-server}, {@code redis-cli},
 *     {@code sh} and {@code sha1sum}
 * @param config {@code redis.conf} directives that the {@link DirectiveRules} allow; values may have any type, because
 *     YAML parses an unquoted {@code yes} as a boolean
 * @param resources the Redis container's requests and limits; null for the defaults
 * @param modules the arguments of {@code loadmodule} directives, or {@link #BUNDLED_MODULES}
 * @param podTemplate additions to the pods; null for none
 */
public record RedisSpec(
        @JsonPropertyDescription("Container image of Redis 6.2, 7 or 8, or a Valkey"
                + " image that provides redis-server and redis-cli.")
        @Default(RedisSpec.IMAGE)
        @Size(min = 1, max = 512)
        String image,

        @JsonPropertyDescription("redis.conf directives, for example maxmemory-policy: allkeys-lru. Each value"
                + " is a single-line string, a number, yes or no. Directives that Redis can change"
                + " at runtime are applied without a restart. Default: the server's own defaults,"
                + " except that save is off and appendonly is yes if the cluster has storage.")
        @Size(max = 100)
        Map<String, JsonNode> config,

        @JsonPropertyDescription("Resource requests and limits of the Redis container."
                + " Default: a request of 250m CPU, and no limits.")
        ResourceRequirements resources,

        @JsonPropertyDescription(
                "Modules to load. Each is the path of a file in the image, with its arguments, or the word"
                        + " bundled for all modules of the Redis 8 image or of Valkey's bundle. Default: none.")
        @Size(max = 32)
        List<String> modules,

        @JsonPropertyDescription(
                "Pod template that is merged into the Redis pods, such as labels, a priority class or more containers."
                        + " It cannot replace what Slotkeeper depends on. Default: none.")
        @PreserveUnknownFields
        JsonNode podTemplate) {
    /** The entry of {@code modules} that stands for those which the image's own entry point would load. */
    public static final String BUNDLED_MODULES = "bundled";

    /** The default image. */
    static final String IMAGE = "redis:7.2";

    /** Sorts the directives, so that reordering them in the spec does not restart any pod. */
    public RedisSpec {
        modules = modules == null ? List.of() : List.copyOf(modules);
        image = Objects.requireNonNullElse(image, IMAGE);
        config = new TreeMap<>(Objects.requireNonNullElse(config, Map.of()));
    }

    /**
     * Returns the directives in {@code redis.conf} syntax, sorted by name. Omits those whose value has no such form.
     */
    public SortedMap<String, String> directives() {
        SortedMap<String, String> directives = new TreeMap<>();
        config.forEach((name, value) -> argument(value).ifPresent(text -> directives.put(name, text)));
        return directives;
    }

    /**
     * Converts a value from the spec to {@code redis.conf} syntax. Returns empty unless the value is a string, a number
     * or a boolean.
     */
    public static Optional<String> argument(JsonNode value) {
        if (value.isBoolean()) {
            return Optional.of(value.booleanValue() ? "yes" : "no");
        }
        if (value.isNumber()) {
            // Redis does not accept scientific notation.
            return Optional.of(value.decimalValue().toPlainString());
        }
        return Optional.ofNullable(value.textValue());
    }
}
