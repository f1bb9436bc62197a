package io.slotkeeper.agent.node;

import io.slotkeeper.agent.Credentials;
import io.slotkeeper.core.protocol.SyncGuard;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;

/** Builds requests to the node. */
public final class NodeRequests {
    /** What says the role, the replication offset and the link. */
    public static final Request INFO_REPLICATION = of("INFO", "replication");

    public static final Request INFO_SERVER = of("INFO", "server");

    public static final Request INFO_KEYSPACE = of("INFO", "keyspace");

    /** Records in the sync guard that the data of this process counts, because it was elected and did not merely start as a primary. */
    public static final Request MARK_AS_ELECTED = configSet(SyncGuard.SETTING, SyncGuard.ELECTED.value());

    private NodeRequests() {}

    /** A command and its arguments. */
    public static Request of(String command, String... arguments) {
        return of(command, List.of(arguments));
    }

    /** A command and its arguments. */
    public static Request of(String command, Collection<String> arguments) {
        Request request = Request.of(command);
        arguments.forEach(request::arg);
        return request;
    }

    /** {@code AUTH}; empty when no password is known. */
    public static Optional<Request> login(Optional<Credentials> credentials) {
        return credentials.map(NodeRequests::login);
    }

    /** {@code AUTH}. */
    public static Request login(Credentials credentials) {
        List<String> words = new ArrayList<>(credentials.user().stream().toList());
        words.add(credentials.password().reveal());
        return of("AUTH", words);
    }

    /** {@code CONFIG SET}. */
    public static Request configSet(String name, String value) {
        return of("CONFIG", "SET", name, value);
    }

    /** {@code CONFIG GET}. */
    public static Request configGet(String name) {
        return of("CONFIG", "GET", name);
    }
}
