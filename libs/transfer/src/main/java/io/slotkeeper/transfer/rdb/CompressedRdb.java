package io.slotkeeper.transfer.rdb;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;

/**
 * The file that Valkey 9.2 writes with {@code rdbcompression lz4}. It starts with {@code VCS} and one byte each for the version,
 * the codec, a reserved field and the kind of stream. One LZ4 frame with the RDB follows.
 */
final class CompressedRdb {
    private static final String MAGIC = "VCS";
    private static final byte[] LZ4_RDB = {'V', 'C', 'S', 1, 1, 0, 1};
    private static final int VERSION_INDEX = 3;
    private static final int CODEC_INDEX = 4;

    private CompressedRdb() {}

    /** Returns the RDB in a compressed file, and any other input unchanged. */
    static InputStream unwrap(InputStream file) throws IOException {
        PushbackInputStream in = new PushbackInputStream(file, LZ4_RDB.length);
        byte[] envelope = in.readNBytes(LZ4_RDB.length);
        if (Arrays.equals(envelope, LZ4_RDB)) {
            return new FramedLZ4CompressorInputStream(new BufferedInputStream(in));
        }
        if (envelope.length == LZ4_RDB.length && new String(envelope, StandardCharsets.ISO_8859_1).startsWith(MAGIC)) {
            throw new RdbFormatException(
                    "the data is a compressed Valkey stream of version %d with codec %d, but only an RDB of version 1 with codec 1 (LZ4) is supported"
                            .formatted(envelope[VERSION_INDEX], envelope[CODEC_INDEX]));
        }
        in.unread(envelope);
        return in;
    }
}
