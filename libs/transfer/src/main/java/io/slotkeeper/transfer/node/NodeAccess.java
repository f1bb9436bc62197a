package io.slotkeeper.transfer.node;

import io.slotkeeper.commandline.RedisAccess;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * How to connect to the nodes.
 *
 * @param login user and password
 * @param tls for encrypted connections
 * @param namesCompared whether a certificate has to be that of the node's address; authorities of one's own vouch for the nodes alone
 */
public record NodeAccess(RedisAccess login, Optional<SSLContext> tls, boolean namesCompared) {}
