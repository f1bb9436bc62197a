package io.slotkeeper.k8s.redis;

import io.slotkeeper.k8s.render.Ports;
import io.slotkeeper.resp.Answer;
import io.slotkeeper.resp.RespReader;
import io.slotkeeper.resp.RespWriter;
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
 * Implements {@link Logins} by sending {@code AUTH} and {@code CONFIG GET masterauth} on a new RESP2 connection.
 * Stateless.
 */
public final class RedisLogins implements Logins {
    private static final int TIMEOUT_MILLIS = 2000;

    @Override
    public Optional<String> passwordForOthers(String address, String password, Optional<String> authority)
            throws IOException {
        try (Socket plain = new Socket()) {
            plain.connect(new InetSocketAddress(address, Ports.REDIS), TIMEOUT_MILLIS);
            plain.setSoTimeout(TIMEOUT_MILLIS);
            Socket socket = authority.isPresent() ? secured(plain, address, authority.get()) : plain;
            RespReader answers = new RespReader(new BufferedInputStream(socket.getInputStream()), "the server");
            OutputStream out = socket.getOutputStream();
            out.write(new RespWriter().command("AUTH", password).toArray());
            Answer login = answers.read();
            if (login.code().equals("WRONGPASS")) {
                return Optional.empty();
            }
            expect("+OK", login);
            out.write(new RespWriter().command("CONFIG", "GET", "masterauth").toArray());
            Answer found = answers.read();
            expect("*2", found);
            return Optional.of(found.setting());
        }
    }

    /** Wraps a socket in TLS. Verifies the CA but not the host name, as Redis servers do among themselves. */
    private static Socket secured(Socket plain, String address, String authority) throws IOException {
        try {
            KeyStore trusted = KeyStore.getInstance(KeyStore.getDefaultType());
            trusted.load(null, null);
            for (Certificate certificate : CertificateFactory.getInstance("X.509")
                    .generateCertificates(new ByteArrayInputStream(authority.getBytes(StandardCharsets.US_ASCII)))) {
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

    private static void expect(String wanted, Answer answer) throws IOException {
        if (!answer.toString().equals(wanted)) {
            throw new IOException("unexpected reply " + answer);
        }
    }
}
