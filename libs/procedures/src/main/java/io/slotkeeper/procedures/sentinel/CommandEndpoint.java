package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.resp.RespReader;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.NodeAccess;
import java.io.BufferedInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;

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
        try (Socket plain = new Socket()) {
            plain.setSoTimeout(TIMEOUT_MILLIS);
            plain.connect(new InetSocketAddress(address.host(), address.port()), TIMEOUT_MILLIS);
            Socket socket = access.tls().isPresent()
                    ? access.tls().get().getSocketFactory().createSocket(plain, address.host(), address.port(), true)
                    : plain;
            RespReader replies = new RespReader(new BufferedInputStream(socket.getInputStream()), address.toString());
            RedisAccess login = access.login();
            if (login.password().isPresent()) {
                ServerReply reply = login.user().isPresent()
                        ? exchange(
                                socket,
                                replies,
                                "AUTH",
                                login.user().get(),
                                login.password().get())
                        : exchange(socket, replies, "AUTH", login.password().get());
                // Other errors mean that no password is needed, or recur in the command. They may quote the password.
                if (reply.errorCode().equals("WRONGPASS")) {
                    return reply;
                }
            }
            // The name is optional, so an ACL user may lack the permission.
            exchange(socket, replies, "CLIENT", "SETNAME", CLIENT_NAME);
            plain.setSoTimeout(timeoutMillis);
            return exchange(socket, replies, command);
        }
    }

    private static ServerReply exchange(Socket socket, RespReader replies, String... command) throws IOException {
        socket.getOutputStream().write(new RespWriter().command(command).toArray());
        return replies.read();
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
