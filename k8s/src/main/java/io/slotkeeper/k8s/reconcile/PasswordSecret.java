package io.slotkeeper.k8s.reconcile;

import io.fabric8.kubernetes.api.model.Secret;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.k8s.render.Digest;
import io.slotkeeper.k8s.render.SecretResources;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/** A Secret that holds Redis passwords. Its contents never appear in a message or a log. */
final class PasswordSecret {
    private static final String MAC = "HmacSHA256";

    private final Secret secret;

    /** Wraps a Secret that has passed the {@link #problem} check. */
    PasswordSecret(Secret secret) {
        this.secret = secret;
    }

    /**
     * Validates the Secret of {@code auth.secretName}. Returns the problem and its remedy, or empty if the Secret is
     * usable.
     */
    static Optional<String> problem(String name, Optional<Secret> secret) {
        return problem("auth.secretName", name, secret);
    }

    /** Validates a password Secret that the given spec field names. */
    static Optional<String> problem(String field, String name, Optional<Secret> secret) {
        if (secret.isEmpty()) {
            return Optional.of(field + " is " + name + ", but there is no such Secret: create it with the"
                    + " key password; no changes are applied until then");
        }
        String password = new PasswordSecret(secret.get()).password();
        if (password.isEmpty() || password.contains("\n")) {
            return Optional.of("the key password of the Secret " + name + " is "
                    + (password.isEmpty() ? "missing or empty" : "longer than one line")
                    + ": set it to a single line without a trailing newline");
        }
        return Optional.empty();
    }

    /** Returns the password with which new pods authenticate to each other. */
    String password() {
        return value("password");
    }

    /** Returns whether new pods accept this password. */
    boolean accepts(String other) {
        return passwords().contains(other);
    }

    /** Returns the passwords that new pods accept. */
    List<String> passwords() {
        // The start script strips trailing newlines from the second value.
        return Stream.of(password(), value("also-accepted").replaceAll("\n+$", ""))
                .filter(password -> !password.isEmpty())
                .distinct()
                .toList();
    }

    /** Returns the SHA-256 hash of each password as an {@code ACL SETUSER} rule, each preceded by a space. */
    String hashes() {
        return passwords().stream()
                .map(password -> " #" + Digest.sha256(password))
                .collect(Collectors.joining());
    }

    /**
     * Returns a digest that changes when the passwords change.
     *
     * <p>The digest ends up in an annotation that many users can read, so it is an HMAC keyed with the Secret's UID.
     * Anyone who knows the UID can read the passwords anyway, and other users cannot run a dictionary attack on the
     * digest.
     */
    String digest() {
        try {
            Mac mac = Mac.getInstance(MAC);
            mac.init(new SecretKeySpec(secret.getMetadata().getUid().getBytes(StandardCharsets.UTF_8), MAC));
            String data = Serialization.asJson(new TreeMap<>(secret.getData()));
            return HexFormat.of().formatHex(mac.doFinal(data.getBytes(StandardCharsets.UTF_8)));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("this JDK does not support " + MAC, e);
        }
    }

    private String value(String key) {
        return SecretResources.text(secret, key).orElse("");
    }
}
