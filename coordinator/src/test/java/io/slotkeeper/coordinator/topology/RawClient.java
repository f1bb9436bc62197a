package io.slotkeeper.coordinator.topology;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** A Redis client that keeps the type of every reply, and can switch to RESP3. */
final class RawClient implements AutoCloseable {
    private final Socket socket;
    private final InputStream in;

    /**
     * One reply.
     *
     * @param type the RESP type character
     * @param text the content of a scalar
     * @param items the elements of an aggregate; a map alternates names and values
     */
    record Value(char type, String text, List<Value> items) {
        Map<String, String> fields() {
            Map<String, String> fields = new LinkedHashMap<>();
            for (int i = 0; i < items.size(); i += 2) {
                fields.put(items.get(i).text(), items.get(i + 1).text());
            }
            return fields;
        }

        @Override
        public String toString() {
            return type + text + items.stream().map(item -> " (" + item + ")").collect(Collectors.joining());
        }
    }

    RawClient(int port) throws IOException {
        socket = new Socket(InetAddress.getLoopbackAddress(), port);
        socket.setSoTimeout(30_000);
        in = new BufferedInputStream(socket.getInputStream());
    }

    /** Sends an inline command, and returns the next reply. */
    Value call(String command) {
        try {
            socket.getOutputStream().write((command + "\r\n").getBytes(StandardCharsets.ISO_8859_1));
            return read();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Reads the messages of a pattern subscription as "channel payload", up to the first that starts with a text. */
    List<String> eventsUntil(String last) throws IOException {
        List<String> events = new ArrayList<>();
        while (events.isEmpty() || !events.get(events.size() - 1).startsWith(last)) {
            List<Value> message = read().items();
            events.add(message.get(2).text() + " " + message.get(3).text());
        }
        return events;
    }

    private Value read() throws IOException {
        String line = line();
        char type = line.charAt(0);
        String rest = line.substring(1);
        if ("$=*%>".indexOf(type) < 0 || rest.equals("-1")) {
            return new Value(type, rest, List.of());
        }
        int size = Integer.parseInt(rest);
        if (type == '$' || type == '=') {
            return new Value(
                    type, new String(in.readNBytes(size + 2), 0, size, StandardCharsets.ISO_8859_1), List.of());
        }
        List<Value> items = new ArrayList<>();
        while (items.size() < (type == '%' ? 2 * size : size)) {
            items.add(read());
        }
        return new Value(type, "", items);
    }

    private String line() throws IOException {
        StringBuilder line = new StringBuilder();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw new IOException("the server closed the connection");
            }
            line.append((char) next);
        }
        return line.substring(0, line.length() - 1);
    }

    @Override
    public void close() throws IOException {
        socket.close();
    }
}
