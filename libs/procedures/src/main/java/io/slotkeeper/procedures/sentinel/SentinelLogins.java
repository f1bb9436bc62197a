package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.transfer.node.NodeAccess;

/**
 * The credentials and TLS settings of a takeover or release.
 *
 * @param sentinels how this command connects to the Sentinels
 * @param servers how the Sentinels log in to the servers; it becomes their {@code auth-user} and {@code auth-pass}
 */
public record SentinelLogins(NodeAccess sentinels, NodeAccess servers) {}
