package io.slotkeeper.agent.node;

import java.util.Optional;

/** The part of an agent's configuration that connections to its node and to other nodes need. */
public interface NodeOptions {
    /** Returns the address at which the agent connects to its node. */
    RedisAddress redis();

    /** Returns the address at which clients and other nodes reach the node. */
    Announce announced();

    /** Returns the login; empty if the nodes have no password. */
    Optional<Credentials> credentials();

    /** Returns the TLS files; empty without TLS. */
    Optional<RedisTls> tls();

    /** Returns the intervals and timeouts. */
    AgentTiming timing();

    /** Returns the commands that have other names on the servers. */
    RenamedCommands renamed();

    /** Returns the {@linkplain #announced announced} client address. */
    default RedisAddress announcedAddress() {
        return RedisAddress.tcp(announced().host(), announced().port());
    }
}
