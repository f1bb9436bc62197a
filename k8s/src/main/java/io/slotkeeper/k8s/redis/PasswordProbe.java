package io.slotkeeper.k8s.redis;

import java.io.IOException;
import java.util.Optional;

/** Checks which passwords a running Redis server accepts and uses. Methods block and may be called from any thread. */
@FunctionalInterface
public interface PasswordProbe {
    /**
     * Authenticates to a server and returns its {@code masterauth}, the password with which it authenticates to its
     * primary.
     *
     * @param address the IP address of the pod
     * @param caCertificates the CA certificates in PEM format, one of which has signed the server's certificate; empty if
     *     the server does not use TLS
     * @return empty if the server rejects the given password
     * @throws IOException if the server does not respond, or the response is not that of a Redis server
     */
    Optional<String> readMasterauth(String address, String password, Optional<String> caCertificates)
            throws IOException;
}
