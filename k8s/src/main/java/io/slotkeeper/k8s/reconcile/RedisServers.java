package io.slotkeeper.k8s.reconcile;

import io.slotkeeper.k8s.render.Ports;
import io.slotkeeper.net.PemCertificates;
import io.slotkeeper.resp.RespClient;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The Kubernetes operator's direct access to running Redis servers. Methods block and may be called from any thread.
 *
 * <p>{@code address} is the IP address of a pod. {@code caCertificates} are in PEM format, and one of them has signed the
 * server's certificate; they are empty if the server does not use TLS.
 */
public class RedisServers {
    private static final int TIMEOUT_MILLIS = 2000;

    /**
     * Authenticates to a server and returns its {@code masterauth}, the password with which it authenticates to its
     * primary.
     *
     * @return empty if the server rejects the given password
     * @throws IOException if the server does not respond, or the response is not that of a Redis server
     */
    Optional<String> readMasterauth(String address, String password, Optional<String> caCertificates)
            throws IOException {
        try (RespClient server = connect(address, caCertificates)) {
            if (!login(server, password)) {
                return Optional.empty();
            }
            ServerReply found = server.call("CONFIG", "GET", "masterauth");
            expect(found.toString().equals("*2"), found);
            return Optional.of(found.configValue());
        }
    }

    /**
     * Closes the connections of the clients and subscribers that have connected to a pod's address. That spares the agent,
     * which uses the loopback address.
     *
     * @param passwords the passwords to try, in order; empty if the server has none
     * @throws IOException if the server does not respond, or refuses the command
     */
    void disconnectClients(String address, List<String> passwords, Optional<String> caCertificates) throws IOException {
        try (RespClient server = connect(address, caCertificates)) {
            for (String password : passwords) {
                if (login(server, password)) {
                    break;
                }
            }
            for (String type : List.of("normal", "pubsub")) {
                ServerReply reply =
                        server.call("CLIENT", "KILL", "TYPE", type, "LADDR", LivePods.address(address, Ports.REDIS));
                expect(reply.errorCode().isEmpty(), reply);
            }
        }
    }

    private static RespClient connect(String address, Optional<String> caCertificates) throws IOException {
        try {
            SSLContext tls = null;
            if (caCertificates.isPresent()) {
                tls = SSLContext.getInstance("TLS");
                tls.init(null, PemCertificates.trust(PemCertificates.parse("ca.crt", caCertificates.get())), null);
            }
            return RespClient.connect(address, Ports.REDIS, TIMEOUT_MILLIS, Optional.ofNullable(tls));
        } catch (GeneralSecurityException e) {
            throw new IOException(e.getMessage(), e);
        }
    }

    private static boolean login(RespClient server, String password) throws IOException {
        ServerReply reply = server.login(Optional.empty(), password);
        boolean accepted = reply.toString().equals("+OK");
        expect(accepted || reply.errorCode().equals("WRONGPASS"), reply);
        return accepted;
    }

    private static void expect(boolean expected, ServerReply reply) throws IOException {
        if (!expected) {
            throw new IOException("unexpected reply " + reply);
        }
    }
}
