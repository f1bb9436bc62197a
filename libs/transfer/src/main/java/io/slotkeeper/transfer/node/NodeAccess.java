package io.slotkeeper.transfer.node;

import io.slotkeeper.commandline.RedisAccess;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * The settings for connecting to the nodes.
 *
 * @param login the user and password
 * @param tls the TLS context; empty for unencrypted connections
 * @param verifyHostname whether a certificate must match the node's address; a private CA signs only the nodes'
 *     certificates, so it needs no such check
 * @param waits tracks the connections that wait for a node
 */
public record NodeAccess(RedisAccess login, Optional<SSLContext> tls, boolean verifyHostname, Waits waits) {
    /** Creates the settings with their own {@link Waits}. */
    public NodeAccess(RedisAccess login, Optional<SSLContext> tls, boolean verifyHostname) {
        this(login, tls, verifyHostname, new Waits());
    }

    /** Returns a copy whose connections are tracked by the given {@link Waits}. */
    public NodeAccess with(Waits shared) {
        return new NodeAccess(login, tls, verifyHostname, shared);
    }
}
