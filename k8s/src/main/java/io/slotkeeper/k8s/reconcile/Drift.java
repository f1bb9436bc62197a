package io.slotkeeper.k8s.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * Detects whether a live resource has drifted from what the Kubernetes operator applied. These do not count as drift:
 *
 * <ul>
 *   <li>fields that the API server added, such as defaults and the status;
 *   <li>quantities that the API server normalised, such as {@code cpu: 0.5};
 *   <li>list entries with another name that a webhook added, because an apply would not remove them.
 * </ul>
 */
final class Drift {
    private static final Set<String> QUANTITIES = Set.of("requests", "limits");
    private static final ObjectMapper JSON = new ObjectMapper();

    private Drift() {}

    static boolean differs(HasMetadata desired, HasMetadata live) {
        return !contains(JSON.valueToTree(live), JSON.valueToTree(desired));
    }

    private static boolean contains(JsonNode live, JsonNode desired) {
        if (desired.isObject()) {
            return live.isObject()
                    && desired.properties().stream()
                            .allMatch(field -> hasField(live.path(field.getKey()), field.getKey(), field.getValue()));
        }
        if (desired.isArray() && !desired.isEmpty() && desired.get(0).has("name")) {
            return desired.valueStream()
                    .allMatch(item -> live.valueStream().anyMatch(liveItem -> contains(liveItem, item)));
        }
        if (desired.isArray()) {
            return live.size() == desired.size()
                    && IntStream.range(0, desired.size()).allMatch(i -> contains(live.get(i), desired.get(i)));
        }
        return desired.isNull() || desired.asText().equals(live.asText());
    }

    /**
     * Returns whether a live field matches. The API server omits empty fields, so a missing field matches an empty one.
     */
    private static boolean hasField(JsonNode live, String name, JsonNode desired) {
        return (isEmpty(desired) && isEmpty(live))
                || (QUANTITIES.contains(name) ? hasQuantities(live, desired) : contains(live, desired));
    }

    private static boolean hasQuantities(JsonNode live, JsonNode desired) {
        return desired.properties().stream()
                .allMatch(each -> live.has(each.getKey())
                        && quantity(live.path(each.getKey())).compareTo(quantity(each.getValue())) == 0);
    }

    private static Quantity quantity(JsonNode text) {
        return new Quantity(text.asText());
    }

    private static boolean isEmpty(JsonNode node) {
        return node.isNull() || node.isMissingNode() || (node.isContainerNode() && node.isEmpty());
    }
}
