package io.slotkeeper.agent.node;

import io.slotkeeper.core.agent.ConnectFailure;
import io.slotkeeper.core.detect.ProcessEvidence;
import io.vertx.core.net.SocketAddress;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Checks whether the server still listens, without connecting to it. That is evidence only if the port belongs to the
 * server itself, and not to a proxy or a port mapping. Runs on the agent's event loop.
 */
final class ServerPort {
    /** Shows the port from which the server sees the agent connect. */
    static final RedisRequest CLIENT_INFO = NodeRequests.of("CLIENT", "INFO");

    private static final Pattern CLIENT_PORT = Pattern.compile("(?:^| )addr=[^ ]+:([0-9]{1,5}) ");

    private final boolean unixSocket;
    private final Optional<LocalPort> announced;

    private Optional<LocalPort> own;

    /** Before the first connection, a local address is assumed to be the server's. The leader checks such a report. */
    private boolean everConnected;

    ServerPort(RedisAddress address, Announce announce) {
        this.unixSocket = address.isUnix();
        this.own = unixSocket ? Optional.empty() : LocalPort.of(address.host(), address.port());
        this.announced = LocalPort.of(announce.host(), announce.port());
    }

    /** Finds out whether a connection leads straight to a listener on this host, given the reply to {@link #CLIENT_INFO}. */
    void onConnected(SocketAddress local, SocketAddress remote, NodeReply clientInfo) {
        everConnected = true;
        if (!unixSocket) {
            Matcher seen = CLIENT_PORT.matcher(clientInfo.isError() ? "" : clientInfo.text());
            boolean direct = seen.find() && Integer.parseInt(seen.group(1)) == local.port();
            own = LocalPort.of(remote.hostAddress(), remote.port())
                    .filter(port -> direct && port.check() == ProcessEvidence.ALIVE);
        }
    }

    /** Returns what the port shows. No firewall applies to a Unix socket, so there a refusal shows that nothing listens. */
    ProcessEvidence check(ConnectFailure lastFailure) {
        boolean noListener =
                lastFailure == ConnectFailure.REFUSED || (lastFailure == ConnectFailure.NO_SOCKET && !everConnected);
        ProcessEvidence found = unixSocket && noListener
                ? ProcessEvidence.EXITED
                : own.map(LocalPort::check).orElse(ProcessEvidence.NONE);
        // A listener at the announced address may be the server after a change of its bind setting, or a proxy.
        return found == ProcessEvidence.EXITED
                        && announced
                                .filter(port -> port.check() == ProcessEvidence.ALIVE)
                                .isPresent()
                ? ProcessEvidence.NONE
                : found;
    }
}
