package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.slotkeeper.k8s.api.RedisResource;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Builds and reads Secrets. */
public final class SecretResources {
    private SecretResources() {}

    /** Returns a Secret that belongs to a resource. */
    public static Secret create(RedisResource owner, String name, Map<String, String> texts) {
        ResourceNames names = ResourceNames.of(owner);
        Secret secret = new SecretBuilder()
                .withMetadata(names.metadata(name, names.labels()))
                .withType("Opaque")
                .build();
        secret.getMetadata().setOwnerReferences(List.of(Rendering.owner(owner)));
        texts.forEach((key, text) -> secret.getData().put(key, encoded(text)));
        return secret;
    }

    /** Returns the value of a key; empty if it is missing or empty. */
    public static Optional<String> text(Secret secret, String key) {
        return Optional.ofNullable(secret.getData())
                .map(data -> data.get(key))
                .filter(text -> !text.isEmpty())
                .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8));
    }

    static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
