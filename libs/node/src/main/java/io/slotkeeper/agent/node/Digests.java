package io.slotkeeper.agent.node;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

/** Computes message digests with the algorithms that every Java runtime has. */
public final class Digests {
    private Digests() {}

    public static byte[] of(String algorithm, byte[] data) {
        try {
            return MessageDigest.getInstance(algorithm).digest(data);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(algorithm + " is missing from this Java runtime", e);
        }
    }

    /** Returns the digest of a text's UTF-8 bytes, in hexadecimal. */
    public static String hex(String algorithm, String text) {
        return HexFormat.of().formatHex(of(algorithm, text.getBytes(StandardCharsets.UTF_8)));
    }
}
