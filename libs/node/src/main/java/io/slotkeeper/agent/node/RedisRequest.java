package io.slotkeeper.agent.node;

import io.slotkeeper.resp.RespReader;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;

/**
 * A Redis command that is encoded while it is built. Once it has all its arguments, any thread may send it any number
 * of times.
 */
public final class RedisRequest {
    /** The initial buffer size, which fits a command for one slot. */
    private static final int INITIAL_BYTES = 104;

    private final String command;
    private final RespWriter words = new RespWriter(INITIAL_BYTES);
    private int count;
    private ReplyLimit limit = ReplyLimit.NONE;

    private RedisRequest(String command) {
        this.command = command;
    }

    /** Creates a request without arguments. */
    public static RedisRequest of(String command) {
        return new RedisRequest(command).arg(command);
    }

    /** Appends an argument, encoded as UTF-8. */
    public RedisRequest arg(String text) {
        return arg(RespWriter.bytes(text));
    }

    public RedisRequest arg(long number) {
        return arg(Long.toString(number));
    }

    public RedisRequest arg(Buffer bytes) {
        return arg(bytes.getBytes());
    }

    public RedisRequest arg(byte[] bytes) {
        words.bulkString(bytes);
        count++;
        return this;
    }

    /**
     * Truncates an array reply: once the kept elements reach the given size, later elements are dropped as they arrive.
     */
    public RedisRequest truncateReplyAfter(long bytes) {
        limit = new ReplyLimit(bytes, Long.MAX_VALUE);
        return this;
    }

    /** Like {@link #truncateReplyAfter}, but also cuts each string at that size. */
    public RedisRequest cutReplyAfter(long bytes) {
        limit = new ReplyLimit(bytes, bytes);
        return this;
    }

    /** Returns this request with the name under which the server knows the command. */
    RedisRequest as(RenamedCommands renamed) {
        String name = renamed.of(command);
        if (name.equals(command)) {
            return this;
        }
        RedisRequest copy = new RedisRequest(command).arg(name);
        copy.limit = limit;
        arguments().forEach(copy::arg);
        return copy;
    }

    boolean isLogin() {
        return command.equals("AUTH");
    }

    ReplyLimit limit() {
        return limit;
    }

    /** Returns the number of words, including the command name. */
    int size() {
        return count;
    }

    /** Returns the encoded words. */
    RespWriter words() {
        return words;
    }

    /** Returns the words after the command name. */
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

    /** Returns only the command name, because an argument may be a password. */
    @Override
    public String toString() {
        return command;
    }
}
