package io.slotkeeper.k8s.render;

import io.slotkeeper.k8s.api.MetadataSpec;
import java.util.Objects;
import java.util.stream.Stream;

/** Checks the labels and annotations that users add. */
final class UserMetadata {
    /** The keys by which the Kubernetes operator and the StatefulSets find their resources and record their progress. */
    private static final String RESERVED =
            "slotkeeper\\.io/.*|app\\.kubernetes\\.io/(name|instance|component|managed-by)"
                    + "|statefulset\\.kubernetes\\.io/.*|controller-revision-hash";

    private UserMetadata() {}

    /**
     * Returns the metadata, or none for null.
     *
     * @throws InvalidSpecException if a key is reserved
     */
    static MetadataSpec check(String field, MetadataSpec metadata) {
        MetadataSpec present = Objects.requireNonNullElse(metadata, MetadataSpec.NONE);
        Stream.concat(present.labels().keySet().stream(), present.annotations().keySet().stream())
                .filter(key -> key.matches(RESERVED))
                .forEach(key -> {
                    throw new InvalidSpecException(field + ": remove " + key + ": Slotkeeper sets it");
                });
        return present;
    }
}
