package io.slotkeeper.k8s.redis;

import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** Closes the client connections of a running Redis server. Methods block and may be called from any thread. */
@FunctionalInterface
public interface ClientDisconnector {
    /**
     * Closes the connections of the clients and subscribers that have connected to a pod's address.
     *
     * @param address the IP address of the pod
     * @param passwords the passwords to try, in order; empty if the server has none
     * @param caCertificates see {@link PasswordProbe}
     * @throws IOException if the server does not respond, or refuses the command
     */
    void disconnectClients(String address, List<String> passwords, Optional<String> caCertificates) throws IOException;
}
