package io.slotkeeper.client;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * Where the coordinators of a cluster are, and what they want to see. Immutable; never prints its token.
 *
 * <pre>{@code Coordinators.at("https://10.0.0.1:8080", "https://10.0.0.2:8080").withTokenFile(Path.of("api-token"))}</pre>
 */
public final class Coordinators {
    private final List<URI> addresses;
    private final Token token;
    private final Optional<SSLContext> trust;
    private final boolean outside;

    /** Read for each connection, so that a token that was replaced is seen. */
    private interface Token {
        Optional<String> read() throws IOException;
    }

    private Coordinators(List<URI> addresses, Token token, Optional<SSLContext> trust, boolean outside) {
        this.addresses = addresses;
        this.token = token;
        this.trust = trust;
        this.outside = outside;
    }

    /**
     * Names them; all should be named, for any of them may be away.
     *
     * @param addresses such as {@code http://10.0.0.1:8080} or {@code 10.0.0.1:8080}; one text may hold several, separated by commas
     * @throws IllegalArgumentException if there is none, or one is not such an address
     */
    public static Coordinators at(String... addresses) {
        return at(Arrays.stream(addresses)
                .flatMap(text -> Arrays.stream(text.split(",")))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(Coordinators::address)
                .toList());
    }

    /**
     * The same for addresses that were read already.
     *
     * @throws IllegalArgumentException if there is none, or one has another scheme than http and https
     */
    public static Coordinators at(List<URI> addresses) {
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("no coordinator is named; write http://HOST:PORT");
        }
        List<URI> bases =
                addresses.stream().map(address -> address(address.toString())).toList();
        bases.forEach(Coordinators::check);
        return new Coordinators(bases, Optional::empty, Optional.empty(), false);
    }

    private static URI address(String text) {
        String whole = text.contains("://") ? text : "http://" + text;
        try {
            URI address = URI.create(whole);
            return whole.endsWith("/") ? URI.create(whole.substring(0, whole.length() - 1)) : address;
        } catch (IllegalArgumentException e) {
            throw new IllegalArgumentException("'" + text + "' is not an address; write http://HOST:PORT", e);
        }
    }

    private static void check(URI address) {
        String scheme = address.getScheme() == null ? "" : address.getScheme().toLowerCase(Locale.ROOT);
        if (!(scheme.equals("http") || scheme.equals("https")) || address.getHost() == null) {
            throw new IllegalArgumentException("'" + address
                    + "' is not the address of a coordinator; write http://HOST:PORT or https://HOST:PORT");
        }
    }

    /** With a token that is sent with every request. */
    public Coordinators withToken(String secret) {
        Optional<String> known = Optional.of(secret.strip());
        return new Coordinators(addresses, () -> known, trust, outside);
    }

    /** With a token that stands in a file of one line, which is read for each connection. */
    public Coordinators withTokenFile(Path file) {
        return new Coordinators(addresses, () -> Optional.of(read(file)), trust, outside);
    }

    private static String read(Path file) throws IOException {
        try {
            return SavedText.decode(Files.readAllBytes(file)).strip();
        } catch (MalformedEncodingException e) {
            throw new IOException(file + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** With other authorities for {@code https} than those that Java knows. */
    public Coordinators withTrust(SSLContext authorities) {
        return new Coordinators(addresses, token, Optional.of(authorities), outside);
    }

    /**
     * The same with a file of certificates in PEM format.
     *
     * @throws IOException if the file cannot be read, or holds none
     */
    public Coordinators withAuthorities(Path pem) throws IOException {
        return withTrust(PemAuthorities.read(pem));
    }

    /**
     * For applications behind NAT, a load balancer or the like: maps then have the addresses at which clients outside reach the nodes, where
     * a node has one.
     */
    public Coordinators withOutsideAddresses() {
        return new Coordinators(addresses, token, trust, true);
    }

    /** The base addresses, in the order in which they are tried. */
    public List<URI> addresses() {
        return addresses;
    }

    Optional<String> token() throws IOException {
        return token.read();
    }

    Optional<SSLContext> trust() {
        return trust;
    }

    boolean outside() {
        return outside;
    }

    @Override
    public String toString() {
        return "Coordinators" + addresses;
    }
}
