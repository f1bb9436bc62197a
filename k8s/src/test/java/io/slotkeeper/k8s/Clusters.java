package io.slotkeeper.k8s;

import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisGroup;

/** Creates the custom resources as users write them. */
public final class Clusters {
    /** The UID that an API server would have assigned. */
    public static final String UID = "6f0c2f6e-0d5c-4f0e-9d53-5b4a3c0f8a11";

    private Clusters() {}

    /** Returns a cluster with an empty spec. */
    public static RedisCluster named(String name) {
        return of(name, "{}");
    }

    /**
     * Returns a cluster in the namespace {@code ns}.
     *
     * @param spec the spec in YAML
     */
    public static RedisCluster of(String name, String spec) {
        String yaml = """
                apiVersion: slotkeeper.io/v1alpha1
                kind: RedisCluster
                metadata: {name: %s, namespace: ns, uid: %s}
                spec:
                """.formatted(name, UID);
        return Serialization.unmarshal(yaml + spec.indent(2), RedisCluster.class);
    }

    /**
     * Returns a group in the namespace {@code ns}.
     *
     * @param spec the spec in YAML
     */
    public static RedisGroup group(String name, String spec) {
        String yaml = """
                apiVersion: slotkeeper.io/v1alpha1
                kind: RedisGroup
                metadata: {name: %s, namespace: ns}
                spec:
                """.formatted(name);
        return Serialization.unmarshal(yaml + spec.indent(2), RedisGroup.class);
    }
}
