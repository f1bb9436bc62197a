package io.slotkeeper.agent;

import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import redis.clients.jedis.Connection;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/**
 * A proxy that answers some commands itself and forwards the rest to a real server, so that the server appears to
 * support those commands. A reply is a string, a number, a list of replies, or a {@link JedisDataException} for an
 * error. Each connection has its own thread.
 */
final class ScriptedProxy implements AutoCloseable {
    private final ServerSocket listener;
    private final HostAndPort server;
    private final Function<List<String>, Optional<Object>> replies;

    /**
     * Starts the proxy.
     *
     * @param replies returns the reply for the words of a command, or empty to forward the command to the server
     */
    ScriptedProxy(HostAndPort server, Function<List<String>, Optional<Object>> replies) {
        this.server = server;
        this.replies = replies;
        try {
            this.listener = new ServerSocket(0, 16, InetAddress.getLoopbackAddress());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        start(this::accept);
    }

    int port() {
        return listener.getLocalPort();
    }

    private static void start(Runnable work) {
        Thread thread = new Thread(work, "server-front");
        thread.setDaemon(true);
        thread.start();
    }

    private void accept() {
        try {
            while (true) {
                Socket client = listener.accept();
                start(() -> serve(client));
            }
        } catch (IOException closed) {
            // The test is over.
        }
    }

    private void serve(Socket client) {
        try (client;
                Connection upstream = new Connection(server)) {
            DataInputStream in = new DataInputStream(new BufferedInputStream(client.getInputStream()));
            OutputStream out = new BufferedOutputStream(client.getOutputStream());
            while (true) {
                List<String> words = readCommand(in);
                write(out, replies.apply(words).orElseGet(() -> forward(upstream, words)));
                out.flush();
            }
        } catch (IOException | JedisConnectionException disconnected) {
            // One side has closed its connection, so the proxy closes the other one.
        }
    }

    private static List<String> readCommand(DataInputStream in) throws IOException {
        List<String> words = new ArrayList<>();
        for (int remaining = number(in); remaining > 0; remaining--) {
            byte[] word = in.readNBytes(number(in));
            in.readNBytes(2);
            words.add(new String(word, StandardCharsets.UTF_8));
        }
        return words;
    }

    /** Reads the number between a RESP type byte and the end of the line. */
    private static int number(DataInputStream in) throws IOException {
        in.readByte();
        int number = 0;
        for (byte next = in.readByte(); next != '\r'; next = in.readByte()) {
            number = 10 * number + next - '0';
        }
        in.readByte();
        return number;
    }

    private static Object forward(Connection upstream, List<String> words) {
        byte[] name = words.get(0).getBytes(StandardCharsets.UTF_8);
        try {
            upstream.sendCommand(() -> name, words.subList(1, words.size()).toArray(String[]::new));
            return upstream.getOne();
        } catch (JedisDataException refused) {
            return refused;
        }
    }

    private static void write(OutputStream out, Object reply) throws IOException {
        switch (reply) {
            case List<?> list -> {
                writeLine(out, "*" + list.size());
                for (Object element : list) {
                    write(out, element);
                }
            }
            case Number number -> writeLine(out, ":" + number);
            case JedisDataException error -> writeLine(out, "-" + error.getMessage());
            case null -> writeLine(out, "$-1");
            default -> {
                byte[] bytes =
                        reply instanceof byte[] raw ? raw : reply.toString().getBytes(StandardCharsets.UTF_8);
                writeLine(out, "$" + bytes.length);
                out.write(bytes);
                writeLine(out, "");
            }
        }
    }

    private static void writeLine(OutputStream out, String text) throws IOException {
        out.write((text + "\r\n").getBytes(StandardCharsets.UTF_8));
    }

    @Override
    public void close() {
        try {
            listener.close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
