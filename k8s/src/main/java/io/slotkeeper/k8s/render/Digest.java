package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.client.utils.Serialization;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes the hashes that detect changes of rendered resources. */
public final class Digest {
    private static final int LENGTH = 16;

    private Digest() {}

    /**
     * Returns a hash of 16 hexadecimal digits over a string, or over the JSON form of any other value. The order of
     * fields matters.
     */
    public static String of(Object value) {
        return sha256(value instanceof String text ? text : Serialization.asJson(value))
                .substring(0, LENGTH);
    }

    /** Returns the SHA-256 hash of a string as 64 hexadecimal digits. */
    public static String sha256(String text) {
        try {
            return HexFormat.of()
                    .formatHex(MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK does not support SHA-256", e);
        }
    }
}
