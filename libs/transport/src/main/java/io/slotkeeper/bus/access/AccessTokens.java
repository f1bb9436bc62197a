package io.slotkeeper.bus.access;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The tokens of a file, one in a line: {@code admin TOKEN} or {@code read TOKEN}; {@code read *} lets everybody read. Empty lines and those that begin with {@code #} are
 * passed over. Immutable; keeps digests only: how long it takes to look one up tells nothing of the tokens.
 */
public final class AccessTokens {
    /** What RFC 6750 allows, and too long to be guessed. */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]{16,512}=*");

    private static final List<String> ANYBODY = List.of("read", "*");

    private final Map<String, Role> roles;
    private final boolean open;

    private AccessTokens(Map<String, Role> roles, boolean open) {
        this.roles = Map.copyOf(roles);
        this.open = open;
    }

    /** Whether everybody may read. */
    boolean mayAnybodyRead() {
        return open;
    }

    /**
     * Reads a file.
     *
     * @throws IOException if it cannot be read
     * @throws IllegalArgumentException if a line is wrong or there is none; names the line, never what it says
     */
    public static AccessTokens read(Path file) throws IOException {
        Map<String, Role> roles = new HashMap<>();
        boolean open = false;
        List<String> lines = text(Files.readAllBytes(file)).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] words = line.split("\\s+", -1);
            if (List.of(words).equals(ANYBODY)) {
                open = true;
                continue;
            }
            if (words.length != 2 || !TOKEN.matcher(words[1]).matches()) {
                throw wrong(
                        file,
                        i,
                        "must be `admin TOKEN` or `read TOKEN`, with a token of 16 to 512 letters, digits and ._~+/-");
            }
            if (roles.put(digest(words[1]), role(words[0], file, i)) != null) {
                throw wrong(file, i, "has a token that stands in another line already; give each line its own");
            }
        }
        if (roles.isEmpty()) {
            throw new IllegalArgumentException(
                    file
                            + " holds no token; write a line `admin TOKEN`, for example with what `openssl rand -hex 32` prints");
        }
        return new AccessTokens(roles, open);
    }

    /** Comments may be in any encoding; tokens hold nothing but ASCII. */
    private static String text(byte[] bytes) {
        try {
            return SavedText.decode(bytes);
        } catch (MalformedEncodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    private static Role role(String word, Path file, int line) {
        return switch (word) {
            case "admin" -> Role.ADMIN;
            case "read" -> Role.READ;
            default -> throw wrong(file, line, "must begin with `admin` or `read`");
        };
    }

    private static IllegalArgumentException wrong(Path file, int line, String rule) {
        return new IllegalArgumentException("line " + (line + 1) + " of " + file + " " + rule);
    }

    /** What a token allows; empty when it is not accepted. */
    public Optional<Role> roleOf(String token) {
        return Optional.ofNullable(roles.get(digest(token)));
    }

    static String digest(String token) {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
