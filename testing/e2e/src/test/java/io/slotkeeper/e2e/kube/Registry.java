package io.slotkeeper.e2e.kube;

import io.fabric8.kubernetes.api.model.LocalObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.slotkeeper.k8s.render.Images;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What there is to pull: the images of a release and of Redis, and the same behind a password. Thread-safe. */
public final class Registry {
    /** Images with this in front of their name are pulled with {@link #PULL_SECRET} only. */
    public static final String PRIVATE = "private.example.com/";

    /** The pod names this Secret, and it is there. */
    public static final String PULL_SECRET = "right-pull-secret";

    private static final Images RELEASED = Images.ofRelease(Images.VERSION);
    private static final Set<String> THERE = Set.of(RELEASED.coordinator(), RELEASED.agent(), "redis:7.2");

    private final KubernetesClient client;

    Registry(KubernetesClient client) {
        this.client = client;
    }

    /** Why a container's image cannot be pulled; absent when it can. */
    Optional<String> refusal(Pod pod, String image) {
        boolean isPrivate = image.startsWith(PRIVATE);
        if (isPrivate && !hasPullSecret(pod)) {
            return Optional.of("unauthorized: " + image);
        }
        String name = isPrivate ? image.substring(PRIVATE.length()) : image;
        return THERE.contains(name) ? Optional.empty() : Optional.of("not found: " + image);
    }

    private boolean hasPullSecret(Pod pod) {
        List<LocalObjectReference> named = pod.getSpec().getImagePullSecrets();
        return named.stream().anyMatch(secret -> secret.getName().equals(PULL_SECRET))
                && client.secrets()
                                .inNamespace(pod.getMetadata().getNamespace())
                                .withName(PULL_SECRET)
                                .get()
                        != null;
    }
}
