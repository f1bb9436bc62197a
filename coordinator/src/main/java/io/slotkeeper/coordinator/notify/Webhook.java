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

/** Posts to the address that a file holds at that moment. The address may bear a secret: messages name its host only. */
final class Webhook implements Delivery {
    private static final Duration PATIENCE = Duration.ofSeconds(10);
    private static final int FIRST_REFUSAL = 300;

    private final Path file;
    /** Some servers hang up on the offer of HTTP/2 without TLS. */
    private final HttpClient client = HttpClient.newBuilder()
            .version(HttpClient.Version.HTTP_1_1)
            .connectTimeout(PATIENCE)
            .build();

    Webhook(Path file) {
        this.file = file;
    }

    /** @throws IllegalArgumentException naming the file when it holds no such address */
    static URI address(Path file) throws IOException {
        try {
            URI address = URI.create(SavedText.decode(Files.readAllBytes(file)).strip());
            boolean http =
                    "http".equalsIgnoreCase(address.getScheme()) || "https".equalsIgnoreCase(address.getScheme());
            if (http && address.getHost() != null) {
                return address;
            }
        } catch (IllegalArgumentException | MalformedEncodingException e) {
            // Its message would show the address.
            throw wrong(file);
        }
        throw wrong(file);
    }

    private static IllegalArgumentException wrong(Path file) {
        return new IllegalArgumentException(
                file + " must hold an address that begins with https:// or http:// in one line");
    }

    @Override
    public void deliver(String json) throws IOException, InterruptedException {
        URI address = address(file);
        HttpRequest.Builder request = HttpRequest.newBuilder(withoutLogin(address))
                .timeout(PATIENCE)
                .header("Content-Type", "application/json")
                .POST(HttpRequest.BodyPublishers.ofString(json));
        if (address.getRawUserInfo() != null) {
            request.header("Authorization", basicAuthorization(address.getUserInfo()));
        }
        try {
            // The time limit ends with the headers, so nobody waits for the body.
            HttpResponse<InputStream> response =
                    client.send(request.build(), HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            int status = response.statusCode();
            if (status >= FIRST_REFUSAL) {
                throw new IOException("it answered with status " + status);
            }
        } catch (IOException e) {
            throw new IOException(
                    "webhook at " + address.getHost() + ": "
                            + Objects.toString(e.getMessage(), e.getClass().getSimpleName()),
                    e);
        }
    }

    /** The HTTP client ignores the login in a URL, but may quote the URL in an exception. */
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
