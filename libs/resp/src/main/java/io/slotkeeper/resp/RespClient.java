package io.slotkeeper.resp;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/**
 * A blocking RESP2 connection to one server. An error reply is returned like any other. After an {@link IOException},
 * replies no longer match commands, so the connection must be closed. Used by one thread at a time.
 */
public class RespClient implements Closeable {
    private static final int BUFFER_BYTES = 1 << 16;
    private static final byte[] LINE_BREAK = {'\r', '\n'};
    /** Large enough for a RESP length header. */
    private static final int HEADER_BYTES = 32;

    private final Socket socket;
    private final InputStream in;
    private final RespReader replies;
    private final OutputStream out;

    /**
     * Uses a connected socket through the given unbuffered streams.
     *
     * @param server the server's name, for error messages
     */
    protected RespClient(Socket socket, InputStream in, OutputStream out, String server) {
        this.socket = socket;
        this.in = new BufferedInputStream(in, BUFFER_BYTES);
        this.replies = new RespReader(this.in, server);
        this.out = new BufferedOutputStream(out, BUFFER_BYTES);
    }

    /**
     * Connects to a server.
     *
     * @param timeoutMillis the timeout for connecting, and for each read
     * @param tls empty for an unencrypted connection. The CA is verified but not the host name, as Redis servers do
     *     among themselves.
     */
    public static RespClient connect(String host, int port, int timeoutMillis, Optional<SSLContext> tls)
            throws IOException {
        Socket plain = new Socket();
        try {
            plain.setTcpNoDelay(true);
            plain.setSoTimeout(timeoutMillis);
            plain.connect(new InetSocketAddress(host, port), timeoutMillis);
            Socket socket =
                    tls.isPresent() ? tls.get().getSocketFactory().createSocket(plain, host, port, true) : plain;
            String server = (host.contains(":") ? "[" + host + "]" : host) + ":" + port;
            return new RespClient(socket, socket.getInputStream(), socket.getOutputStream(), server);
        } catch (IOException | RuntimeException e) {
            plain.close();
            throw e;
        }
    }

    /**
     * Sends {@code AUTH}, and returns its reply. An error other than {@code WRONGPASS} may quote the password.
     *
     * @param user empty for the default user
     */
    public ServerReply login(Optional<String> user, String password) throws IOException {
        return user.isPresent() ? call("AUTH", user.get(), password) : call("AUTH", password);
    }

    /** Sends a command and returns its reply. */
    public ServerReply call(String... command) throws IOException {
        out.write(new RespWriter().command(command).toArray());
        return read();
    }

    /** Sends several commands at once, and returns their replies in order. */
    public List<ServerReply> pipeline(List<List<String>> commands) throws IOException {
        for (List<String> command : commands) {
            out.write(new RespWriter().command(command.toArray(String[]::new)).toArray());
        }
        List<ServerReply> received = new ArrayList<>();
        while (received.size() < commands.size()) {
            received.add(read());
        }
        return received;
    }

    /** Buffers a command, which the next {@link #read} or {@link #flush} sends. */
    public void send(byte[]... words) throws IOException {
        out.write(new RespWriter(HEADER_BYTES).arrayHeader(words.length).toArray());
        for (byte[] word : words) {
            // Write each argument directly, to avoid copying large values.
            out.write(new RespWriter(HEADER_BYTES).bulkStringHeader(word.length).toArray());
            out.write(word);
            out.write(LINE_BREAK);
        }
    }

    public void flush() throws IOException {
        out.flush();
    }

    /** Flushes the buffered commands and reads the next reply. */
    public ServerReply read() throws IOException {
        out.flush();
        return replies.read();
    }

    /** Reads a line, without its line break. It does not flush. */
    public byte[] readLine() throws IOException {
        return replies.readLine();
    }

    /** Returns the raw input, for data other than replies, such as an RDB. */
    public InputStream stream() {
        return in;
    }

    /** Sets the timeout for all later reads. */
    public void setReadTimeout(int millis) throws IOException {
        socket.setSoTimeout(millis);
    }

    /** Closes the connection. Any thread may call it. */
    @Override
    public void close() {
        try (socket) {
            // Closing a JDK TLS socket waits for the peer up to the read timeout, and a server's fork keeps the peer
            // open while it saves.
            socket.setSoTimeout(1);
        } catch (IOException e) {
            // Ignore the failure: the connection is not used again.
            return;
        }
    }
}
