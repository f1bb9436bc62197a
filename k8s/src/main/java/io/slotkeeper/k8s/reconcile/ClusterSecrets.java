package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Secret;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.render.ApiTokens;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/**
 * The Secrets that a spec names for its servers.
 *
 * @param caCertificates the PEM text of {@code ca.crt}; empty without TLS
 * @param password empty without a password
 */
record ClusterSecrets(Optional<String> caCertificates, Optional<PasswordSecret> password) {
    /** Returns the passwords of which a running server accepts at least one; empty without a password. */
    List<String> passwords() {
        return password.map(PasswordSecret::passwords).orElse(List.of());
    }

    /** Reads the Secrets. Returns empty and reports the problem if one is missing or unusable. Blocks. */
    static Optional<ClusterSecrets> read(ClusterActions actions) {
        RedisClusterSpec spec = actions.cluster().clusterSpec();
        Optional<String> caCertificates = Optional.ofNullable(spec.tls())
                .flatMap(tls -> readValid(actions, tls.secretName(), TlsSecret::problem))
                .map(TlsSecret::caCertificates);
        Optional<PasswordSecret> password = Optional.ofNullable(spec.auth())
                .flatMap(auth -> readValid(actions, auth.secretName(), PasswordSecret::problem))
                .map(PasswordSecret::new);
        return (spec.tls() != null && caCertificates.isEmpty()) || (spec.auth() != null && password.isEmpty())
                ? Optional.empty()
                : Optional.of(new ClusterSecrets(caCertificates, password));
    }

    private static Optional<Secret> readValid(
            ClusterActions actions, String name, BiFunction<String, Optional<Secret>, Optional<String>> problemOf) {
        Optional<Secret> secret = actions.applier().secret(actions.names().namespace(), name);
        Optional<String> problem = problemOf.apply(name, secret);
        problem.ifPresent(text -> actions.report().refused("SecretMissing", text));
        return problem.isPresent() ? Optional.empty() : secret;
    }

    /**
     * Creates the Secret with the API tokens if it is missing. Returns false and reports the problem if the existing Secret
     * is unusable. Blocks.
     */
    static boolean ensureTokens(ClusterActions actions, Optional<Secret> tokens) {
        if (tokens.isEmpty()) {
            actions.applier().save(ApiTokens.create(actions.cluster(), new SecureRandom()));
            return true;
        }
        if (ApiTokens.belongsToOtherKind(tokens.get(), actions.names())) {
            actions.report().nameTaken(tokens.get(), "");
            return false;
        }
        String missing = String.join(" and ", ApiTokens.missingKeys(tokens.get()));
        if (missing.isEmpty()) {
            return true;
        }
        if (ApiTokens.isCreatedByOperator(tokens.get())) {
            actions.report()
                    .refused(
                            "SecretMissing",
                            "the Secret " + actions.names().api() + " lacks " + missing
                                    + ": add the missing data, or delete"
                                    + " the Secret so that the Kubernetes operator creates a new one");
        } else {
            actions.report()
                    .nameTaken(tokens.get(), "; if it is meant to hold this cluster's API tokens, add " + missing);
        }
        return false;
    }
}
