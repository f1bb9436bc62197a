package io.slotkeeper.blackbox.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.slotkeeper.blackbox.lab.Login;
import java.io.BufferedInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Proxy;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/** A RESP2 connection that opens on first use, and again after an error. Not thread-safe. */
public final class Resp implements AutoCloseable {
    public static final int SERVER_PORT = 6379;

    private final InetSocketAddress address;
    private final int timeoutMillis;
    private final Login login;
    private Socket socket;
    /** The socket, or its TLS layer. That layer is not closed, because it would wait for a server that is cut off. */
    private Socket stream;

    private InputStream input;

    /** A timeout of 0 waits without a limit. */
    public Resp(String host, int port, int timeoutMillis, Login login) {
        this.login = login;
        this.address = new InetSocketAddress(host, port);
        this.timeoutMillis = timeoutMillis;
    }

    String host() {
        return address.getHostString();
    }

    /** Returns a string, a long, a list or null. An error reply is an {@link IOException}. */
    public Object call(String... command) throws IOException {
        return pipeline(List.of(List.of(command))).get(0);
    }

    /** Sends the commands in one packet, and returns their replies. Any error reply is an {@link IOException}. */
    public List<Object> pipeline(List<List<String>> commands) throws IOException {
        List<Object> replies;
        try {
            if (socket == null) {
                connect();
            }
            stream.getOutputStream()
                    .write(commands.stream()
                            .map(Resp::encode)
                            .collect(Collectors.joining())
                            .getBytes(UTF_8));
            replies = readArray(commands.size());
        } catch (IOException e) {
            close();
            throw e;
        }
        for (Object reply : replies) {
            if (reply instanceof IOException error) {
                throw error;
            }
        }
        return replies;
    }

    private void connect() throws IOException {
        socket = new Socket(Proxy.NO_PROXY);
        socket.setSoTimeout(timeoutMillis);
        socket.setTcpNoDelay(true);
        socket.connect(address, timeoutMillis);
        stream = login.tls().isPresent()
                ? login.tls().get().createSocket(socket, host(), address.getPort(), false)
                : socket;
        input = new BufferedInputStream(stream.getInputStream());
        if (!login.password().isEmpty()) {
            call("AUTH", login.password());
        }
    }

    private static String encode(List<String> command) {
        StringBuilder text = new StringBuilder("*" + command.size() + "\r\n");
        for (String word : command) {
            text.append('$')
                    .append(word.getBytes(UTF_8).length)
                    .append("\r\n")
                    .append(word)
                    .append("\r\n");
        }
        return text.toString();
    }

    private Object read() throws IOException {
        String line = readLine();
        String rest = line.substring(1);
        return switch (line.charAt(0)) {
            case '+' -> rest;
            case '-' -> new IOException(rest);
            case ':' -> Long.valueOf(rest);
            case '$' -> rest.equals("-1") ? null : readBulk(Integer.parseInt(rest));
            case '*' -> rest.equals("-1") ? null : readArray(Integer.parseInt(rest));
            default -> throw new IOException("unexpected reply: " + line);
        };
    }

    private String readBulk(int length) throws IOException {
        String value = new String(input.readNBytes(length), UTF_8);
        readLine();
        return value;
    }

    private List<Object> readArray(int length) throws IOException {
        List<Object> items = new ArrayList<>();
        while (items.size() < length) {
            items.add(read());
        }
        return items;
    }

    private String readLine() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = input.read(); next != '\n'; next = input.read()) {
            if (next < 0) {
                throw new EOFException("the connection was closed");
            }
            line.append((char) next);
        }
        return line.toString().stripTrailing();
    }

    @Override
    public void close() {
        try {
            if (socket != null) {
                socket.close();
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            socket = null;
        }
    }
}
