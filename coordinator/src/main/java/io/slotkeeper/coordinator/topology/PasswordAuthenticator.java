package io.slotkeeper.coordinator.topology;

import io.slotkeeper.bus.access.Access;
import io.slotkeeper.coordinator.api.Caller;
import io.slotkeeper.coordinator.topology.emulation.ClientSession;
import io.vertx.core.net.SocketAddress;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the password of one client connection, and logs the first failed attempt. */
final class PasswordAuthenticator implements ClientSession.Authenticator {
    private static final Logger LOG = LoggerFactory.getLogger(PasswordAuthenticator.class);

    private final Access access;
    private final AdminAccess admin;
    private final SocketAddress client;
    private boolean logged;

    PasswordAuthenticator(Access access, AdminAccess admin, SocketAddress client) {
        this.admin = admin;
        this.access = access;
        this.client = client;
    }

    @Override
    public boolean isPasswordRequired() {
        return access.requiresPassword();
    }

    @Override
    public boolean accepts(String password) {
        boolean valid = access.acceptsPassword(password) || admin.isAdminToken(password);
        if (!valid && !logged) {
            logged = true;
            LOG.info("{} sent a wrong password to the topology port; see --topology-passwords.", client);
        }
        return valid;
    }

    @Override
    public Caller caller(Optional<String> password) {
        return Caller.of(admin.grantOf(password), "SENTINEL FAILOVER", client);
    }
}
