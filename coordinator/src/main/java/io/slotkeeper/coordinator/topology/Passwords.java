package io.slotkeeper.coordinator.topology;

import io.slotkeeper.bus.access.Access;
import io.slotkeeper.coordinator.topology.emulation.Conversation;
import io.vertx.core.net.SocketAddress;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Checks the password of one client connection, and logs the first failed attempt. */
final class Passwords implements Conversation.Doorkeeper {
    private static final Logger LOG = LoggerFactory.getLogger(Passwords.class);

    private final Access access;
    private final SocketAddress client;
    private boolean told;

    Passwords(Access access, SocketAddress client) {
        this.access = access;
        this.client = client;
    }

    @Override
    public boolean asks() {
        return access.asksForPassword();
    }

    @Override
    public boolean admits(String password) {
        boolean right = access.admits(password);
        if (!right && !told) {
            told = true;
            LOG.info("{} sent a wrong password to the topology port; see --topology-passwords.", client);
        }
        return right;
    }
}
