package io.slotkeeper.bus;

import com.hazelcast.nio.MemberSocketInterceptor;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.security.GeneralSecurityException;
import java.util.Properties;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;

/**
 * Admits only members that have a valid certificate: every connection between members begins with a mutual TLS
 * handshake.
 *
 * <p>The traffic after the handshake is not encrypted, and contains no commands or secrets. Hazelcast's free edition
 * has a hook for such an interceptor but no implementation.
 */
final class MemberAuthenticator implements MemberSocketInterceptor {
    private static final int TIMEOUT_MILLIS = 5000;
    private static final ByteBuffer EMPTY = ByteBuffer.allocate(0);
    /** The size of a TLS record header: one byte for the content type, two for the version and two for the length. */
    private static final int HEADER_BYTES = 5;

    private static final int MIN_CONTENT_TYPE = 20;
    private static final int MAX_CONTENT_TYPE = 23;
    /** TLS 1.3 may send messages after the handshake, which Hazelcast would mistake for its own protocol. */
    private static final String PROTOCOL = "TLSv1.2";

    private final ClusterIdentity identity;
    private final SSLContext context;

    MemberAuthenticator(ClusterIdentity identity) {
        this.identity = identity;
        try {
            this.context = SSLContext.getInstance(PROTOCOL);
            context.init(
                    new KeyManager[] {identity.keys()}, new TrustManager[] {identity.trust(ClusterRole.AGENT)}, null);
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("cannot initialize " + PROTOCOL, e);
        }
    }

    @Override
    public void init(Properties properties) {
        // The constructor has already supplied everything.
    }

    @Override
    public void onConnect(Socket socket) throws IOException {
        handshake(socket, true);
    }

    @Override
    public void onAccept(Socket socket) throws IOException {
        handshake(socket, false);
    }

    private void handshake(Socket socket, boolean client) throws IOException {
        SSLEngine engine = context.createSSLEngine();
        engine.setUseClientMode(client);
        engine.setNeedClientAuth(true);
        int timeout = socket.getSoTimeout();
        socket.setSoTimeout(TIMEOUT_MILLIS);
        try {
            engine.beginHandshake();
            run(engine, socket);
            // Prevent session resumption, so that the next connection's certificate is checked again.
            engine.getSession().invalidate();
        } catch (SSLException e) {
            identity.onHandshakeFailure(e);
            if (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
                write(engine, socket);
            }
            throw e;
        }
        socket.setSoTimeout(timeout);
    }

    private static void run(SSLEngine engine, Socket socket) throws IOException {
        DataInputStream in = new DataInputStream(socket.getInputStream());
        ByteBuffer unused = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
        while (true) {
            switch (engine.getHandshakeStatus()) {
                case NEED_TASK -> engine.getDelegatedTask().run();
                case NEED_WRAP -> write(engine, socket);
                case NEED_UNWRAP, NEED_UNWRAP_AGAIN -> engine.unwrap(record(in), unused);
                case FINISHED, NOT_HANDSHAKING -> {
                    return;
                }
            }
        }
    }

    private static void write(SSLEngine engine, Socket socket) throws IOException {
        ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
        engine.wrap(EMPTY, record);
        socket.getOutputStream().write(record.array(), 0, record.position());
    }

    /** Reads exactly one TLS record, because the bytes after the handshake belong to Hazelcast. */
    private static ByteBuffer record(DataInputStream in) throws IOException {
        byte[] header = in.readNBytes(HEADER_BYTES);
        ByteBuffer read = ByteBuffer.wrap(header);
        if (header.length < HEADER_BYTES) {
            throw new IOException("the remote process closed the connection");
        }
        if (header[0] < MIN_CONTENT_TYPE || header[0] > MAX_CONTENT_TYPE) {
            throw new SSLException("a process tried to join the cluster without a certificate");
        }
        int length = Short.toUnsignedInt(read.getShort(HEADER_BYTES - Short.BYTES));
        ByteBuffer record = ByteBuffer.allocate(HEADER_BYTES + length).put(header);
        record.put(in.readNBytes(length));
        return record.flip();
    }
}
