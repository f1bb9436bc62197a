package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.slotkeeper.k8s.api.RedisResource;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates and reads the Secret that holds the tokens for the coordinators' API. The Kubernetes operator creates the
 * Secret once and never changes it, so users may edit it.
 */
public final class ApiTokens {
    /** The key of the token file that the coordinators read. */
    static final String FILE = "tokens";

    /** The key of the admin token, which the operator, the preStop hook and commands under {@code kubectl exec} use. */
    static final String ADMIN = "admin";

    private static final int BYTES = 32;

    private ApiTokens() {}

    /** Returns a new Secret that allows anonymous reads and has one random admin token. */
    public static Secret create(RedisResource cluster, SecureRandom random) {
        byte[] token = new byte[BYTES];
        random.nextBytes(token);
        String admin = HexFormat.of().formatHex(token);
        ResourceNames names = ResourceNames.of(cluster);
        return new SecretBuilder()
                .withNewMetadata()
                .withName(names.api())
                .withNamespace(names.namespace())
                .withLabels(names.labels())
                .withOwnerReferences(Rendering.owner(cluster))
                .endMetadata()
                .withType("Opaque")
                .withData(Map.of(FILE, encoded("admin " + admin + "\nread *\n"), ADMIN, encoded(admin)))
                .build();
    }

    /** Returns whether the Kubernetes operator has created this Secret. Any other may belong to an application. */
    public static boolean isCreatedByOperator(Secret secret) {
        return ResourceNames.MANAGER.equals(secret.getMetadata().getLabels().get("app.kubernetes.io/managed-by"));
    }

    /** Returns whether the Kubernetes operator has created this Secret for a resource of the other kind. */
    public static boolean belongsToOtherKind(Secret secret, ResourceNames names) {
        return isCreatedByOperator(secret)
                && secret.getMetadata()
                        .getLabels()
                        .containsKey(names.standalone() ? ResourceNames.CLUSTER : ResourceNames.GROUP);
    }

    /** Returns the keys that a Secret needs in order to be usable, but lacks. */
    public static List<String> missingKeys(Secret secret) {
        return Stream.of(FILE, ADMIN).filter(key -> data(secret, key).isEmpty()).toList();
    }

    /** Returns the admin token. */
    public static Optional<String> admin(Secret secret) {
        return data(secret, ADMIN)
                .map(text -> new String(Base64.getDecoder().decode(text), StandardCharsets.UTF_8).strip());
    }

    private static Optional<String> data(Secret secret, String key) {
        return Optional.ofNullable(secret.getData()).map(data -> data.get(key)).filter(text -> !text.isEmpty());
    }

    private static String encoded(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }
}
