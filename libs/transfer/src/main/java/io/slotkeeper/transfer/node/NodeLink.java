package io.slotkeeper.transfer.node;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.net.UnderscoreTrust;
import io.slotkeeper.resp.RespClient;
import io.slotkeeper.resp.ServerReply;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A logged-in connection to one node. Used by one thread at a time. */
public final class NodeLink extends RespClient {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    /** The read and write timeout. A single big key may block a server for this long. */
    private static final int REPLY_TIMEOUT_MILLIS = 60_000;

    private final ShardNode node;
    private final WatchedSocket watch;

    private NodeLink(ShardNode node, Socket socket, Socket plain, WatchedSocket watch) throws IOException {
        super(
                socket,
                watch.input(socket),
                watch.output(new TimedOutput(socket.getOutputStream(), plain, REPLY_TIMEOUT_MILLIS)),
                node.toString());
        this.node = node;
        this.watch = watch;
    }

    /**
     * Connects and logs in.
     *
     * @throws RefusedByNodeException if the node refuses the login
     */
    public static NodeLink open(ShardNode node, NodeAccess access) throws IOException {
        Socket plain = new Socket();
        try {
            plain.setTcpNoDelay(true);
            // Reset on close. Otherwise the kernel keeps sending after a close or a kill, and an old write may
            // overwrite a newer one.
            plain.setSoLinger(true, 0);
            plain.setSoTimeout(REPLY_TIMEOUT_MILLIS);
            plain.connect(new InetSocketAddress(node.host(), node.port()), CONNECT_TIMEOUT_MILLIS);
            WatchedSocket watch = new WatchedSocket(node, access.waits());
            Socket socket = access.tls().isPresent() ? watch.handshake(() -> secured(access, node, plain)) : plain;
            NodeLink link = new NodeLink(node, socket, plain, watch);
            link.logIn(access.login());
            return link;
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    private static Socket secured(NodeAccess access, ShardNode node, Socket plain) throws IOException {
        SSLSocket secured = (SSLSocket)
                access.tls().orElseThrow().getSocketFactory().createSocket(plain, node.host(), node.port(), true);
        // The JDK's check rejects every name with an underscore.
        boolean hasUnderscore = node.host().contains("_");
        if (access.verifyHostname() && !hasUnderscore) {
            SSLParameters parameters = secured.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secured.setSSLParameters(parameters);
        }
        secured.startHandshake();
        if (access.verifyHostname() && hasUnderscore) {
            requireIssuedFor((X509Certificate) secured.getSession().getPeerCertificates()[0], node.host());
        }
        return secured;
    }

    private static void requireIssuedFor(X509Certificate certificate, String host) throws IOException {
        try {
            if (!UnderscoreTrust.isIssuedFor(certificate, host)) {
                throw new SSLHandshakeException("the certificate is not issued for " + host);
            }
        } catch (CertificateParsingException e) {
            throw new IOException("the certificate of " + host + " is malformed", e);
        }
    }

    private void logIn(RedisAccess login) throws IOException {
        if (login.password().isPresent()) {
            String password = login.currentPassword();
            if (login.user().isPresent()) {
                require("AUTH", login.user().get(), password);
            } else {
                require("AUTH", password);
            }
        }
        require("PING");
    }

    public ShardNode node() {
        return node;
    }

    /**
     * Sends a command and returns its reply, which may be an error.
     *
     * @throws RefusedByNodeException if the node replies {@code BUSY} or {@code LOADING}, which callers would mistake
     *     for an unsupported command
     */
    public ServerReply ask(String... words) throws IOException {
        ServerReply reply = call(words);
        if (RefusedByNodeException.BUSY.contains(reply.errorCode())) {
            throw new RefusedByNodeException(node, words[0], reply);
        }
        return reply;
    }

    /**
     * Sends a command and returns its successful reply.
     *
     * @throws RefusedByNodeException if the reply is an error
     */
    public ServerReply require(String... words) throws IOException {
        ServerReply reply = ask(words);
        if (reply.isError()) {
            throw new RefusedByNodeException(node, words[0], reply);
        }
        return reply;
    }

    /** Stops reporting reads as {@link Waits}, for a subscription that is silent while nothing changes. */
    public void expectIdleReads() {
        watch.expectIdleReads();
    }
}
