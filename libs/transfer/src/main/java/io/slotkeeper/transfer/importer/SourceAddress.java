package io.slotkeeper.transfer.importer;

import java.net.URI;
import java.util.Locale;
import java.util.Optional;

/**
 * Where the data are: {@code redis://HOST:PORT}, with {@code rediss} for TLS, or {@code HOST:PORT}. Never holds a password.
 *
 * @param host name or address
 * @param port 6379 when none is named
 * @param tls whether connections are encrypted
 * @param database the one that the address names, as in {@code redis://HOST/3}
 */
public record SourceAddress(String host, int port, boolean tls, Optional<Integer> database) {
    private static final int PORT = 6379;
    private static final String FORM = "is no address of a source: write redis://HOST:PORT, or rediss:// for TLS";

    /**
     * Reads what people write.
     *
     * @throws IllegalArgumentException that says what is wrong, without a password that may be in it
     */
    public static SourceAddress parse(String text) {
        String given = text.strip();
        if (given.contains("@")) {
            throw new IllegalArgumentException(
                    "users and passwords do not belong into the address, where everybody on this machine can read them:"
                            + " use --source-user and --source-password-file");
        }
        try {
            URI url = new URI(given.contains("://") ? given : "redis://" + given);
            String scheme = url.getScheme().toLowerCase(Locale.ROOT);
            String path = Optional.ofNullable(url.getPath()).orElse("").replaceFirst("^/", "");
            if (url.getHost() != null && scheme.matches("rediss?") && path.matches("[0-9]{0,5}")) {
                return new SourceAddress(
                        url.getHost().replaceAll("^\\[|]$", ""),
                        url.getPort() < 0 ? PORT : url.getPort(),
                        scheme.equals("rediss"),
                        path.isEmpty() ? Optional.empty() : Optional.of(Integer.valueOf(path)));
            }
        } catch (java.net.URISyntaxException e) {
            throw new IllegalArgumentException("'" + given + "' " + FORM, e);
        }
        throw new IllegalArgumentException("'" + given + "' " + FORM);
    }

    @Override
    public String toString() {
        return (tls ? "rediss://" : "redis://") + (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
    }
}
