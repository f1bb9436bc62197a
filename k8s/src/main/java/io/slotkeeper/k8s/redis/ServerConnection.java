package io.slotkeeper.k8s.redis;

import io.slotkeeper.k8s.render.Ports;
import io.slotkeeper.net.PemCertificates;
import io.slotkeeper.resp.RespReader;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** A RESP2 connection to the server in a pod. Methods block. Not thread-safe. */
final class ServerConnection {
    private static final int TIMEOUT_MILLIS = 2000;

    private final RespReader replies;
    private final OutputStream out;

    /** Connects a socket, which the caller closes. The CA certificates are empty if the server does not use TLS. */
    ServerConnection(Socket plain, String address, Optional<String> caCertificates) throws IOException {
        plain.connect(new InetSocketAddress(address, Ports.REDIS), TIMEOUT_MILLIS);
        plain.setSoTimeout(TIMEOUT_MILLIS);
        Socket socket = caCertificates.isPresent() ? withTls(plain, address, caCertificates.get()) : plain;
        this.replies = new RespReader(new BufferedInputStream(socket.getInputStream()), "the server");
        this.out = socket.getOutputStream();
    }

    /** Authenticates as the default user. Returns false if the server rejects the password. */
    boolean login(String password) throws IOException {
        ServerReply reply = call("AUTH", password);
        if (reply.errorCode().equals("WRONGPASS")) {
            return false;
        }
        expect("+OK", reply);
        return true;
    }

    ServerReply call(String... command) throws IOException {
        out.write(new RespWriter().command(command).toArray());
        return replies.read();
    }

    /** Wraps a socket in TLS. Verifies the CA but not the host name, as Redis servers do among themselves. */
    private static Socket withTls(Socket plain, String address, String caCertificates) throws IOException {
        try {
            SSLContext context = SSLContext.getInstance("TLS");
            context.init(null, PemCertificates.trust(PemCertificates.parse("ca.crt", caCertificates)), null);
            return context.getSocketFactory().createSocket(plain, address, Ports.REDIS, true);
        } catch (GeneralSecurityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    static void expect(String expected, ServerReply answer) throws IOException {
        if (!answer.toString().equals(expected)) {
            throw new IOException("unexpected reply " + answer);
        }
    }
}
