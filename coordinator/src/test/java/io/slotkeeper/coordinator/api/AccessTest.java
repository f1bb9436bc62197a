package io.slotkeeper.coordinator.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.bus.access.Access;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.testkit.Certificates;
import io.vertx.core.Vertx;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.net.http.WebSocketHandshakeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.CertificateFactory;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.TrustManagerFactory;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests authorization for the REST API and the stream. */
@Tag("full")
class AccessTest {
    private static final String ADMIN = "0123456789abcdefADMIN";
    private static final String READER = "0123456789abcdefREAD=";

    @TempDir
    Path dir;

    private Path tokens(String... lines) throws IOException {
        return Files.write(dir.resolve("tokens"), List.of(lines));
    }

    private RunningApi securedApi() throws IOException {
        Path file = tokens("# of this test", "", "admin " + ADMIN, "read  " + READER);
        RunningApi api = new RunningApi(new AccessOptions(Optional.of(file), Optional.empty()));
        api.operations.form(3);
        return api;
    }

    @Test
    void aTokenGrantsItsConfiguredRole() throws IOException {
        try (RunningApi api = securedApi()) {
            for (String path :
                    new String[] {"/v1/slots", "/metrics", "/openapi.yaml", "/dashboard/state", "/no/such/path"}) {
                HttpResponse<String> refused = api.get(path);
                assertThat(refused.statusCode()).as(path).isEqualTo(401);
                assertThat(refused.headers().firstValue("WWW-Authenticate")).hasValue("Bearer realm=\"slotkeeper\"");
                assertThat(refused.body()).contains("TOKEN_REQUIRED").contains("--api-token-file");
            }
            assertThat(api.get("/health/live").statusCode()).isEqualTo(200);
            assertThat(api.get("/health/ready").statusCode()).isEqualTo(200);
            assertThat(api.get("/v1/slots", "Authorization", "Bearer " + READER).statusCode())
                    .isEqualTo(200);
            assertThat(api.get("/v1/slots", "Authorization", "Bearer " + READER + "x")
                            .statusCode())
                    .isEqualTo(401);
            assertThat(api.get("/v1/slots", "Authorization", "Basic " + READER).statusCode())
                    .isEqualTo(401);

            String path = "/v1/shards/s2/switchover";
            String[] json = {"Content-Type", "application/json", "Authorization", "Bearer " + READER};
            HttpResponse<String> forbidden = api.post(path, "{}", json);
            assertThat(forbidden.statusCode()).isEqualTo(403);
            assertThat(forbidden.body()).contains("ADMIN_TOKEN_REQUIRED").doesNotContain(READER);
            assertThat(api.post(path, "{}", "Content-Type", "application/json").statusCode())
                    .isEqualTo(401);
            json[3] = "bearer " + ADMIN;
            assertThat(api.post(path, "{}", json).statusCode()).isEqualTo(200);
        }
    }

    /** A backup contains the password hashes of managed users. */
    @Test
    void aBackupRequiresAnAdminToken() throws IOException {
        try (RunningApi api = securedApi()) {
            assertThat(api.get("/v1/backup", "Authorization", "Bearer " + READER)
                            .body())
                    .contains("ADMIN_TOKEN_REQUIRED");
            assertThat(api.get("/v1/backup", "Authorization", "Bearer " + ADMIN).statusCode())
                    .isEqualTo(200);
        }
    }

    @Test
    void theStreamRequiresAToken() throws IOException {
        try (RunningApi api = securedApi()) {
            URI stream =
                    URI.create("ws" + api.uri("/v1/slots/stream").toString().substring("http".length()));
            HttpClient client = HttpClient.newHttpClient();
            assertThatThrownBy(() -> client.newWebSocketBuilder()
                            .buildAsync(stream, new WebSocket.Listener() {})
                            .join())
                    .cause()
                    .isInstanceOfSatisfying(
                            WebSocketHandshakeException.class,
                            e -> assertThat(e.getResponse().statusCode()).isEqualTo(401));
            client.newWebSocketBuilder()
                    .header("Authorization", "Bearer " + READER)
                    .buildAsync(stream, new WebSocket.Listener() {})
                    .join()
                    .abort();
        }
    }

    @Test
    void readingCanBeLeftOpen() throws IOException {
        Path file = tokens("admin " + ADMIN, "read *");
        try (RunningApi api = new RunningApi(new AccessOptions(Optional.of(file), Optional.empty()))) {
            api.operations.form(3);
            assertThat(api.get("/v1/slots").statusCode()).isEqualTo(200);
            assertThat(api.post("/v1/shards/s2/switchover", "{}", "Content-Type", "application/json")
                            .statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void tokensAreReplacedWithoutARestartAndABadFileChangesNothing() throws IOException {
        try (RunningApi api = securedApi()) {
            String other = "another-token-of-that-length";
            FileTime before = Files.getLastModifiedTime(dir.resolve("tokens"));
            Files.setLastModifiedTime(tokens("read short"), FileTime.fromMillis(before.toMillis() + 5000));
            Awaitility.await().pollDelay(Duration.ofSeconds(3)).until(() -> true);
            assertThat(api.get("/v1/slots", "Authorization", "Bearer " + READER).statusCode())
                    .isEqualTo(200);
            Files.setLastModifiedTime(tokens("read " + other), FileTime.fromMillis(before.toMillis() + 10_000));
            Awaitility.await()
                    .until(() -> api.get("/v1/slots", "Authorization", "Bearer " + other)
                                    .statusCode()
                            == 200);
            assertThat(api.get("/v1/slots", "Authorization", "Bearer " + READER).statusCode())
                    .isEqualTo(401);
        }
    }

    @Test
    void anInvalidTokenFileIsRefusedWithTheLineNumberButNoContent() throws IOException {
        String secret = "0123456789abcdefSECRET";
        refused("line 2 of", "# first", "reader " + secret);
        refused("line 1 of", "admin " + secret + " more");
        refused("line 1 of", "admin 0123SECRET");
        refused("line 2 of", "admin " + secret, "read " + secret);
        refused("contains no token", "# only this");
    }

    private void refused(String text, String... lines) throws IOException {
        Vertx vertx = Vertx.vertx();
        AccessOptions options = new AccessOptions(Optional.of(tokens(lines)), Optional.empty());
        assertThatThrownBy(() -> RunningApi.await(Access.open(vertx, options)))
                .cause()
                .cause()
                .hasMessageContaining(text)
                .hasMessageNotContaining("SECRET");
        RunningApi.await(vertx.close());
    }

    @Test
    void aReplacedCertificateIsPresentedToTheNextClient() throws Exception {
        Certificates files = Certificates.in(dir);
        AccessOptions options = new AccessOptions(
                Optional.empty(), Optional.of(new AccessOptions.Identity(files.certificate(), files.key())));
        try (RunningApi api = new RunningApi(options)) {
            SSLContext before = trusting(files.authority());
            assertThat(status(api, before)).isEqualTo(200);
            SSLContext without = trusting(files.authority());
            Certificates.in(dir);
            SSLContext after = trusting(files.authority());
            Awaitility.await().ignoreExceptions().until(() -> status(api, after) == 200);
            assertThatThrownBy(() -> status(api, without)).isInstanceOf(SSLHandshakeException.class);
        }
    }

    /** This state occurs in the middle of a certificate renewal. */
    @Test
    void aCertificateWithAMismatchedKeyIsRefused() throws IOException {
        Certificates one = Certificates.in(dir);
        Certificates other = Certificates.in(Files.createDirectory(dir.resolve("other")));
        AccessOptions options = new AccessOptions(
                Optional.empty(), Optional.of(new AccessOptions.Identity(one.certificate(), other.key())));
        Vertx vertx = Vertx.vertx();

        assertThatThrownBy(() -> RunningApi.await(Access.open(vertx, options)))
                .hasStackTraceContaining("is not the key of the certificate");
        RunningApi.await(vertx.close());
    }

    private static SSLContext trusting(Path ca) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
        store.load(null, null);
        try (InputStream pem = Files.newInputStream(ca)) {
            store.setCertificateEntry(
                    "authority", CertificateFactory.getInstance("X.509").generateCertificate(pem));
        }
        TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
        trust.init(store);
        SSLContext context = SSLContext.getInstance("TLS");
        context.init(null, trust.getTrustManagers(), null);
        return context;
    }

    private static int status(RunningApi api, SSLContext trust) throws IOException, InterruptedException {
        HttpClient client = HttpClient.newBuilder().sslContext(trust).build();
        URI uri = URI.create("https" + api.uri("/health/live").toString().substring("http".length()));
        return client.send(HttpRequest.newBuilder(uri).build(), HttpResponse.BodyHandlers.discarding())
                .statusCode();
    }
}
