package io.slotkeeper.client;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import io.slotkeeper.net.PemCertificates;
import io.slotkeeper.net.UnderscoreTrust;
import io.slotkeeper.net.UrlAuthority;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The addresses of a cluster's coordinators, and the credentials for connecting to them. Pass an instance to
 * {@link SlotMapSubscription#to}.
 *
 * <pre>{@code
 * Coordinators coordinators = Coordinators.at("https://10.0.0.1:8080", "https://10.0.0.2:8080")
 *         .withTokenFile(Path.of("api-token"))
 *         .withAuthorities(Path.of("ca.crt"));
 * }</pre>
 *
 * <p>Instances are immutable and thread-safe: each {@code with} method returns a modified copy. {@link #toString} never
 * includes the token.
 */
public final class Coordinators {
    private final List<URI> addresses;
    private final Token token;
    private final Optional<SSLContext> trust;
    private final boolean outside;

    /** Supplies the API token. It is called for each connection, so that a rotated token takes effect. */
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
     * Returns the coordinators at the given addresses. List all coordinators of the cluster, because any of them may be
     * down.
     *
     * @param addresses base URLs such as {@code http://10.0.0.1:8080}; the scheme defaults to {@code http}, and one
     *     string may hold several addresses separated by commas
     * @throws IllegalArgumentException if there is no address, or an address is not a valid HTTP or HTTPS URL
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
     * Returns the coordinators at the given base URLs. List all coordinators of the cluster, because any of them may be
     * down.
     *
     * @throws IllegalArgumentException if the list is empty, or a URL has no host or a scheme other than {@code http}
     *     and {@code https}
     */
    public static Coordinators at(List<URI> addresses) {
        if (addresses.isEmpty()) {
            throw new IllegalArgumentException("no coordinator address was given; use http://HOST:PORT");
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
            throw new IllegalArgumentException("'" + text + "' is not an address; use http://HOST:PORT", e);
        }
    }

    private static void check(URI address) {
        String scheme = address.getScheme() == null ? "" : address.getScheme().toLowerCase(Locale.ROOT);
        if (!(scheme.equals("http") || scheme.equals("https"))
                || UrlAuthority.of(address).isEmpty()) {
            throw new IllegalArgumentException(
                    "'" + address + "' is not the address of a coordinator; use http://HOST:PORT or https://HOST:PORT");
        }
    }

    /**
     * Returns a copy that sends an API token with every request. A token with the {@code read} role is sufficient.
     *
     * @param secret the token; surrounding whitespace is ignored
     */
    public Coordinators withToken(String secret) {
        Optional<String> known = Optional.of(secret.strip());
        return new Coordinators(addresses, () -> known, trust, outside);
    }

    /**
     * Returns a copy that reads its API token from a file. The file is read again for each connection, so the token can
     * be rotated without restarting the application.
     *
     * <p>This method does not access the file. If the file cannot be read later, the connection attempt fails with
     * {@link Trouble.Kind#TOKEN} and is retried.
     *
     * @param file a file that contains only the token, on one line
     */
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

    /**
     * Returns a copy that uses the given TLS context for {@code https} addresses instead of the JVM's default context.
     * With this method, a coordinator whose host name has an underscore needs its IP address in its certificate.
     *
     * @param authorities a context that trusts the CA of the coordinators' certificates
     */
    public Coordinators withTrust(SSLContext authorities) {
        return new Coordinators(addresses, token, Optional.of(authorities), outside);
    }

    /**
     * Returns a copy that trusts only the CA certificates in a PEM file for {@code https} addresses. The file is read
     * once, by this method.
     *
     * @param pem a file with one or more certificates in PEM format
     * @throws IOException if the file cannot be read or contains no certificate
     */
    public Coordinators withAuthorities(Path pem) throws IOException {
        try {
            return withTrust(UnderscoreTrust.context(PemCertificates.trust(PemCertificates.read(pem)), addresses));
        } catch (GeneralSecurityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    /**
     * Returns a copy for applications that reach the Redis nodes through NAT or a load balancer. Slot maps then contain
     * the outside address of each node that has one, instead of the address that the nodes use among themselves.
     *
     * @see Node#inside
     */
    public Coordinators withOutsideAddresses() {
        return new Coordinators(addresses, token, trust, true);
    }

    /** Returns the base URLs in the order in which they are tried. The list is unmodifiable. */
    public List<URI> addresses() {
        return addresses;
    }

    Optional<String> token() throws IOException {
        return token.read();
    }

    Optional<SSLContext> trust() {
        return trust.or(() -> UnderscoreTrust.defaultContext(addresses));
    }

    boolean outside() {
        return outside;
    }

    @Override
    public String toString() {
        return "Coordinators" + addresses;
    }
}
