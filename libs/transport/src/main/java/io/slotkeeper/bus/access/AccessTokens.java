package io.slotkeeper.bus.access;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import io.slotkeeper.core.protocol.GroupReport;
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
 * The API tokens from a token file. Each line is {@code admin TOKEN} or {@code read TOKEN}, optionally
 * followed by {@code name=NAME} and {@code group=GROUP}; see {@link Grant}. The line {@code read *}
 * allows anonymous reads. Empty lines and lines that start with {@code #} are ignored.
 *
 * <p>Immutable. The class stores only digests, so the duration of a lookup reveals nothing about the tokens.
 */
public final class AccessTokens {
    /** The token syntax of RFC 6750, with a minimum length that prevents guessing. */
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9._~+/-]{16,512}=*");

    private static final Pattern ATTRIBUTE =
            Pattern.compile("name=[A-Za-z0-9._@:-]{1,64}|group=" + GroupReport.NAME.pattern());

    private static final List<String> ANONYMOUS_READ = List.of("read", "*");

    private final Map<String, Grant> grants;
    private final boolean anonymousRead;

    private AccessTokens(Map<String, Grant> grants, boolean anonymousRead) {
        this.grants = Map.copyOf(grants);
        this.anonymousRead = anonymousRead;
    }

    /** Returns whether reads are allowed without a token. */
    boolean allowsAnonymousRead() {
        return anonymousRead;
    }

    /**
     * Reads a token file.
     *
     * @throws IOException if the file cannot be read
     * @throws IllegalArgumentException if a line is invalid or the file has no token; the message gives the line number
     *     but never the line's contents
     */
    public static AccessTokens read(Path file) throws IOException {
        Map<String, Grant> grants = new HashMap<>();
        boolean anonymousRead = false;
        List<String> lines = text(Files.readAllBytes(file)).lines().toList();
        for (int i = 0; i < lines.size(); i++) {
            String line = lines.get(i).strip();
            if (line.isEmpty() || line.startsWith("#")) {
                continue;
            }
            String[] words = line.split("\\s+", -1);
            if (List.of(words).equals(ANONYMOUS_READ)) {
                anonymousRead = true;
                continue;
            }
            if (words.length < 2 || !TOKEN.matcher(words[1]).matches()) {
                throw invalidLine(
                        file,
                        i,
                        "must be `admin TOKEN` or `read TOKEN`, with a token of 16 to 512 letters, digits and ._~+/-");
            }
            if (grants.put(digest(words[1]), grant(words, file, i)) != null) {
                throw invalidLine(file, i, "repeats the token of another line; each token may appear only once");
            }
        }
        if (grants.isEmpty()) {
            throw new IllegalArgumentException(file
                    + " contains no token; add a line `admin TOKEN`, for"
                    + " example with a token from `openssl rand -hex 32`");
        }
        return new AccessTokens(grants, anonymousRead);
    }

    /** Decodes the file leniently: comments may be in any encoding, and tokens are ASCII. */
    private static String text(byte[] bytes) {
        try {
            return SavedText.decode(bytes);
        } catch (MalformedEncodingException e) {
            return new String(bytes, StandardCharsets.ISO_8859_1);
        }
    }

    private static Grant grant(String[] words, Path file, int line) {
        Map<String, String> attributes = new HashMap<>();
        for (String word : List.of(words).subList(2, words.length)) {
            String[] parts = word.split("=", 2);
            if (!ATTRIBUTE.matcher(word).matches() || attributes.put(parts[0], parts[1]) != null) {
                throw invalidLine(
                        file,
                        line,
                        "must be `admin TOKEN` or `read TOKEN`, followed by at most `name=NAME` and `group=GROUP`, each with 1 to 64 letters, digits and ._-");
            }
        }
        return new Grant(
                role(words[0], file, line),
                Optional.ofNullable(attributes.get("name")),
                Optional.ofNullable(attributes.get("group")));
    }

    private static Role role(String word, Path file, int line) {
        return switch (word) {
            case "admin" -> Role.ADMIN;
            case "read" -> Role.READ;
            default -> throw invalidLine(file, line, "must begin with `admin` or `read`");
        };
    }

    private static IllegalArgumentException invalidLine(Path file, int line, String rule) {
        return new IllegalArgumentException("line " + (line + 1) + " of " + file + " " + rule);
    }

    /** Returns the grant of a token, or empty if the token is unknown. */
    public Optional<Grant> grantOf(String token) {
        return Optional.ofNullable(grants.get(digest(token)));
    }

    static String digest(String token) {
        try {
            return HexFormat.of()
                    .formatHex(
                            MessageDigest.getInstance("SHA-256").digest(token.getBytes(StandardCharsets.ISO_8859_1)));
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this JDK does not support SHA-256", e);
        }
    }
}
