package io.slotkeeper.client.vertx;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import io.vertx.core.net.ClientSSLOptions;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.PemTrustOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The addresses of the coordinators' TCP bridges, and the credentials for connecting to them. Pass an instance to
 * {@link CoordinatorBridge}.
 *
 * <p>Instances are immutable and thread-safe: each {@code with} method returns a modified copy. {@link #toString} never
 * includes the token.
 */
public final class BridgeEndpoints {
    private final List<HostAndPort> addresses;
    private final Token token;
    private final Optional<ClientSSLOptions> tls;

    private interface Token {
        Optional<String> read() throws IOException;
    }

    private BridgeEndpoints(List<HostAndPort> addresses, Token token, Optional<ClientSSLOptions> tls) {
        this.addresses = addresses;
        this.token = token;
        this.tls = tls;
    }

    /**
     * Returns the bridges at the given addresses. List all coordinators of the cluster, because any of them may be down.
     *
     * @param addresses {@code HOST:PORT} with each coordinator's {@code --bridge-port}; one string may hold several
     *     addresses separated by commas
     * @throws IllegalArgumentException if there is no address, or an address is invalid
     */
    public static BridgeEndpoints at(String... addresses) {
        List<HostAndPort> parsed = Arrays.stream(addresses)
                .flatMap(text -> Arrays.stream(text.split(",")))
                .map(String::strip)
                .filter(text -> !text.isEmpty())
                .map(BridgeEndpoints::parse)
                .toList();
        if (parsed.isEmpty()) {
            throw new IllegalArgumentException("no bridge address was given; use HOST:PORT");
        }
        return new BridgeEndpoints(parsed, Optional::empty, Optional.empty());
    }

    private static HostAndPort parse(String text) {
        HostAndPort address = HostAndPort.parseAuthority(text, -1);
        if (address == null || address.host().isEmpty() || address.port() < 1) {
            throw new IllegalArgumentException("'" + text + "' is not the address of a bridge; use HOST:PORT");
        }
        return address;
    }

    /**
     * Returns a copy that sends an API token. Requests that change the cluster need the {@code admin} role.
     *
     * @param secret the token; surrounding whitespace is ignored
     */
    public BridgeEndpoints withToken(String secret) {
        Optional<String> known = Optional.of(secret.strip());
        return new BridgeEndpoints(addresses, () -> known, tls);
    }

    /**
     * Returns a copy that reads its API token from a file. The file is read again for each connection and request, so
     * the token can be rotated without restarting the application.
     *
     * @param file a file that contains only the token, on one line
     */
    public BridgeEndpoints withTokenFile(Path file) {
        return new BridgeEndpoints(addresses, () -> Optional.of(read(file)), tls);
    }

    private static String read(Path file) throws IOException {
        try {
            return SavedText.decode(Files.readAllBytes(file)).strip();
        } catch (IOException | MalformedEncodingException e) {
            throw new IOException("the token file " + file + " cannot be read: " + e, e);
        }
    }

    /** Returns a copy that connects with TLS, and trusts only the CA certificates in a PEM file. */
    public BridgeEndpoints withAuthorities(Path pem) {
        return withTls(new ClientSSLOptions().setTrustOptions(new PemTrustOptions().addCertPath(pem.toString())));
    }

    /**
     * Returns a copy that connects with TLS. The certificate must match the host in the address, unless the options
     * set a verification algorithm themselves.
     *
     * @param options the TLS settings; {@code new ClientSSLOptions()} trusts the JVM's default CAs
     */
    public BridgeEndpoints withTls(ClientSSLOptions options) {
        ClientSSLOptions copy = options.copy();
        if (copy.getHostnameVerificationAlgorithm() == null) {
            copy.setHostnameVerificationAlgorithm("HTTPS");
        }
        return new BridgeEndpoints(addresses, token, Optional.of(copy));
    }

    List<HostAndPort> addresses() {
        return addresses;
    }

    /** Returns the current token. May block. */
    Optional<String> token() throws IOException {
        return token.read();
    }

    Optional<ClientSSLOptions> tls() {
        return tls;
    }

    @Override
    public String toString() {
        return "BridgeEndpoints" + addresses;
    }
}
