package io.slotkeeper.coordinator.notify;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import io.slotkeeper.net.UnderscoreTrust;
import io.slotkeeper.net.UrlAuthority;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Delivers a notification by HTTP POST. The URL is read from a file for each delivery. The URL may contain a secret, so
 * messages name only its host. Used by one thread.
 */
final class Webhook implements Notifications.Delivery {
    private static final int FIRST_FAILURE_STATUS = 300;

    private final Path file;
    private final Duration timeout;
    /** The client for the current URL, which is the only key. Its TLS context may depend on the host. */
    private final Map<URI, HttpClient> clients = new HashMap<>();

    Webhook(Path file, Duration timeout) {
        this.file = file;
        this.timeout = timeout;
    }

    /** Uses HTTP/1.1, because some servers close the connection when offered HTTP/2 without TLS. */
    private HttpClient newClient(URI address) {
        HttpClient.Builder client =
                HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).connectTimeout(timeout);
        UnderscoreTrust.defaultContext(List.of(address)).ifPresent(client::sslContext);
        return client.build();
    }

    /**
     * Reads the URL from the file.
     *
     * @throws IllegalArgumentException if the file does not contain an HTTP or HTTPS URL; the message names the file
     */
    static URI address(Path file) throws IOException {
        try {
            URI address = URI.create(SavedText.decode(Files.readAllBytes(file)).strip());
            boolean http =
                    "http".equalsIgnoreCase(address.getScheme()) || "https".equalsIgnoreCase(address.getScheme());
            if (http && UrlAuthority.of(address).isPresent()) {
                return address;
            }
        } catch (IllegalArgumentException | MalformedEncodingException e) {
            // Drop the cause, because its message would reveal the URL.
            throw invalidUrl(file);
        }
        throw invalidUrl(file);
    }

    private static IllegalArgumentException invalidUrl(Path file) {
        return new IllegalArgumentException(
                file + " must contain one line with a URL that begins with https:// or http://");
    }

    @Override
    public void deliver(String json) throws IOException, InterruptedException {
        URI address = address(file);
        String host = UrlAuthority.of(address).orElseThrow().host();
        clients.keySet().retainAll(List.of(address));
        HttpClient client = clients.computeIfAbsent(address, this::newClient);
        try {
            HttpRequest request = request(UrlAuthority.connectable(address), json);
            // The timeout covers only the response headers, so do not wait for the body.
            HttpResponse<InputStream> response = client.send(request, HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            int status = response.statusCode();
            if (status >= FIRST_FAILURE_STATUS) {
                throw new IOException("the server responded with status " + status);
            }
        } catch (IOException e) {
            throw new IOException(
                    "webhook at " + host + ": "
                            + Objects.toString(e.getMessage(), e.getClass().getSimpleName()),
                    e);
        }
    }

    private HttpRequest request(URI address, String json) {
        HttpRequest.Builder request = HttpRequest.newBuilder(withoutLogin(address))
                .timeout(timeout)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json));
        if (address.getRawUserInfo() != null) {
            request.header("Authorization", basicAuthorization(address.getUserInfo()));
        }
        return request.build();
    }

    /** Removes the credentials from a URL. The HTTP client ignores them, but may quote the URL in an exception. */
    private static URI withoutLogin(URI address) {
        return address.getRawUserInfo() == null
                ? address
                : URI.create(address.toString().replaceFirst("//[^@]*@", "//"));
    }

    private static String basicAuthorization(String login) {
        String userAndPassword = login.contains(":") ? login : login + ":";
        return "Basic " + Base64.getEncoder().encodeToString(userAndPassword.getBytes(StandardCharsets.UTF_8));
    }
}
