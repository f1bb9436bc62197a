package io.slotkeeper.k8s.reconcile;

import static io.slotkeeper.k8s.reconcile.LivePods.annotation;
import static io.slotkeeper.k8s.reconcile.LivePods.name;

import io.fabric8.kubernetes.api.model.Secret;
import io.slotkeeper.certs.Credential;
import io.slotkeeper.certs.Pem;
import io.slotkeeper.core.protocol.AgentScope;
import io.slotkeeper.k8s.api.RedisResource;
import io.slotkeeper.k8s.render.ResourceNames;
import io.slotkeeper.k8s.render.SecretResources;
import io.slotkeeper.net.PemCertificates;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Issues and renews the certificates of agents and coordinators. Pods reload them without a restart, but up to minutes apart, so a new CA
 * is trusted everywhere before it is used:
 *
 * <pre>
 * condition                                                        action
 * the own CA is missing, or has used two thirds of its validity    create one
 * the CA is not in the coordinators' ca.crt                        add it; the agents copy that file
 * it has been there for ten minutes                                issue the coordinators' certificate from it, and then the agents'
 * the coordinators' certificate is an hour old                     remove all other CAs
 * a certificate has used two thirds of its validity                issue it again
 * </pre>
 *
 * <p>Methods block.
 *
 * @param owner the resource that has the coordinators and the CA
 */
record Certificates(ClusterActions actions, RedisResource owner) {
    static final Duration TRUST_DELAY = Duration.ofMinutes(10);
    static final Duration DISTRUST_DELAY = Duration.ofHours(1);

    private static final Duration AUTHORITY_VALIDITY = Duration.ofDays(3650);
    private static final Duration VALIDITY = Duration.ofDays(365);
    private static final String TRUSTED_SINCE = "slotkeeper.io/ca-trusted-since";
    private static final String CERTIFICATE = "tls.crt";
    private static final String KEY = "tls.key";
    private static final String AUTHORITIES = "ca.crt";

    /** Brings the Secrets up to date. Returns false, and reports the reason, if pods could not start with them. */
    boolean ensure() {
        ResourceNames names = ResourceNames.of(owner);
        try {
            Credential authority = authority(names);
            Secret coordinators = actions.ownsCoordinators()
                    ? renewCoordinators(authority, names)
                    : required(names.coordinatorCertificate());
            if (actions.names().hasNodes()) {
                renewAgents(authority, coordinators);
            }
            return true;
        } catch (NameTakenException e) {
            actions.report().nameTaken(e.secret, "");
        } catch (GeneralSecurityException e) {
            actions.report().refused("SecretMissing", "encryption: " + e.getMessage());
        }
        return false;
    }

    private Credential authority(ResourceNames names) throws GeneralSecurityException {
        String given = owner.clusterSpec().encryption().caSecretName();
        if (given != null || !actions.ownsCoordinators()) {
            String name = Objects.requireNonNullElse(given, names.authority());
            return credential(required(name))
                    .filter(found -> found.certificate().getBasicConstraints() >= 0)
                    .orElseThrow(() -> new GeneralSecurityException(
                            "the Secret " + name + " has no CA in tls.crt and tls.key: set isCA in its Certificate"));
        }
        Optional<Secret> secret = own(names.authority());
        Optional<Credential> kept = secret.flatMap(Certificates::credential).filter(found -> !isDue(found));
        Credential authority = kept.isPresent()
                ? kept.get()
                : Credential.newAuthority(
                        "CN=" + names.prefix() + " " + now().getEpochSecond(), now(), AUTHORITY_VALIDITY);
        save(secret, SecretResources.create(owner, names.authority(), files(authority)));
        return authority;
    }

    private Secret renewCoordinators(Credential authority, ResourceNames names) throws GeneralSecurityException {
        Optional<Secret> secret = own(names.coordinatorCertificate());
        Set<X509Certificate> trusted =
                new LinkedHashSet<>(secret.map(Certificates::authorities).orElse(List.of()));
        Instant since = trusted.add(authority.certificate())
                ? now()
                : secret.map(found -> annotation(found, TRUSTED_SINCE))
                        .map(Instant::parse)
                        .orElse(Instant.EPOCH);
        Credential credential = secret.flatMap(Certificates::credential).orElse(null);
        boolean current = credential != null && authority.hasIssued(credential.certificate());
        if (credential == null || (current ? isDue(credential) : !now().isBefore(since.plus(TRUST_DELAY)))) {
            credential = authority.issue(
                    "CN=" + names.coordinators() + ",OU=slotkeeper-coordinator", hosts(names), now(), VALIDITY);
        } else if (current
                && now().isAfter(Credential.issuedAt(credential.certificate()).plus(DISTRUST_DELAY))) {
            trusted = Set.of(authority.certificate());
        }
        Map<String, String> files = new HashMap<>(files(credential, trusted));
        files.put(CERTIFICATE, Pem.of(chain(credential, secret)));
        Secret desired = SecretResources.create(owner, names.coordinatorCertificate(), files);
        desired.getMetadata().getAnnotations().put(TRUSTED_SINCE, since.toString());
        return save(secret, desired);
    }

    /**
     * Returns a certificate with its intermediate CAs, so that clients can verify it with the root. Agents and coordinators do not
     * trust that root, which signs for others too.
     */
    private List<X509Certificate> chain(Credential credential, Optional<Secret> former)
            throws GeneralSecurityException {
        List<X509Certificate> known = new ArrayList<>();
        String given = owner.clusterSpec().encryption().caSecretName();
        if (given != null) {
            known.addAll(certificates(required(given), CERTIFICATE));
        }
        former.ifPresent(secret -> known.addAll(certificates(secret, CERTIFICATE)));
        List<X509Certificate> chain = new ArrayList<>(List.of(credential.certificate()));
        for (X509Certificate issuer : known) {
            if (Credential.hasIssued(issuer, chain.get(chain.size() - 1)) && !Credential.hasIssued(issuer, issuer)) {
                chain.add(issuer);
            }
        }
        return chain;
    }

    /** The certificate of a group with shared coordinators is valid only for that group and its pods. */
    private void renewAgents(Credential authority, Secret coordinators) throws GeneralSecurityException {
        ResourceNames names = actions.names();
        Optional<Secret> secret = own(names.agentCertificate());
        boolean authorityInUse = credential(coordinators)
                .filter(theirs -> authority.hasIssued(theirs.certificate()))
                .isPresent();
        Credential credential = secret.flatMap(Certificates::credential).orElse(null);
        if (credential == null && !authorities(coordinators).contains(authority.certificate())) {
            throw new GeneralSecurityException("the coordinators do not trust the CA yet");
        }
        if (credential == null
                || (authorityInUse && (isDue(credential) || !authority.hasIssued(credential.certificate())))) {
            String group = actions.ownsCoordinators() ? "" : ",OU=" + AgentScope.UNIT_PREFIX + names.cluster();
            credential = authority.issue(
                    "CN=" + names.prefix() + ",OU=slotkeeper-agent" + group, List.of(names.nodes()), now(), VALIDITY);
        }
        save(
                secret,
                SecretResources.create(
                        actions.cluster(), names.agentCertificate(), files(credential, authorities(coordinators))));
    }

    private static List<String> hosts(ResourceNames names) {
        Stream<String> services = Stream.of(names.stream(), names.coordinators(), "*." + names.coordinators());
        String namespace = "." + names.namespace();
        return Stream.concat(
                        services.flatMap(name -> Stream.of(
                                name + namespace, name + namespace + ".svc", name + namespace + ".svc.cluster.local")),
                        Stream.of(names.stream(), "localhost", "127.0.0.1"))
                .toList();
    }

    private boolean isDue(Credential credential) {
        Instant start = credential.certificate().getNotBefore().toInstant();
        Instant end = credential.certificate().getNotAfter().toInstant();
        return now().isAfter(end.minus(Duration.between(start, end).dividedBy(3)));
    }

    /** Returns the desired Secret. A concurrent change stops the reconciliation, because the next step would rest on a lost key. */
    private Secret save(Optional<Secret> existing, Secret desired) throws GeneralSecurityException {
        if (existing.filter(secret ->
                        desired.getData().equals(secret.getData()) && secret.hasOwnerReferenceFor(actions.cluster()))
                .isEmpty()) {
            existing.ifPresent(secret -> desired.getMetadata()
                    .setResourceVersion(secret.getMetadata().getResourceVersion()));
            if (!actions.applier().save(desired)) {
                throw new GeneralSecurityException("the Secret " + name(desired) + " has just changed");
            }
            existing.ifPresent(
                    secret -> actions.recordEvent("CertificateRenewed", "the Secret " + name(secret) + " was updated"));
        }
        return desired;
    }

    private Secret required(String name) throws GeneralSecurityException {
        return actions.secret(name)
                .orElseThrow(() -> new GeneralSecurityException(
                        "there is no Secret " + name + "; no changes are applied until it exists"));
    }

    /** A Secret that a deleted resource of the same name has left is taken over. */
    private Optional<Secret> own(String name) throws NameTakenException {
        Optional<Secret> secret = actions.secret(name);
        if (secret.isPresent()
                && !secret.get()
                        .getMetadata()
                        .getLabels()
                        .entrySet()
                        .containsAll(actions.names().labels().entrySet())) {
            throw new NameTakenException(secret.get());
        }
        return secret;
    }

    private Instant now() {
        return actions.report().now();
    }

    /** A damaged Secret counts as a missing one. */
    private static Optional<Credential> credential(Secret secret) {
        try {
            return Optional.of(Credential.parse(
                    SecretResources.text(secret, CERTIFICATE).orElse(""),
                    SecretResources.text(secret, KEY).orElse("")));
        } catch (GeneralSecurityException damaged) {
            return Optional.empty();
        }
    }

    private static List<X509Certificate> authorities(Secret secret) {
        return certificates(secret, AUTHORITIES);
    }

    private static List<X509Certificate> certificates(Secret secret, String key) {
        try {
            return PemCertificates.parse(key, SecretResources.text(secret, key).orElse(""));
        } catch (GeneralSecurityException damaged) {
            return List.of();
        }
    }

    private static Map<String, String> files(Credential credential) throws GeneralSecurityException {
        return files(credential, List.of(credential.certificate()));
    }

    private static Map<String, String> files(Credential credential, Collection<X509Certificate> trusted)
            throws GeneralSecurityException {
        return Map.of(
                CERTIFICATE,
                Pem.of(List.of(credential.certificate())),
                KEY,
                Pem.of(credential.key()),
                AUTHORITIES,
                Pem.of(trusted));
    }

    private static final class NameTakenException extends GeneralSecurityException {
        private static final long serialVersionUID = 1L;

        private final transient Secret secret;

        NameTakenException(Secret secret) {
            this.secret = secret;
        }
    }
}
