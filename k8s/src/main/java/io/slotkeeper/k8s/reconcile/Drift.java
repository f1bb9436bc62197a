package io.slotkeeper.k8s.reconcile;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.StreamSupport;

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

    static boolean differs(HasMetadata wanted, HasMetadata live) {
        return !contains(JSON.valueToTree(live), JSON.valueToTree(wanted));
    }

    private static boolean contains(JsonNode live, JsonNode wanted) {
        if (wanted.isObject()) {
            return live.isObject()
                    && wanted.properties().stream()
                            .allMatch(field -> hasField(live.path(field.getKey()), field.getKey(), field.getValue()));
        }
        if (wanted.isArray() && !wanted.isEmpty() && wanted.get(0).has("name")) {
            return StreamSupport.stream(wanted.spliterator(), false)
                    .allMatch(item ->
                            StreamSupport.stream(live.spliterator(), false).anyMatch(there -> contains(there, item)));
        }
        if (wanted.isArray()) {
            return live.size() == wanted.size()
                    && IntStream.range(0, wanted.size()).allMatch(i -> contains(live.get(i), wanted.get(i)));
        }
        return wanted.isNull() || wanted.asText().equals(live.asText());
    }

    /**
     * Returns whether a live field matches. The API server omits empty fields, so a missing field matches an empty one.
     */
    private static boolean hasField(JsonNode live, String name, JsonNode wanted) {
        return (isEmpty(wanted) && isEmpty(live))
                || (QUANTITIES.contains(name) ? hasQuantities(live, wanted) : contains(live, wanted));
    }

    private static boolean hasQuantities(JsonNode live, JsonNode wanted) {
        return wanted.properties().stream()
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
