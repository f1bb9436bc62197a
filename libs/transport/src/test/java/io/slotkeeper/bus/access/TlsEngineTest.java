package io.slotkeeper.bus.access;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.Certificates;
import io.vertx.core.Context;
import io.vertx.core.Vertx;
import io.vertx.core.net.NetClient;
import io.vertx.core.net.NetClientOptions;
import io.vertx.core.net.NetServerOptions;
import io.vertx.core.net.NetSocket;
import io.vertx.core.net.PemKeyCertOptions;
import io.vertx.core.net.PemTrustOptions;
import io.vertx.core.net.TrustOptions;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TlsEngineTest {
    private static Certificates certificates;

    private final Vertx vertx = Vertx.vertx();

    @BeforeAll
    static void createCertificates(@TempDir Path directory) {
        certificates = Certificates.in(directory);
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @ParameterizedTest
    @CsvSource({
        "TLSv1.3, , TLS_CHACHA20_POLY1305_SHA256",
        "TLSv1.2, , TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
        "TLSv1.3, TLS_AES_128_GCM_SHA256, TLS_AES_128_GCM_SHA256",
        "TLSv1.2, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384, TLS_ECDHE_ECDSA_WITH_AES_256_GCM_SHA384"
    })
    void chaChaIsPreferredIfThePeerSupportsIt(String protocol, String onlySuite, String chosen) {
        NetClientOptions other = client().setEnabledSecureTransportProtocols(Set.of(protocol))
                .setTrustOptions(new PemTrustOptions()
                        .addCertPath(certificates.authority().toString()));
        if (onlySuite != null) {
            other.addEnabledCipherSuite(onlySuite);
        }
        assertThat(negotiatedSuite(other)).isEqualTo(chosen);
    }

    @Test
    void certificatesAreNotCheckedOnAnEventLoop() {
        List<Boolean> onEventLoop = new CopyOnWriteArrayList<>();
        X509TrustManager recording = new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type) {}

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type) {
                onEventLoop.add(Context.isOnEventLoopThread());
            }

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        negotiatedSuite(client().setSslEngineOptions(new TlsEngine()).setTrustOptions(TrustOptions.wrap(recording)));
        assertThat(onEventLoop).containsExactly(false);
    }

    private static NetClientOptions client() {
        return new NetClientOptions().setSsl(true).setHostnameVerificationAlgorithm("");
    }

    private String negotiatedSuite(NetClientOptions options) {
        NetServerOptions server = new NetServerOptions()
                .setSsl(true)
                .setSslEngineOptions(new TlsEngine())
                .setKeyCertOptions(new PemKeyCertOptions()
                        .addCertPath(certificates.certificate().toString())
                        .addKeyPath(certificates.key().toString()));
        int port = vertx.createNetServer(server)
                .connectHandler(NetSocket::pause)
                .listen(0, "127.0.0.1")
                .await()
                .actualPort();
        NetClient client = vertx.createNetClient(options);
        try {
            return client.connect(port, "127.0.0.1").await().sslSession().getCipherSuite();
        } finally {
            client.close().await();
        }
    }
}
