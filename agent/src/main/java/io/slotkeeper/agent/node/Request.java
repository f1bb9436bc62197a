package io.slotkeeper.agent.node;

import io.slotkeeper.resp.RespReader;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/** A command to a node, encoded as it is built. Once it has all its arguments it may be sent any number of times, by any thread. */
public final class Request {
    /** Enough for what is said about one slot. */
    private static final int USUAL_BYTES = 104;

    private final String command;
    private final RespWriter words = new RespWriter(USUAL_BYTES);
    private int count;
    private long keptBytes = Long.MAX_VALUE;

    private Request(String command) {
        this.command = command;
    }

    /** Without arguments so far. */
    public static Request of(String command) {
        return new Request(command).arg(command);
    }

    /** Appends an argument, in UTF-8. */
    public Request arg(String text) {
        return arg(RespWriter.bytes(text));
    }

    public Request arg(long number) {
        return arg(Long.toString(number));
    }

    public Request arg(Buffer bytes) {
        return arg(bytes.getBytes());
    }

    public Request arg(byte[] bytes) {
        words.word(bytes);
        count++;
        return this;
    }

    /** For a list of which the beginning will do: texts that follow so many bytes of others are dropped as they come. */
    public Request keeping(long bytes) {
        keptBytes = bytes;
        return this;
    }

    long keptBytes() {
        return keptBytes;
    }

    /** Number of its words. */
    int size() {
        return count;
    }

    /** Its words as they are sent. */
    RespWriter words() {
        return words;
    }

    /** Returns the words after the command's name. */
    List<byte[]> arguments() {
        RespReader reader = new RespReader(new ByteArrayInputStream(words.array(), 0, words.length()), command);
        List<byte[]> all = new ArrayList<>();
        try {
            while (all.size() < count) {
                all.add(reader.read().bytes());
            }
        } catch (IOException e) {
            throw new UncheckedIOException("the encoding of " + command + " is malformed", e);
        }
        return all.subList(1, count);
    }

    /** The command's name alone: an argument may be a password. */
    @Override
    public String toString() {
        return command;
    }
}
