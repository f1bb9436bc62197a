package io.slotkeeper.k8s.redis;

import io.slotkeeper.k8s.render.Ports;
import io.slotkeeper.resp.RespReader;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import java.io.BufferedInputStream;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Optional;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;

/**
 * Implements {@link PasswordProbe} by sending {@code AUTH} and {@code CONFIG GET masterauth} on a new RESP2 connection.
 * Stateless.
 */
public final class RespPasswordProbe implements PasswordProbe {
    private static final int TIMEOUT_MILLIS = 2000;

    @Override
    public Optional<String> readMasterauth(String address, String password, Optional<String> caCertificates)
            throws IOException {
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(address, Ports.REDIS), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            Socket socket = caCertificates.isPresent() ? withTls(plain, address, caCertificates.get()) : plain;
            RespReader replies = new RespReader(new BufferedInputStream(socket.getInputStream()), "the server");
            OutputStream out = socket.getOutputStream();
            out.write(new RespWriter().command("AUTH", password).toArray());
            ServerReply login = replies.read();
            if (login.errorCode().equals("WRONGPASS")) {
                return Optional.empty();
            }
            expect("+OK", login);
            out.write(new RespWriter().command("CONFIG", "GET", "masterauth").toArray());
            ServerReply found = replies.read();
            expect("*2", found);
            return Optional.of(found.configValue());
        }
    }

    /** Wraps a socket in TLS. Verifies the CA but not the host name, as Redis servers do among themselves. */
    private static Socket withTls(Socket plain, String address, String caCertificates) throws IOException {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate certificate : CertificateFactory.getInstance("X.509")
                    .generateCertificates(
                            new ByteArrayInputStream(caCertificates.getBytes(StandardCharsets.US_ASCII)))) {
                trusted.setCertificateEntry("authority-" + trusted.size(), certificate);
            }
            TrustManagerFactory trust = TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
            trust.init(trusted);
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, trust.getTrustManagers(), null);
            return context.getSocketFactory().createSocket(plain, address, Ports.REDIS, true);
        } catch (GeneralSecurityException e) {
            throw new IOException("ca.crt cannot be used: " + e.getMessage(), e);
        }
    }

    private static void expect(String expected, ServerReply answer) throws IOException {
        if (!answer.toString().equals(expected)) {
            throw new IOException("unexpected reply " + answer);
        }
    }
}
