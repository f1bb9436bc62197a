package io.slotkeeper.coordinator.notify;

import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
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
import java.util.Objects;

/**
 * Delivers a notification by HTTP POST. The URL is read from a file for each delivery. The URL may contain a secret, so
 * messages name only its host.
 */
final class Webhook implements Delivery {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final int FIRST_FAILURE_STATUS = 300;

    private final Path file;
    /** Uses HTTP/1.1, because some servers close the connection when offered HTTP/2 without TLS. */
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(TIMEOUT)
            .build();

    Webhook(Path file) {
        this.file = file;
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
            if (http && address.getHost() != null) {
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
        HttpRequest.Builder request = HttpRequest.newBuilder(withoutLogin(address))
                .timeout(TIMEOUT)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json));
        if (address.getRawUserInfo() != null) {
            request.header("Authorization", basicAuthorization(address.getUserInfo()));
        }
        try {
            // The timeout covers only the response headers, so do not wait for the body.
            HttpResponse<InputStream> response =
                    client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            int status = response.statusCode();
            if (status >= FIRST_FAILURE_STATUS) {
                throw new IOException("the server responded with status " + status);
            }
        } catch (IOException e) {
            throw new IOException(
                    "webhook at " + address.getHost() + ": "
                            + Objects.toString(e.getMessage(), e.getClass().getSimpleName()),
                    e);
        }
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
