package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.redis.RedisSession;
import io.slotkeeper.resp.RespClient;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.IOException;
import java.util.Optional;

/** A Sentinel or a server. Each command has its own connection, so a rollback never depends on an earlier one. */
public record CommandEndpoint(NodeAddress address, NodeAccess access) {
    /** Marks these connections in {@code CLIENT LIST}. */
    static final String CLIENT_NAME = "slotkeeper-cli";

    private static final int TIMEOUT_MILLIS = 5000;

    /** Returns the reply to the command, which may be an error, or the error that refused the login. */
    public ServerReply ask(String... command) throws IOException {
        return ask(TIMEOUT_MILLIS, command);
    }

    /** Like {@link #ask(String...)}, for a command that may take long. */
    public ServerReply ask(int timeoutMillis, String... command) throws IOException {
        try (RespClient client = RespClient.connect(address.host(), address.port(), TIMEOUT_MILLIS, access.tls())) {
            Optional<ServerReply> refusal = RedisSession.logIn(client, access.login());
            if (refusal.isPresent()) {
                return refusal.get();
            }
            // The name is optional, so an ACL user may lack the permission.
            client.call("CLIENT", "SETNAME", CLIENT_NAME);
            client.setReadTimeout(timeoutMillis);
            return client.call(command);
        }
    }

    /** Returns whether a reply refuses the credentials. */
    public static boolean refusesLogin(ServerReply reply) {
        return reply.errorCode().equals("NOAUTH") || reply.errorCode().equals("WRONGPASS");
    }

    /** Replaces the control characters in text that a server or its clients have chosen. */
    static String printable(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }
}
