package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.SyncGuard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Builds requests to the node. */
public final class NodeRequests {
    /** Reads the role, the replication offset and the link state. */
    public static final RedisRequest INFO_REPLICATION = of("INFO", "replication");

    public static final RedisRequest UNPAUSE = of("CLIENT", "UNPAUSE");

    public static final RedisRequest INFO_SERVER = of("INFO", "server");

    public static final RedisRequest INFO_KEYSPACE = of("INFO", "keyspace");

    /**
     * Records in the sync guard that this process's data is authoritative, because the node was elected and did not
     * merely start as a primary.
     */
    public static final RedisRequest MARK_AS_ELECTED = configSet(SyncGuard.SETTING, SyncGuard.ELECTED.value());

    /** The start of the name of every connection that Slotkeeper keeps open when it disconnects a node's clients. */
    public static final String CONNECTION_NAME_PREFIX = "slotkeeper-";

    /** Names a connection of the agent. A failure is harmless: the connection may then be closed, and is reopened. */
    static final RedisRequest SET_NAME = of("CLIENT", "SETNAME", CONNECTION_NAME_PREFIX + "agent");

    private NodeRequests() {}

    /** Builds a request from a command and its arguments. */
    public static RedisRequest of(String command, String... arguments) {
        return of(command, List.of(arguments));
    }

    /** Builds a request from a command and its arguments. */
    public static RedisRequest of(String command, Collection<String> arguments) {
        RedisRequest request = RedisRequest.of(command);
        arguments.forEach(request::arg);
        return request;
    }

    /** Builds {@code AUTH}; empty if there are no credentials. */
    public static Optional<RedisRequest> login(Optional<Credentials> credentials) {
        return credentials.map(NodeRequests::login);
    }

    /** Builds {@code AUTH}. */
    public static RedisRequest login(Credentials credentials) {
        List<String> words = new ArrayList<>(credentials.user().stream().toList());
        words.add(credentials.password().reveal());
        return of("AUTH", words);
    }

    /** Builds {@code CONFIG SET}. */
    public static RedisRequest configSet(String name, String value) {
        return of("CONFIG", "SET", name, value);
    }

    /** Builds {@code CONFIG GET}. */
    public static RedisRequest configGet(String name) {
        return of("CONFIG", "GET", name);
    }
}
