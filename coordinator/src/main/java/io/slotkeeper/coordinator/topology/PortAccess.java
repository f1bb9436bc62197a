package io.slotkeeper.coordinator.topology;

import io.slotkeeper.bus.access.Access;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.Grant;
import io.slotkeeper.bus.access.Role;
import io.slotkeeper.coordinator.api.Caller;
import io.slotkeeper.coordinator.topology.emulation.ClientSession;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.nio.file.Path;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decides who may use a topology port, and who may change the cluster through it. If the REST API has tokens, a change needs an admin
 * token. Otherwise every client may, as with the REST API, except on the outside port: that port is usually exposed to
 * networks that cannot reach the API.
 *
 * @param port the passwords and the certificate of the port
 * @param tokens the tokens of the REST API, if it has any
 * @param open whether changes need no token
 */
record PortAccess(Access port, Optional<Access> tokens, boolean open) {

    private static final Logger LOG = LoggerFactory.getLogger(PortAccess.class);

    /** Loads the files of the inside or the outside port. */
    static Future<PortAccess> load(Vertx vertx, TopologyOptions options, boolean outside) {
        Optional<Path> tokens = options.apiAccess().flatMap(AccessOptions::tokens);
        return Access.open(vertx, options.accessOf(outside))
                .compose(port -> tokens.isEmpty()
                        ? Future.succeededFuture(new PortAccess(
                                port, Optional.empty(), options.apiAccess().isPresent() && !outside))
                        : Access.open(vertx, new AccessOptions(tokens, Optional.empty(), Optional.empty(), false))
                                .map(api -> new PortAccess(port, Optional.of(api), false))
                                .onFailure(_ -> port.close()));
    }

    /** Returns the password check for one client connection, which logs the first failed attempt. */
    ClientSession.Authenticator authenticator(SocketAddress client) {
        return new ClientSession.Authenticator() {
            private boolean logged;

            @Override
            public boolean isPasswordRequired() {
                return port.requiresPassword();
            }

            @Override
            public boolean accepts(String password) {
                boolean valid = port.acceptsPassword(password)
                        || (tokens.isPresent() && grantOf(Optional.of(password)).role() == Role.ADMIN);
                if (!valid && !logged) {
                    logged = true;
                    LOG.info("{} sent a wrong password to the topology port; see --topology-passwords.", client);
                }
                return valid;
            }

            @Override
            public Caller caller(Optional<String> password) {
                return Caller.of(grantOf(password), "SENTINEL FAILOVER", client);
            }
        };
    }

    private Grant grantOf(Optional<String> password) {
        return tokens.map(api -> api.grantOf(password.map(token -> "Bearer " + token)))
                .orElse(open ? Grant.ALL : Grant.ANONYMOUS);
    }

    void close() {
        port.close();
        tokens.ifPresent(Access::close);
    }
}
