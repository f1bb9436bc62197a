package io.slotkeeper.net;

import java.net.ConnectException;
import java.net.Inet6Address;
import java.net.InetAddress;
import java.net.URI;
import java.net.UnknownHostException;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The login, host and port of a URL. Use it instead of the getters of {@link URI}, which return none of the three if
 * the host has an underscore.
 *
 * @param rawLogin the percent-encoded user and password, which {@link #toString} omits
 * @param host the host name or IP address; an IPv6 address has brackets
 * @param port the port; -1 if the URL has none
 */
public record UrlAuthority(Optional<String> rawLogin, String host, int port) {
    private static final Pattern AUTHORITY = Pattern.compile("(?:([^@]*)@)?([\\w.-]+)(?::([0-9]{1,5})?)?");

    /** Returns the authority of a URL; empty if the URL has no valid host or port. */
    public static Optional<UrlAuthority> of(URI url) {
        if (url.getHost() != null) {
            return Optional.of(
                    new UrlAuthority(Optional.ofNullable(url.getRawUserInfo()), url.getHost(), url.getPort()));
        }
        Matcher parts = AUTHORITY.matcher(Objects.toString(url.getRawAuthority(), ""));
        if (!parts.matches() || !parts.group(2).contains("_")) {
            return Optional.empty();
        }
        int port = parts.group(3) == null ? -1 : Integer.parseInt(parts.group(3));
        return Optional.of(new UrlAuthority(Optional.ofNullable(parts.group(1)), parts.group(2), port));
    }

    /**
     * Returns a URL that the JDK's HTTP client accepts: a host with an underscore is replaced by its IP address. Call
     * it for each request, because a container's address changes. Blocks on DNS for such a host.
     *
     * @throws ConnectException if the host is unknown
     * @see UnderscoreTrust
     */
    public static URI connectable(URI url) throws ConnectException {
        Optional<UrlAuthority> authority = of(url).filter(UrlAuthority::hasUnderscore);
        if (authority.isEmpty()) {
            return url;
        }
        String rest = url.toString().substring((url.getScheme() + "://" + url.getRawAuthority()).length());
        String login = authority.get().rawLogin.map(text -> text + "@").orElse("");
        return URI.create(url.getScheme() + "://" + login + authority.get().resolved() + rest);
    }

    boolean hasUnderscore() {
        return host.contains("_") && !host.startsWith("[");
    }

    private UrlAuthority resolved() throws ConnectException {
        try {
            InetAddress address = InetAddress.getByName(host);
            String text = address.getHostAddress();
            return new UrlAuthority(rawLogin, address instanceof Inet6Address ? "[" + text + "]" : text, port);
        } catch (UnknownHostException e) {
            throw (ConnectException) new ConnectException("unknown host " + host).initCause(e);
        }
    }

    @Override
    public String toString() {
        return port < 0 ? host : host + ":" + port;
    }
}
