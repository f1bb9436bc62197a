package io.slotkeeper.resp;

import java.io.ByteArrayOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Reads RESP2 replies from a blocking stream. Not thread-safe. */
public final class RespReader {
    private static final int CRLF_LENGTH = 2;

    private final InputStream in;
    private final String server;

    /**
     * Creates a reader for one connection.
     *
     * @param in the stream, which should be buffered because lines are read byte by byte
     * @param server the server's name, for error messages
     */
    public RespReader(InputStream in, String server) {
        this.in = in;
        this.server = server;
    }

    /**
     * Reads the next reply.
     *
     * @throws EOFException if the connection closes before the reply is complete
     */
    public ServerReply read() throws IOException {
        byte[] line = readLine();
        if (line.length == 0) {
            throw new IOException(server + " sent an empty line instead of a reply");
        }
        char kind = (char) line[0];
        byte[] rest = Arrays.copyOfRange(line, 1, line.length);
        if (kind != '$' && kind != '*') {
            return ServerReply.scalar(kind, rest);
        }
        int length = parseLength(new String(rest, StandardCharsets.US_ASCII));
        if (length < 0) {
            return ServerReply.nil();
        }
        return kind == '$' ? ServerReply.scalar(kind, text(length)) : ServerReply.array(readElements(length));
    }

    private static int parseLength(String digits) throws IOException {
        try {
            return Integer.parseInt(digits);
        } catch (NumberFormatException e) {
            throw new IOException("a reply has an invalid length", e);
        }
    }

    private byte[] text(int length) throws IOException {
        byte[] text = in.readNBytes(length);
        if (in.readNBytes(CRLF_LENGTH).length < CRLF_LENGTH) {
            throw connectionClosed();
        }
        return text;
    }

    private List<ServerReply> readElements(int count) throws IOException {
        List<ServerReply> replies = new ArrayList<>();
        for (int i = 0; i < count; i++) {
            replies.add(read());
        }
        return replies;
    }

    /** Reads a line and returns it without the CRLF. */
    public byte[] readLine() throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next != '\n'; next = in.read()) {
            if (next < 0) {
                throw connectionClosed();
            }
            if (next != '\r') {
                line.write(next);
            }
        }
        return line.toByteArray();
    }

    private EOFException connectionClosed() {
        return new EOFException(server + " closed the connection");
    }
}
