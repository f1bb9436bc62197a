package io.slotkeeper.k8s.api;

import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.api.model.apiextensions.v1.CustomResourceDefinition;
import io.fabric8.kubernetes.client.utils.Serialization;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.List;

/** Loads the CRDs. The files are generated from the Java types, and a test checks that they are up to date. */
public final class CrdManifest {
    /** The kinds that have a CRD. */
    public static final List<Class<? extends RedisResource>> KINDS =
            List.of(RedisCluster.class, RedisGroup.class, RedisCoordinatorSet.class);

    private CrdManifest() {}

    /** Returns the name of the class path resource. */
    static String file(Class<? extends RedisResource> kind) {
        return HasMetadata.getFullResourceName(kind) + ".yaml";
    }

    /** Returns a new copy of the CRD of a kind. */
    public static CustomResourceDefinition load(Class<? extends RedisResource> kind) {
        try (InputStream in = CrdManifest.class.getResourceAsStream(file(kind))) {
            if (in == null) {
                throw new IllegalStateException(file(kind) + " is missing from the class path");
            }
            return Serialization.unmarshal(in, CustomResourceDefinition.class);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
