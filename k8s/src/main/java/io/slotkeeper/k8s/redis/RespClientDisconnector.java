package io.slotkeeper.k8s.redis;

import io.slotkeeper.k8s.render.Ports;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.net.Socket;
import java.util.List;
import java.util.Optional;

/**
 * Implements {@link ClientDisconnector} with {@code CLIENT KILL}. Its filter {@code LADDR} spares the agent, which uses
 * the loopback address. Stateless.
 */
public final class RespClientDisconnector implements ClientDisconnector {
    @Override
    public void disconnectClients(String address, List<String> passwords, Optional<String> caCertificates)
            throws IOException {
        String local = (address.contains(":") ? "[" + address + "]" : address) + ":" + Ports.REDIS;
        try (Socket socket = new Socket()) {
            ServerConnection server = new ServerConnection(socket, address, caCertificates);
            for (String password : passwords) {
                if (server.login(password)) {
                    break;
                }
            }
            for (String type : List.of("normal", "pubsub")) {
                ServerReply reply = server.call("CLIENT", "KILL", "TYPE", type, "LADDR", local);
                if (!reply.errorCode().isEmpty()) {
                    throw new IOException("unexpected reply " + reply);
                }
            }
        }
    }
}
