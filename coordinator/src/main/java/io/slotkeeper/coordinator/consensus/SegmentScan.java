package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.core.codec.LaterReleaseException;
import io.slotkeeper.core.raftlog.RecordCodec;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;

/**
 * Reads a Ratis log segment up to its last valid entry. A segment starts with the 8 bytes {@code RaftLog1}. Each entry
 * consists of a varint length, the entry data, and the CRC-32C of both. Zeros fill the rest of a preallocated file.
 */
final class SegmentScan {
    static final int HEADER_LENGTH = 8;
    private static final byte[] HEADER = "RaftLog1".getBytes(StandardCharsets.US_ASCII);

    private final Path file;
    private final byte[] bytes;
    private int position;
    private long lastIndex;
    private long lastTerm = -1;
    private long lastConfigurationIndex = -1;
    private String problem = "";

    private SegmentScan(Path file, byte[] bytes, long firstIndex) {
        this.file = file;
        this.bytes = bytes;
        this.lastIndex = firstIndex - 1;
    }

    static SegmentScan of(Path file, long firstIndex) throws IOException {
        SegmentScan scan = new SegmentScan(file, Files.readAllBytes(file), firstIndex);
        scan.run();
        return scan;
    }

    /**
     * Returns whether the file contains at most a partial header. This happens if the disk was full when the file was
     * created.
     */
    boolean isUnwritten() {
        int same = Arrays.mismatch(bytes, HEADER);
        return same >= 0 && same < HEADER_LENGTH && zerosFrom(same);
    }

    private void run() {
        if (bytes.length < HEADER_LENGTH || !Arrays.equals(HEADER, Arrays.copyOf(bytes, HEADER_LENGTH))) {
            problem = "does not start with a log segment header";
            return;
        }
        position = HEADER_LENGTH;
        while (problem.isEmpty() && !zerosFrom(position)) {
            readEntry();
        }
    }

    private void readEntry() {
        Optional<ByteBuffer> data = dataAt(position);
        if (data.isEmpty()) {
            problem = "has an entry of impossible length at byte " + position;
        } else if (!matchesChecksum(position, data.get().limit())) {
            problem = "has an entry that does not match its checksum at byte " + position;
        } else {
            accept(data.get(), data.get().limit() + Integer.BYTES);
        }
    }

    /** Returns the data of the entry that starts at an offset, unless its length is impossible. */
    private Optional<ByteBuffer> dataAt(int start) {
        ByteBuffer in = ByteBuffer.wrap(bytes).position(start);
        long length = readVarint(in);
        return length <= 0 || length > in.remaining() - Integer.BYTES
                ? Optional.empty()
                : Optional.of(in.limit(in.position() + (int) length));
    }

    private boolean matchesChecksum(int start, int end) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, start, end - start);
        return ByteBuffer.wrap(bytes).getInt(end) == (int) crc.getValue();
    }

    private void accept(ByteBuffer encoded, int next) {
        try {
            LogEntryProto entry = LogEntryProto.parseFrom(encoded);
            if (entry.getIndex() != lastIndex + 1 || entry.getTerm() < lastTerm) {
                problem = "has entry " + entry.getIndex() + " of term " + entry.getTerm() + " after entry " + lastIndex
                        + " of term " + lastTerm;
                return;
            }
            if (entry.hasStateMachineLogEntry()) {
                RecordCodec.requireKnown(
                        entry.getStateMachineLogEntry().getLogData().toByteArray());
            }
            if (entry.hasConfigurationEntry()) {
                lastConfigurationIndex = entry.getIndex();
            }
            lastIndex = entry.getIndex();
            lastTerm = entry.getTerm();
            position = next;
        } catch (LaterReleaseException e) {
            throw DataDirectoryException.fromLaterRelease(file, e);
        } catch (InvalidProtocolBufferException e) {
            problem = "has an entry that cannot be read at byte " + position + " (" + e.getMessage() + ")";
        }
    }

    /** Reads a 32-bit varint. Returns -1 if the input is not a valid varint. */
    private static long readVarint(ByteBuffer in) {
        long value = 0;
        for (int shift = 0; shift < 35 && in.hasRemaining(); shift += 7) {
            byte next = in.get();
            value |= (long) (next & 0x7f) << shift;
            if (next >= 0) {
                return value;
            }
        }
        return -1;
    }

    private boolean zerosFrom(int start) {
        for (int i = start; i < bytes.length; i++) {
            if (bytes[i] != 0) {
                return false;
            }
        }
        return true;
    }

    /** Returns the index of the last valid entry, or the first index minus one if there is no valid entry. */
    long lastIndex() {
        return lastIndex;
    }

    /** Returns the term of the last valid entry, or -1 if there is no valid entry. */
    long lastTerm() {
        return lastTerm;
    }

    /** Returns the index of the last valid entry that names the group's members, or -1 if there is none. */
    long lastConfigurationIndex() {
        return lastConfigurationIndex;
    }

    /** Returns a description of the damage after the last valid entry, or an empty string if the segment is intact. */
    String problem() {
        return problem;
    }

    /** Returns the length of the file up to the end of its last valid entry, in bytes. */
    int validLength() {
        return position;
    }

    /**
     * Returns whether the damage can be explained by one interrupted write, which requires that no valid entry follows
     * it.
     */
    boolean hasTornEnd() {
        for (int start = position + 1; start < bytes.length - Integer.BYTES; start++) {
            if (bytes[start] != 0 && entryAt(start)) {
                return false;
            }
        }
        return position >= HEADER_LENGTH;
    }

    private boolean entryAt(int start) {
        return dataAt(start)
                .filter(data -> matchesChecksum(start, data.limit()))
                .isPresent();
    }
}
