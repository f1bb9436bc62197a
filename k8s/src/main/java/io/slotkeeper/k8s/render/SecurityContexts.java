package io.slotkeeper.k8s.render;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.PodSecurityContext;
import io.fabric8.kubernetes.api.model.PodSecurityContextBuilder;
import io.fabric8.kubernetes.api.model.SecurityContext;
import io.fabric8.kubernetes.api.model.SecurityContextBuilder;
import io.slotkeeper.k8s.api.RedisClusterSpec;

/** Builds the security contexts: the "restricted" Pod Security Standard, with the overrides of the spec. */
final class SecurityContexts {
    /** The unprivileged user of the Redis images. The agent must run as the same user to kill a hung server. */
    private static final long DEFAULT_USER_ID = 999;

    private static final ObjectMapper JSON = new ObjectMapper();

    private SecurityContexts() {}

    /**
     * Returns the pods' context. With an override, there is no default user ID, because OpenShift assigns one and refuses
     * all others. The group IDs follow the user ID, so that the user can write to the volumes.
     */
    static PodSecurityContext ofPod(RedisClusterSpec spec) {
        PodSecurityContext override = spec.podSecurityContext();
        Long userId = override == null ? Long.valueOf(DEFAULT_USER_ID) : override.getRunAsUser();
        PodSecurityContext restricted = new PodSecurityContextBuilder()
                .withRunAsNonRoot(true)
                .withRunAsUser(userId)
                .withRunAsGroup(userId)
                .withFsGroup(userId)
                .withFsGroupChangePolicy("OnRootMismatch")
                .withNewSeccompProfile()
                .withType("RuntimeDefault")
                .endSeccompProfile()
                .build();
        return overlay(restricted, override, PodSecurityContext.class);
    }

    static SecurityContext ofContainer(RedisClusterSpec spec) {
        SecurityContext restricted = new SecurityContextBuilder()
                .withAllowPrivilegeEscalation(false)
                .withReadOnlyRootFilesystem(true)
                .withNewCapabilities()
                .withDrop("ALL")
                .endCapabilities()
                .build();
        return overlay(restricted, spec.containerSecurityContext(), SecurityContext.class);
    }

    /** Replaces each top-level field that the override sets. */
    private static <T> T overlay(T defaults, T override, Class<T> type) {
        if (override == null) {
            return defaults;
        }
        ObjectNode merged = JSON.valueToTree(defaults);
        merged.setAll(JSON.<ObjectNode>valueToTree(override));
        return JSON.convertValue(merged, type);
    }
}
