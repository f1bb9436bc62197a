package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.EnvVar;
import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.api.model.apps.StatefulSet;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.k8s.render.Inherited;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.render.SecretResources;
import io.slotkeeper.net.PemCertificates;
import java.nio.charset.StandardCharsets;
import java.security.cert.CertificateException;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Validates and reads the Secret that holds the TLS certificates of the Redis servers. */
final class TlsSecret {
    private static final String CA_KEY = "ca.crt";

    private TlsSecret() {}

    /** Returns the problem and its remedy, or empty if the Secret is usable. */
    static Optional<String> problem(String name, Optional<Secret> secret) {
        if (secret.isEmpty()) {
            return Optional.of("tls.secretName is " + name + ", but there is no such Secret: create it with the keys"
                    + " tls.crt, tls.key and ca.crt; no changes are applied until then");
        }
        String missing = Stream.of("tls.crt", "tls.key", CA_KEY)
                .filter(key -> secret.get().getData() == null
                        || secret.get().getData().getOrDefault(key, "").isEmpty())
                .collect(Collectors.joining(" and "));
        return missing.isEmpty()
                ? Optional.empty()
                : Optional.of("the Secret " + name + " lacks " + missing + ": add the missing data in PEM format");
    }

    /** Returns the CA certificates in PEM format. */
    static String caCertificates(Secret secret) {
        return new String(Base64.getDecoder().decode(secret.getData().get(CA_KEY)), StandardCharsets.US_ASCII);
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
        RedisClusterSpec spec = actions.cluster().clusterSpec();
        ResourceNames names = actions.names();
        String wildcard = "\\*\\." + names.nodes() + "\\." + names.namespace() + "\\.svc(\\.[a-z0-9.-]+)?";
        return Optional.ofNullable(spec.tls())
                .filter(tls -> !Boolean.FALSE.equals(tls.announceNames())
                        && !spec.network().hasExternalClients())
                .flatMap(tls -> actions.applier().secret(names.namespace(), tls.secretName()))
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
