package io.slotkeeper.k8s.api;

import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;

/**
 * Loads the CRD of {@link RedisCluster}. The file is generated from the Java types, and a test checks that it is up to
 * date.
 */
public final class CrdManifest {
    /** The name of the class path resource. */
    static final String FILE = "redisclusters.slotkeeper.io.yaml";

    private CrdManifest() {}

    /** Returns a new copy of the CRD. */
    public static CustomResourceDefinition load() {
        try (InputStream in = CrdManifest.class.getResourceAsStream(FILE)) {
            if (in == null) {
                throw new IllegalStateException(FILE + " is missing from the class path");
            }
            return Serialization.unmarshal(in, CustomResourceDefinition.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
