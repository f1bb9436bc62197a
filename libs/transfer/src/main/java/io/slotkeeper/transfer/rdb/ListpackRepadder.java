package io.slotkeeper.transfer.rdb;

import java.io.IOException;

/** Gives the listpacks of a payload the {@link ListpackPadding} of the target. It decodes only those that are long enough to differ. */
final class ListpackRepadder {
    private static final int SHORTEST_AFFECTED = 1 << 14;
    /** Longer listpacks are left alone, because decoding them would multiply the heap that a large value needs. */
    private static final int LONGEST_CHECKED = 1 << 24;

    private interface Changes {
        /** The RDB string in this range of the payload must be replaced with the listpack. */
        void replace(long from, long to, byte[] listpack);
    }

    private final byte[] payload;
    private final DumpPayload.Header header;
    private final boolean padded;
    private boolean changed;
    /** The payload has been copied up to this position. */
    private long copied;

    private ListpackRepadder(byte[] payload, DumpPayload.Header header, boolean padded) {
        this.payload = payload;
        this.header = header;
        this.padded = padded;
    }

    /** Returns the same array if no listpack has to change. */
    static byte[] repad(byte[] payload, DumpPayload.Header header, ListpackPadding padding) throws IOException {
        if (padding == ListpackPadding.UNKNOWN) {
            return payload;
        }
        return new ListpackRepadder(payload, header, padding == ListpackPadding.PADDED).repad();
    }

    private byte[] repad() throws IOException {
        walk((from, to, listpack) -> changed = true);
        return changed ? PayloadWriter.write(payload, DumpPayload.version(payload), this::writeTo) : payload;
    }

    private void writeTo(PayloadWriter out) throws IOException {
        copied = 0;
        walk((from, to, listpack) -> {
            out.copy(copied, from);
            out.text(listpack);
            copied = to;
        });
        out.copy(copied, payload.length - DumpPayload.TRAILER);
    }

    private void walk(Changes changes) throws IOException {
        RdbInput in = header.value(payload);
        switch (header.type()) {
            case SET_LISTPACK, HASH_LISTPACK, ZSET_LISTPACK, HASH_LISTPACK_EX_PRE_GA -> check(in, changes);
            case HASH_LISTPACK_EX -> {
                in.skip(Long.BYTES);
                check(in, changes);
            }
            case LIST_QUICKLIST_2 -> {
                for (long nodes = in.length(); nodes > 0; nodes--) {
                    if (in.length() == ValueType.PLAIN_NODE) {
                        in.skipText();
                    } else {
                        check(in, changes);
                    }
                }
            }
            case STREAM, STREAM_2, STREAM_3, STREAM_4, STREAM_5 -> {
                for (long nodes = in.length(); nodes > 0; nodes--) {
                    in.skipText();
                    check(in, changes);
                }
            }
            default -> {
                // The other types have no listpacks.
            }
        }
    }

    private void check(RdbInput in, Changes changes) throws IOException {
        long from = in.position();
        long size = in.skipText();
        if (size >= SHORTEST_AFFECTED && size <= LONGEST_CHECKED) {
            long to = in.position();
            byte[] listpack = new RdbInput(payload, (int) from, (int) to).text();
            Listpack.repadded(listpack, padded).ifPresent(repadded -> changes.replace(from, to, repadded));
        }
    }
}
