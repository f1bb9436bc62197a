package io.slotkeeper.transfer.node;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.net.UnderscoreTrust;
import io.slotkeeper.resp.RespClient;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.storage.Watchdog;
import java.io.Closeable;
import java.io.FilterInputStream;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.security.cert.CertificateParsingException;
import java.security.cert.X509Certificate;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A logged-in connection to one node. Used by one thread at a time. */
public final class NodeLink extends RespClient {
    private static final int CONNECT_TIMEOUT_MILLIS = 5_000;
    /** The read and write timeout. A single big key may block a server for this long. */
    private static final int REPLY_TIMEOUT_MILLIS = 60_000;

    private final ShardNode node;
    private final WatchedInput input;

    private NodeLink(ShardNode node, Socket socket, WatchedInput input, OutputStream output) {
        super(socket, input, output, node.toString());
        this.node = node;
        this.input = input;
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
            Socket socket = access.tls().isPresent()
                    ? await(access, node + " to complete the TLS handshake", () -> secured(access, node, plain))
                    : plain;
            WatchedInput input = new WatchedInput(socket.getInputStream(), access, node + " to respond");
            OutputStream output =
                    new FilterOutputStream(new TimedOutput(socket.getOutputStream(), plain, REPLY_TIMEOUT_MILLIS)) {
                        @Override
                        public void write(byte[] bytes, int offset, int length) throws IOException {
                            await(access, input.subject, () -> {
                                out.write(bytes, offset, length);
                                return length;
                            });
                        }
                    };
            NodeLink link = new NodeLink(node, socket, input, output);
            RedisAccess login = access.login();
            if (login.password().isPresent()) {
                link.requireSuccess("AUTH", link.login(login.user(), login.currentPassword()));
            }
            link.require("PING");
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
        try {
            secured.startHandshake();
        } catch (SSLHandshakeException e) {
            // Callers give up after a failed handshake, but a node that has died in the middle of it may be replaced.
            throw e.getCause() instanceof IOException ? new SocketException(e.getMessage(), e) : e;
        }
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
        return requireSuccess(words[0], call(words));
    }

    /** Returns the reply to a command, or throws a {@link RefusedByNodeException} if it is an error. */
    public ServerReply requireSuccess(String command, ServerReply reply) throws RefusedByNodeException {
        if (reply.isError()) {
            throw new RefusedByNodeException(node, command, reply);
        }
        return reply;
    }

    /** Sends a command at once, without waiting for a reply. */
    public void tell(String... words) throws IOException {
        send(Stream.of(words).map(RespWriter::bytes).toArray(byte[][]::new));
        flush();
    }

    /** Runs the first commands on a new connection, and closes it if they fail. */
    public NodeLink prepare(Setup setup) throws IOException {
        try {
            setup.run(this);
            return this;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    /** The first commands on a connection. */
    public interface Setup {
        void run(NodeLink link) throws IOException;
    }

    /** Stops reporting reads as {@link Waits}, for a subscription that is silent while nothing changes. */
    public void expectIdleReads() {
        input.idle = true;
    }

    /** Registers a blocking call as one of the {@link Waits}, and names its subject if it times out. */
    private static <T> T await(NodeAccess access, String subject, Watchdog.Step<T> call) throws IOException {
        try {
            return access.waits().during(subject, call);
        } catch (SocketTimeoutException e) {
            throw (IOException) new SocketTimeoutException("timed out waiting for " + subject).initCause(e);
        }
    }

    private static final class WatchedInput extends FilterInputStream {
        private final NodeAccess access;
        private final String subject;
        private volatile boolean idle;

        WatchedInput(InputStream in, NodeAccess access, String subject) {
            super(in);
            this.access = access;
            this.subject = subject;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            return idle ? in.read(bytes, offset, length) : await(access, subject, () -> in.read(bytes, offset, length));
        }
    }

    /**
     * Gives the writes to a socket a timeout. {@code SO_TIMEOUT} covers only reads: a write to a host that drops packets blocks for about 15 minutes
     * once the send buffer is full. Used by one thread at a time.
     */
    static final class TimedOutput extends OutputStream {
        /** The timeout applies to each chunk, so a large value on a slow link does not run into it. */
        private static final int CHUNK = 1 << 16;

        private static final ScheduledThreadPoolExecutor TIMER = timer();

        private final OutputStream out;
        private final Closeable socket;
        private final int timeoutMillis;
        private volatile boolean expired;

        /** @param socket the TCP socket below {@code out}; closing a TLS socket would wait for the blocked write */
        TimedOutput(OutputStream out, Closeable socket, int timeoutMillis) {
            this.out = out;
            this.socket = socket;
            this.timeoutMillis = timeoutMillis;
        }

        private static ScheduledThreadPoolExecutor timer() {
            ScheduledThreadPoolExecutor timer = new ScheduledThreadPoolExecutor(
                    1, Thread.ofPlatform().name("write-timeouts").daemon().factory());
            timer.setRemoveOnCancelPolicy(true);
            return timer;
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[] {(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int length) throws IOException {
            for (int done = 0; done < length; done += Math.min(CHUNK, length - done)) {
                Future<Void> timeout = TIMER.schedule(this::expire, timeoutMillis, TimeUnit.MILLISECONDS);
                try {
                    out.write(bytes, offset + done, Math.min(CHUNK, length - done));
                } catch (IOException e) {
                    throw expired ? new SocketTimeoutException("Write timed out after " + timeoutMillis + " ms") : e;
                } finally {
                    timeout.cancel(false);
                }
            }
        }

        @Override
        public void flush() throws IOException {
            out.flush();
        }

        private Void expire() throws IOException {
            expired = true;
            socket.close();
            return null;
        }
    }
}
