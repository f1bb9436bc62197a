package io.slotkeeper.transfer.rdb;

import java.util.Optional;

/** Decompresses LZF, which RDBs use for strings. */
final class Lzf {
    private static final int BYTE = 0xff;
    private static final int MAX_LITERAL = 32;
    private static final int LONG_COPY = 7;
    /** The longest back reference has 3 bytes and yields 264. */
    private static final int MAX_EXPANSION = 88;

    private Lzf() {}

    /** Returns the decompressed bytes, or empty if the input does not decompress to exactly this length. */
    static Optional<byte[]> decompress(byte[] in, int length) {
        if (length > (long) in.length * MAX_EXPANSION) {
            return Optional.empty();
        }
        byte[] out = new byte[length];
        int at = 0;
        int done = 0;
        while (at < in.length) {
            int control = in[at++] & BYTE;
            if (control < MAX_LITERAL) {
                int count = control + 1;
                if (at + count > in.length || done + count > length) {
                    return Optional.empty();
                }
                System.arraycopy(in, at, out, done, count);
                at += count;
                done += count;
                continue;
            }
            int count = control >> 5;
            if (at + (count == LONG_COPY ? 2 : 1) > in.length) {
                return Optional.empty();
            }
            if (count == LONG_COPY) {
                count += in[at++] & BYTE;
            }
            int from = done - ((control & 0x1f) << Byte.SIZE) - (in[at++] & BYTE) - 1;
            if (from < 0 || done + count + 2 > length) {
                return Optional.empty();
            }
            // Copy byte by byte, because a back reference may overlap its own output.
            for (int i = 0; i < count + 2; i++) {
                out[done++] = out[from++];
            }
        }
        return done == length ? Optional.of(out) : Optional.empty();
    }
}
