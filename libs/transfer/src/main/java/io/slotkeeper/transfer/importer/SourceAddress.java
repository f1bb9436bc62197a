package io.slotkeeper.transfer.importer;

import io.slotkeeper.net.UrlAuthority;
import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/**
 * The address of the source: {@code redis://HOST:PORT}, {@code rediss://HOST:PORT} for TLS, or {@code HOST:PORT}. It
 * never holds a password.
 *
 * @param host the host name or IP address
 * @param port the port; 6379 if the address names none
 * @param tls whether connections are encrypted
 * @param database the database that the address names, as in {@code redis://HOST/3}
 */
public record SourceAddress(String host, int port, boolean tls, Optional<Integer> database) {
    private static final int DEFAULT_PORT = 6379;
    private static final String INVALID_ADDRESS =
            "is not a valid source address: use redis://HOST:PORT, or rediss:// for TLS";

    /**
     * Parses an address that a user has entered.
     *
     * @throws IllegalArgumentException if the address is invalid; the message explains why, and never repeats a
     *     password
     */
    public static SourceAddress parse(String text) {
        String given = text.strip();
        if (given.contains("@")) {
            throw new IllegalArgumentException(
                    "the address must not contain a user or password, because every user of this machine could read them:"
                            + " use --source-user and --source-password-file");
        }
        try {
            URI url = new URI(given.contains("://") ? given : "redis://" + given);
            String scheme = url.getScheme().toLowerCase(Locale.ROOT);
            String path = Optional.ofNullable(url.getPath()).orElse("").replaceFirst("^/", "");
            Optional<UrlAuthority> authority = UrlAuthority.of(url);
            if (authority.isPresent() && scheme.matches("rediss?") && path.matches("[0-9]{0,5}")) {
                return new SourceAddress(
                        authority.get().host().replaceAll("^\\[|]$", ""),
                        authority.get().port() < 0
                                ? DEFAULT_PORT
                                : authority.get().port(),
                        scheme.equals("rediss"),
                        path.isEmpty() ? Optional.empty() : Optional.of(Integer.valueOf(path)));
            }
        } catch (java.net.URISyntaxException e) {
            throw new IllegalArgumentException("'" + given + "' " + INVALID_ADDRESS, e);
        }
        throw new IllegalArgumentException("'" + given + "' " + INVALID_ADDRESS);
    }

    @Override
    public String toString() {
        return (tls ? "rediss://" : "redis://") + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
