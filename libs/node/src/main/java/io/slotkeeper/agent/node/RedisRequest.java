package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.resp.RespReader;
import io.slotkeeper.resp.RespWriter;
import io.vertx.core.buffer.Buffer;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A Redis command that is encoded while it is built. Once it has all its arguments, any thread may send it any number
 * of times.
 */
public final class RedisRequest {
    /** The initial buffer size, which fits a command for one slot. */
    private static final int INITIAL_BYTES = 104;
    /** Reads the role, the replication offset and the link state. */
    public static final RedisRequest INFO_REPLICATION = of("INFO", "replication");

    public static final RedisRequest UNPAUSE = of("CLIENT", "UNPAUSE");

    public static final RedisRequest INFO_SERVER = of("INFO", "server");

    public static final RedisRequest INFO_KEYSPACE = of("INFO", "keyspace");
    public static final RedisRequest INFO_MEMORY = of("INFO", "memory");
    public static final RedisRequest PING = of("PING");
    public static final RedisRequest ASKING = of("ASKING");
    public static final RedisRequest MULTI = of("MULTI");
    public static final RedisRequest EXEC = of("EXEC");

    /**
     * Records in the sync guard that this process's data is authoritative, because the node was elected and did not
     * merely start as a primary.
     */
    public static final RedisRequest MARK_AS_ELECTED = configSet(SyncGuard.SETTING, SyncGuard.ELECTED.value());

    /** The start of the name of every connection that Slotkeeper keeps open when it disconnects a node's clients. */
    public static final String CONNECTION_NAME_PREFIX = "slotkeeper-";

    /** Names a connection of the agent. A failure is harmless: the connection may then be closed, and is reopened. */
    static final RedisRequest SET_NAME = of("CLIENT", "SETNAME", CONNECTION_NAME_PREFIX + "agent");

    private final String command;
    private final RespWriter words = new RespWriter(INITIAL_BYTES);
    private int count;
    private ReplyLimit limit = ReplyLimit.NONE;

    private RedisRequest(String command) {
        this.command = command;
    }

    /** Creates a request to which more arguments may be appended. */
    public static RedisRequest of(String command, String... arguments) {
        return of(command, List.of(arguments));
    }

    public static RedisRequest of(String command, Collection<String> arguments) {
        RedisRequest request = new RedisRequest(command).arg(command);
        arguments.forEach(request::arg);
        return request;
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

    /** Builds {@code AUTH}; empty if there are no credentials. */
    public static Optional<RedisRequest> login(Optional<Credentials> credentials) {
        return credentials.map(RedisRequest::login);
    }

    /** Returns a mutable list of {@code AUTH}, if there are credentials, and these requests. */
    public static List<RedisRequest> afterLogin(Optional<Credentials> credentials, RedisRequest... requests) {
        List<RedisRequest> all = new ArrayList<>(login(credentials).stream().toList());
        all.addAll(List.of(requests));
        return all;
    }

    /** Builds {@code AUTH}. */
    public static RedisRequest login(Credentials credentials) {
        List<String> words = new ArrayList<>(credentials.user().stream().toList());
        words.add(credentials.password().reveal());
        return of("AUTH", words);
    }

    /** Builds {@code CONFIG SET}. */
    public static RedisRequest configSet(String name, String value) {
        return of("CONFIG", "SET", name, value);
    }

    /** Builds {@code CONFIG GET}. */
    public static RedisRequest configGet(String name) {
        return of("CONFIG", "GET", name);
    }

    /**
     * How much of a reply is kept. The rest is dropped as it arrives.
     *
     * @param arrayBytes an array gets no more elements once they have this size
     * @param stringBytes the length at which each string is cut
     */
    record ReplyLimit(long arrayBytes, long stringBytes) {
        static final ReplyLimit NONE = new ReplyLimit(Long.MAX_VALUE, Long.MAX_VALUE);
    }

    /** Builds {@code MEMORY USAGE}. The server samples five elements of a collection. */
    public static RedisRequest memoryUsage(byte[] key) {
        return of("MEMORY", "USAGE").arg(key);
    }

    /** Builds {@code MEMORY USAGE} with a sample of this many elements; 0 means all. */
    public static RedisRequest memoryUsage(byte[] key, int samples) {
        return memoryUsage(key).arg("SAMPLES").arg(samples);
    }

    /** Builds {@code ASKING} and the command for each key, for a node that may only import the keys' slots. */
    public static List<RedisRequest> askingForEach(String command, List<Buffer> keys) {
        return keys.stream()
                .flatMap(key -> Stream.of(ASKING, of(command).arg(key)))
                .toList();
    }
}
