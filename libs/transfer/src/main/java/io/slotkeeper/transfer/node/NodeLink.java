package io.slotkeeper.transfer.node;

import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.resp.Answer;
import io.slotkeeper.resp.RespReader;
import io.slotkeeper.resp.RespWriter;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;

/** A connection to one node, logged in. Used by one thread at a time. */
public final class NodeLink implements Closeable {
    private static final int CONNECT_MILLIS = 5_000;
    /** A server may be busy with one big key for so long. */
    private static final int ANSWER_MILLIS = 60_000;

    private static final int BUFFER = 1 << 16;
    private static final byte[] LINE_BREAK = {'\r', '\n'};
    /** Longer than one that says how much follows. */
    private static final int LINE = 32;

    private final ShardNode node;
    private final Socket socket;
    private final InputStream in;
    private final RespReader answers;
    private final OutputStream out;

    private NodeLink(ShardNode node, Socket socket, Socket plain) throws IOException {
        this.node = node;
        this.socket = socket;
        this.in = new BufferedInputStream(socket.getInputStream(), BUFFER);
        this.answers = new RespReader(in, node.toString());
        this.out = new BufferedOutputStream(new TimedOutput(socket.getOutputStream(), plain, ANSWER_MILLIS), BUFFER);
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
            // Else the kernel goes on sending after a close or a kill, and an old write may replace a newer one.
            plain.setSoLinger(true, 0);
            plain.setSoTimeout(ANSWER_MILLIS);
            plain.connect(new InetSocketAddress(node.host(), node.port()), CONNECT_MILLIS);
            NodeLink link = new NodeLink(node, access.tls().isPresent() ? secured(access, node, plain) : plain, plain);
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
        if (access.namesCompared()) {
            SSLParameters parameters = secured.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            secured.setSSLParameters(parameters);
        }
        return secured;
    }

    private void logIn(RedisAccess login) throws IOException {
        if (login.password().isPresent()) {
            String password = login.presentPassword();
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

    /** What the node sends besides answers. */
    public InputStream stream() {
        return in;
    }

    /**
     * Sends a command and waits for its answer, which may be an error.
     *
     * @throws RefusedByNodeException if the node runs a long script or loads its data: callers would take that for "no such command"
     */
    public Answer ask(String... words) throws IOException {
        out.write(new RespWriter().command(words).toArray());
        Answer answer = read();
        if (RefusedByNodeException.BUSY.contains(answer.code())) {
            throw new RefusedByNodeException(node, words[0], answer);
        }
        return answer;
    }

    /**
     * The same.
     *
     * @throws RefusedByNodeException if the answer is an error
     */
    public Answer require(String... words) throws IOException {
        Answer answer = ask(words);
        if (answer.isError()) {
            throw new RefusedByNodeException(node, words[0], answer);
        }
        return answer;
    }

    /** Appends a command to those that the next {@link #read} or {@link #flush} sends. */
    public void send(byte[]... words) throws IOException {
        out.write(new RespWriter(LINE).begin(words.length).toArray());
        for (byte[] word : words) {
            // Values may be large: they are not copied once more.
            out.write(new RespWriter(LINE).beginWord(word.length).toArray());
            out.write(word);
            out.write(LINE_BREAK);
        }
    }

    public void flush() throws IOException {
        out.flush();
    }

    /** The next answer. */
    public Answer read() throws IOException {
        out.flush();
        return answers.read();
    }

    /** A line without its end. */
    public byte[] readLine() throws IOException {
        return answers.readLine();
    }

    /** Waits no longer than this for bytes from now on. */
    public void patience(int millis) throws IOException {
        socket.setSoTimeout(millis);
    }

    @Override
    public void close() {
        try (socket) {
            // The JDK's TLS waits for the other end as for an answer, and a server's fork keeps that open while it
            // saves.
            socket.setSoTimeout(1);
        } catch (IOException e) {
            // It is of no use any more, closed or not.
            return;
        }
    }
}
