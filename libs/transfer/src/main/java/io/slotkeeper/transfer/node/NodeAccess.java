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
 */
public record NodeAccess(RedisAccess login, Optional<SSLContext> tls, boolean verifyHostname) {}
