package io.slotkeeper.testkit;

import io.slotkeeper.local.RedisServerOptions;
import java.util.Optional;
import redis.clients.jedis.SslOptions;

/**
 * How to log in to a node. Never printed.
 *
 * @param user ACL user; absent for the default user
 * @param password absent for a node without one
 * @param tls encrypts the connection; absent for a node without TLS
 */
public record Login(Optional<String> user, Optional<String> password, Optional<SslOptions> tls) {
    /** For nodes without a password. */
    public static final Login NONE = new Login(Optional.empty(), Optional.empty());

    /** For nodes without TLS. */
    public Login(Optional<String> user, Optional<String> password) {
        this(user, password, Optional.empty());
    }

    /** For nodes whose default user may have a password. */
    public static Login withPassword(Optional<String> password) {
        return new Login(Optional.empty(), password);
    }

    /** Without the password. */
    @Override
    public String toString() {
        return "Login[" + user.orElse("default user") + "]";
    }

    /** The login for a server with these options. */
    public static Login to(RedisServerOptions server) {
        return new Login(
                Optional.empty(), server.password(), server.tls().map(files -> ((Certificates) files).client()));
    }
}
