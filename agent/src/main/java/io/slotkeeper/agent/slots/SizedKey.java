package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.vertx.core.Future;
import io.vertx.core.buffer.Buffer;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A key and its memory usage. */
record SizedKey(Buffer key, long bytes) {
    /** The size that is assumed for a value that cannot be measured. */
    private static final long UNKNOWN_BYTES = 4096;

    /**
     * The sample size for suspect keys; the server's default is five elements. A key with more elements than this
     * always counts as big.
     */
    private static final int THOROUGH_SAMPLES = 100_000;

    /**
     * Measures the keys with {@code MEMORY USAGE}. No script is used, because the ACL user may not be allowed to run
     * one, and a big key must not be missed.
     *
     * @param suspects keys that may hide a few huge elements among many small ones
     */
    static Future<List<SizedKey>> measure(NodeCommands node, List<NodeReply> names, Set<Buffer> suspects) {
        return node.run(names.stream()
                        .flatMap(name -> Stream.of(RedisRequest.ASKING, usage(name.bytes(), suspects)))
                        .toList())
                .map(replies -> IntStream.range(0, names.size())
                        .mapToObj(i -> of(names.get(i).bytes(), replies.get(2 * i + 1)))
                        .toList());
    }

    private static RedisRequest usage(byte[] name, Set<Buffer> suspects) {
        RedisRequest usage = RedisRequest.memoryUsage(name);
        return suspects.contains(Buffer.buffer(name)) ? usage.arg("SAMPLES").arg(THOROUGH_SAMPLES) : usage;
    }

    private static SizedKey of(byte[] name, NodeReply usage) {
        return new SizedKey(Buffer.buffer(name), usage.isAbsent() ? name.length + UNKNOWN_BYTES : usage.number());
    }
}
