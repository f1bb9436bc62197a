package io.slotkeeper.k8s.coordinators;

import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Secret;
import io.slotkeeper.admin.ClientAccess;
import io.slotkeeper.k8s.render.ApiTokens;
import io.slotkeeper.k8s.render.Encryption;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.render.SecretResources;
import io.slotkeeper.net.PemCertificates;
import io.slotkeeper.net.UnderscoreTrust;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;

/**
 * How the Kubernetes operator reaches one set of coordinators.
 *
 * @param group the only group of shared coordinators that the caller deals with; empty if it deals with everything
 */
public record ApiAccess(ClientAccess client, Optional<ResourceNames> group) {
    /**
     * Reads the token and the CA of the coordinators. The Kubernetes operator connects to IP addresses, so it requires the name of the
     * coordinators' Service in their certificate instead.
     *
     * @param secrets returns a Secret by name
     */
    public static ApiAccess read(
            Function<String, Optional<Secret>> secrets,
            ResourceNames coordinators,
            List<Pod> pods,
            ResourceNames caller) {
        Optional<SSLContext> trust = pods.stream().anyMatch(Encryption::hasApiTls)
                ? secrets.apply(coordinators.coordinatorCertificate())
                        .flatMap(secret -> SecretResources.text(secret, "ca.crt"))
                        .flatMap(text -> trust(text, coordinators))
                : Optional.empty();
        return new ApiAccess(
                new ClientAccess(secrets.apply(coordinators.api()).flatMap(ApiTokens::admin), trust),
                Optional.of(caller).filter(names -> !names.equals(coordinators)));
    }

    /** A damaged Secret is about to be replaced, and the coordinators count as unreachable until then. */
    private static Optional<SSLContext> trust(String authorities, ResourceNames coordinators) {
        try {
            TrustManager[] trust = PemCertificates.trust(PemCertificates.parse("ca.crt", authorities));
            return Optional.of(UnderscoreTrust.forNames(trust, List.of(coordinators.coordinatorsHost())));
        } catch (IOException | GeneralSecurityException damaged) {
            return Optional.empty();
        }
    }
}
