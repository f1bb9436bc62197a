package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.slotkeeper.k8s.api.RedisResource;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Creates and reads the Secret that holds the tokens for the coordinators' API. The Kubernetes operator creates the
 * Secret once and changes only the lines of groups, so users may edit it.
 */
public final class ApiTokens {
    /** The key of the token file that the coordinators read. */
    static final String FILE = "tokens";

    /** The key of the admin token, which the operator, the preStop hook and commands under {@code kubectl exec} use. */
    static final String ADMIN = "admin";

    private static final String PODS = "pods:";

    private static final int BYTES = 32;

    private ApiTokens() {}

    /** Returns a new Secret that allows anonymous reads and has one random admin token. */
    public static Secret create(RedisResource cluster, SecureRandom random) {
        byte[] token = new byte[BYTES];
        random.nextBytes(token);
        String admin = HexFormat.of().formatHex(token);
        return SecretResources.create(
                cluster, ResourceNames.of(cluster).api(), Map.of(FILE, "admin " + admin + "\nread *\n", ADMIN, admin));
    }

    /** Returns whether the Kubernetes operator has created this Secret. Any other may belong to an application. */
    public static boolean isCreatedByOperator(Secret secret) {
        return ResourceNames.MANAGER.equals(secret.getMetadata().getLabels().get("app.kubernetes.io/managed-by"));
    }

    /** Returns whether the Kubernetes operator has created this Secret for a resource of the other kind. */
    public static boolean belongsToOtherKind(Secret secret, ResourceNames names) {
        return isCreatedByOperator(secret)
                && Arrays.stream(ResourceNames.Kind.values())
                        .filter(kind -> kind != names.kind())
                        .anyMatch(kind -> secret.getMetadata().getLabels().containsKey(kind.ownerLabel()));
    }

    /** Returns the keys that a Secret needs in order to be usable, but lacks. */
    public static List<String> missingKeys(Secret secret) {
        return Stream.of(FILE, ADMIN)
                .filter(key -> SecretResources.text(secret, key).isEmpty())
                .toList();
    }

    /** Returns the admin token. */
    public static Optional<String> admin(Secret secret) {
        return SecretResources.text(secret, ADMIN).map(String::strip);
    }

    /**
     * Returns the Secret of shared coordinators with another token for the pods of a group, or without one. Returns empty if nothing
     * changes. The lines of users stay as they are.
     */
    public static Optional<Secret> withGroupToken(Secret shared, String group, Optional<String> token) {
        String end = " name=" + PODS + group + " group=" + group;
        List<String> lines =
                SecretResources.text(shared, FILE).orElse("").lines().toList();
        List<String> desired =
                token
                        .filter(text -> text.matches("[A-Za-z0-9._~+/-]{16,512}=*"))
                        .map(text -> "admin " + text + end)
                        .stream()
                        .toList();
        if (lines.stream().filter(line -> line.endsWith(end)).toList().equals(desired)) {
            return Optional.empty();
        }
        String file = Stream.concat(lines.stream().filter(line -> !line.endsWith(end)), desired.stream())
                .collect(Collectors.joining("\n", "", "\n"));
        return Optional.of(new SecretBuilder(shared)
                .addToData(FILE, SecretResources.encoded(file))
                .build());
    }

    /** Returns the groups that {@link #withGroupToken} has added. */
    public static List<String> groups(Secret shared) {
        return Pattern.compile(" name=" + PODS + "(\\S+) group=\\1$", Pattern.MULTILINE)
                .matcher(SecretResources.text(shared, FILE).orElse(""))
                .results()
                .map(line -> line.group(1))
                .toList();
    }
}
