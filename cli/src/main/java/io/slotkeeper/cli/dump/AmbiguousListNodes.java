package io.slotkeeper.cli.dump;

import java.io.IOException;
import java.util.Set;

/**
 * Rewrites the list nodes that servers read differently, although they share the RDB type.
 *
 * <p>Behind a listpack element of exactly 2^14 - 1, 2^21 - 1 or 2^28 - 1 bytes, Redis 7.0 writes one more length byte than Redis 8.8 and
 * Valkey 9.1 expect. With the default node size, such an element has a node of its own. It becomes a plain node, which all servers read
 * alike.
 */
final class AmbiguousListNodes {
    static final int PLAIN_NODE = 1;

    /** Listpack header and end marker. */
    private static final long FRAME = 7;

    private static final Set<Long> SIZES =
            Set.of(FRAME + (1 << 14) - 1 + 3, FRAME + (1 << 21) - 1 + 4, FRAME + (1 << 28) - 1 + 5);

    private AmbiguousListNodes() {}

    /** Returns the same array unless it is a list with such a node. The check reads only the lengths of the nodes. */
    static byte[] rewrite(byte[] payload, DumpPayload.Header header) throws IOException {
        if (header.type() != ValueType.LIST_QUICKLIST_2 || !hasAny(header.value(payload))) {
            return payload;
        }
        return PayloadWriter.write(payload, DumpPayload.version(payload), out -> {
            DumpInput in = header.value(payload);
            long copied = 0;
            for (long nodes = in.length(); nodes > 0; nodes--) {
                long from = in.position();
                if (skipNodeAndCheck(in) && writeAsPlain(payload, copied, from, out)) {
                    copied = in.position();
                }
            }
            out.copy(copied, payload.length - DumpPayload.TRAILER);
        });
    }

    private static boolean hasAny(DumpInput in) throws IOException {
        for (long nodes = in.length(); nodes > 0; nodes--) {
            if (skipNodeAndCheck(in)) {
                return true;
            }
        }
        return false;
    }

    private static boolean skipNodeAndCheck(DumpInput in) throws IOException {
        boolean packed = in.length() != PLAIN_NODE;
        long size = in.skipText();
        return packed && SIZES.contains(size);
    }

    /** Copies the bytes before the node and writes its element; writes nothing if it has several. */
    private static boolean writeAsPlain(byte[] payload, long copied, long node, PayloadWriter out) throws IOException {
        DumpInput in = new DumpInput(payload, (int) node, payload.length);
        in.length();
        Listpack elements = new Listpack(in.text());
        byte[] element = elements.nextText();
        if (elements.hasNext()) {
            return false;
        }
        out.copy(copied, node);
        out.length(PLAIN_NODE);
        out.text(element);
        return true;
    }
}
