package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.render.ApiTokens;
import io.slotkeeper.k8s.render.RenderRequest.Inherited;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.render.SecretResources;
import io.slotkeeper.k8s.roll.RollPlan.Blocked;
import io.slotkeeper.k8s.roll.RollPlan.Reason;
import io.slotkeeper.net.PemCertificates;
import java.io.IOException;
import java.security.SecureRandom;
import java.security.cert.CertificateException;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        RedisClusterSpec spec = actions.spec();
        Optional<String> caCertificates = Optional.ofNullable(spec.tls())
                .flatMap(tls -> readValid(actions, tls.secretName(), ClusterSecrets::tlsProblem))
                .flatMap(secret -> SecretResources.text(secret, "ca.crt"));
        Optional<PasswordSecret> password = Optional.ofNullable(spec.auth())
                .flatMap(auth -> readValid(actions, auth.secretName(), PasswordSecret::problem))
                .map(PasswordSecret::new);
        return (spec.tls() != null && caCertificates.isEmpty()) || (spec.auth() != null && password.isEmpty())
                ? Optional.empty()
                : Optional.of(new ClusterSecrets(caCertificates, password));
    }

    private static Optional<Secret> readValid(
            ClusterActions actions, String name, BiFunction<String, Optional<Secret>, Optional<String>> problemOf) {
        Optional<Secret> secret = actions.secret(name);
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

    /**
     * Checks that a pod that starts with the current Secret and the running pods of its shard can authenticate to each
     * other. Both directions matter: a replica authenticates to its primary, and each pod may have either role.
     *
     * <p>The check queries the running servers, so that nothing derived from a password has to be stored.
     *
     * @return why the update must wait and how to fix it; empty if all of these pods are compatible with new pods
     */
    Optional<Blocked> rotationProblem(List<Pod> running, RedisServers servers) {
        return password.flatMap(secret -> running.stream()
                .flatMap(pod -> rotationProblem(pod, secret, servers).stream())
                .findFirst());
    }

    private Optional<Blocked> rotationProblem(Pod pod, PasswordSecret secret, RedisServers servers) {
        String name = name(pod);
        try {
            Optional<String> masterauth =
                    servers.readMasterauth(pod.getStatus().getPodIP(), secret.password(), caCertificates);
            if (masterauth.isEmpty()) {
                return notAccepted(name + " does not accept the new password: in the Secret, put the old password"
                        + " back into the key password, and the new one into also-accepted");
            }
            return secret.accepts(masterauth.get())
                    ? Optional.empty()
                    : notAccepted(name + " still authenticates with the old password: keep that password in"
                            + " the key also-accepted of the Secret until every pod is replaced");
        } catch (IOException e) {
            return Optional.of(new Blocked(
                    Reason.ShardNotSafe,
                    "cannot check whether the server in " + name + " accepts the password (" + e.getMessage()
                            + "): the Kubernetes operator must be able to reach port 6379 of the pods"));
        }
    }

    private static Optional<Blocked> notAccepted(String text) {
        return Optional.of(new Blocked(
                Reason.PasswordNotAccepted, text + "; see the password rotation steps in docs/kubernetes/security.md"));
    }

    /** Returns the problem and its remedy, or empty if the TLS Secret is usable. */
    private static Optional<String> tlsProblem(String name, Optional<Secret> secret) {
        if (secret.isEmpty()) {
            return Optional.of("tls.secretName is " + name + ", but there is no such Secret: create it with the keys"
                    + " tls.crt, tls.key and ca.crt; no changes are applied until then");
        }
        String missing = Stream.of("tls.crt", "tls.key", "ca.crt")
                .filter(key -> SecretResources.text(secret.get(), key).isEmpty())
                .collect(Collectors.joining(" and "));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("the Secret " + name + " lacks " + missing + ": add the missing data in PEM format");
    }

    /**
     * Returns the domain of the pods' names, if clients are to get those instead of IP addresses. Running pods keep what they have: a
     * cluster node that prefers names sends clients nowhere for a node without one.
     */
    static Optional<String> nodeDomain(ClusterActions actions, List<StatefulSet> redisSets) {
        if (!redisSets.isEmpty()) {
            return redisSets.get(0).getSpec().getTemplate().getSpec().getContainers().get(0).getEnv().stream()
                    .filter(variable -> variable.getName().equals(Inherited.NODE_DOMAIN))
                    .map(EnvVar::getValue)
                    .findFirst();
        }
        RedisClusterSpec spec = actions.spec();
        ResourceNames names = actions.names();
        String wildcard = "\\*\\." + names.nodes() + "\\." + names.namespace() + "\\.svc(\\.[a-z0-9.-]+)?";
        return Optional.ofNullable(spec.tls())
                .filter(tls -> !Boolean.FALSE.equals(tls.announceNames())
                        && !spec.network().hasExternalClients())
                .flatMap(tls -> actions.secret(tls.secretName()))
                .flatMap(secret ->
                        hostNames(secret).filter(name -> name.matches(wildcard)).findFirst())
                .map(name -> name.substring("*.".length()));
    }

    /** A server reports a certificate that cannot be parsed. */
    private static Stream<String> hostNames(Secret secret) {
        try {
            Collection<List<?>> names = PemCertificates.parse(
                            "tls.crt", SecretResources.text(secret, "tls.crt").orElse(""))
                    .get(0)
                    .getSubjectAlternativeNames();
            return Stream.ofNullable(names).flatMap(Collection::stream).map(name -> String.valueOf(name.get(1)));
        } catch (CertificateException invalid) {
            return Stream.empty();
        }
    }
}
