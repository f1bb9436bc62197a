package io.slotkeeper.k8s.redis;

import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.net.Socket;
import java.util.Optional;

/**
 * Implements {@link PasswordProbe} by sending {@code AUTH} and {@code CONFIG GET masterauth} on a new RESP2 connection.
 * Stateless.
 */
public final class RespPasswordProbe implements PasswordProbe {
    @Override
    public Optional<String> readMasterauth(String address, String password, Optional<String> caCertificates)
            throws IOException {
        try (Socket socket = new Socket()) {
            ServerConnection server = new ServerConnection(socket, address, caCertificates);
            if (!server.login(password)) {
                return Optional.empty();
            }
            ServerReply found = server.call("CONFIG", "GET", "masterauth");
            ServerConnection.expect("*2", found);
            return Optional.of(found.configValue());
        }
    }
}
