package io.slotkeeper.transfer.rdb;

import java.io.BufferedInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.PushbackInputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.commons.compress.compressors.lz4.FramedLZ4CompressorInputStream;

/**
 * Reads one RDB from start to end, and verifies its checksum at the end. It holds one value at a time, which needs
 * twice its size in heap while it is read. Not thread-safe.
 */
public final class RdbReader {
    private static final int SLOT_IMPORT = 243;
    private static final int SLOT_INFO = 244;
    private static final int LIBRARY = 245;
    private static final int MODULE_AUX = 247;
    private static final int IDLE = 248;
    private static final int FREQUENCY = 249;
    private static final int AUX = 250;
    private static final int SIZES = 251;
    private static final int EXPIRES_MILLIS = 252;
    private static final int EXPIRES_SECONDS = 253;
    private static final int DATABASE = 254;
    private static final int END = 255;
    private static final int FIRST_OPCODE = 240;

    private static final int MAGIC = 9;
    private static final String MAGICS = "REDIS[0-9]{4}|VALKEY[0-9]{3}";
    private static final int FIRST_VERSION_WITH_CHECKSUM = 5;
    private static final byte[] NO_PAYLOAD = {};

    /** Redis 7 writes the first of these auxiliary fields, earlier releases the second. */
    private static final Set<String> AOF_FIELDS = Set.of("aof-base", "aof-preamble");
    /** The start of a command or an annotation, which may be cut off anywhere. */
    private static final Pattern AOF_RECORD = Pattern.compile("(\\*[0-9]*|#[ -~]*)(\r\n|\r?\\z)");

    private static final int EOF_MARKER_BYTES = 40;
    private static final Pattern EOF_MARKER = Pattern.compile("[0-9a-f]{" + EOF_MARKER_BYTES + "}");
    private static final byte[] LZ4_RDB = {'V', 'C', 'S', 1, 1, 0, 1};
    private static final int VERSION_INDEX = 3;
    private static final int CODEC_INDEX = 4;

    private final RdbInput in;
    private final boolean payloads;
    private final int version;
    private final List<byte[]> libraries = new ArrayList<>();
    private final ByteChunks recorded = new ByteChunks();
    private final HashTemplates templates = new HashTemplates();
    private int database;
    private boolean aofBase;
    private boolean finished;

    /**
     * Reads the RDB header.
     *
     * @param payloads whether to return the values too, and not only the names
     * @throws RdbFormatException if the input is not an RDB
     */
    public RdbReader(InputStream rdb, boolean payloads) throws IOException {
        this.in = new RdbInput(unwrap(rdb));
        this.payloads = payloads;
        String magic = latin1(in.read(MAGIC));
        if (!magic.matches(MAGICS)) {
            throw new RdbFormatException("the data does not start with an RDB header");
        }
        this.version = Integer.parseInt(magic.replaceAll("[A-Z]", ""));
    }

    /**
     * Returns the RDB in a file that Valkey 9.2 writes with {@code rdbcompression lz4}, and any other input unchanged. Such
     * a file starts with {@code VCS} and one byte each for the version, the codec, a reserved field and the kind of stream.
     * One LZ4 frame with the RDB follows.
     */
    private static InputStream unwrap(InputStream file) throws IOException {
        PushbackInputStream in = new PushbackInputStream(file, LZ4_RDB.length);
        byte[] envelope = in.readNBytes(LZ4_RDB.length);
        if (Arrays.equals(envelope, LZ4_RDB)) {
            return new FramedLZ4CompressorInputStream(new BufferedInputStream(in));
        }
        if (envelope.length == LZ4_RDB.length && latin1(envelope).startsWith("VCS")) {
            throw new RdbFormatException(
                    "the data is a compressed Valkey stream of version %d with codec %d, but only an RDB of version 1 with codec 1 (LZ4) is supported"
                            .formatted(envelope[VERSION_INDEX], envelope[CODEC_INDEX]));
        }
        in.unread(envelope);
        return in;
    }

    /** Returns the code of the function libraries that were read so far. */
    public List<byte[]> libraries() {
        return List.copyOf(libraries);
    }

    /**
     * Returns whether the server wrote this RDB as the base of an AOF. The result is valid after the first call of
     * {@link #next()}.
     */
    public boolean isAofBase() {
        return aofBase;
    }

    /**
     * Returns the next key, or empty at the end. It never waits for bytes beyond the end of the RDB.
     *
     * @throws RdbFormatException if the RDB is damaged, or uses a format that is newer than this program
     */
    public Optional<RdbKey> next() throws IOException {
        long expires = 0;
        while (!finished) {
            int opcode = in.read();
            if (opcode < FIRST_OPCODE || (opcode == KeyMetadata.OPCODE && !ValueType.isOfValkey(version))) {
                return Optional.of(key(opcode, expires));
            }
            switch (opcode) {
                // 0 stands for no TTL here and in RESTORE, so earlier times become 1.
                case EXPIRES_MILLIS -> expires = Math.max(1, in.littleEndian(Long.BYTES));
                case EXPIRES_SECONDS -> expires = Math.max(1, in.littleEndian(Integer.BYTES) * 1000);
                case DATABASE -> selectDatabase();
                case LIBRARY -> libraries.add(in.text());
                case AUX -> auxiliaryField();
                case HashTemplates.OPCODE -> defineTemplate();
                case END -> end();
                default -> skip(opcode);
            }
        }
        return Optional.empty();
    }

    /**
     * Checks that the input ends with the RDB, or with the EOF marker of a diskless sync, which {@code redis-cli --rdb -} leaves there.
     * Call it once, after {@link #next()} has returned empty.
     *
     * @throws AofException if commands or AOF annotations follow
     * @throws RdbFormatException if other bytes follow
     */
    public void requireEndOfFile() throws IOException {
        if (!finished) {
            throw new IllegalStateException("the RDB has not been read to its end");
        }
        long end = in.position();
        String rest = latin1(in.readAtMost(EOF_MARKER_BYTES + 1));
        if (rest.isEmpty() || EOF_MARKER.matcher(rest).matches()) {
            return;
        }
        if (AOF_RECORD.matcher(rest).lookingAt()) {
            throw new AofException("the file is an AOF: commands follow its RDB preamble at byte " + end);
        }
        throw new RdbFormatException("the data is damaged: unexpected bytes follow the end of the RDB at byte " + end);
    }

    private void selectDatabase() throws IOException {
        long number = in.length();
        if (number > Integer.MAX_VALUE) {
            throw in.damaged("database " + number);
        }
        database = (int) number;
    }

    private void defineTemplate() throws IOException {
        if (version < HashTemplates.SINCE || ValueType.isOfValkey(version)) {
            throw unsupported("opcode " + HashTemplates.OPCODE);
        }
        templates.define(in);
    }

    private void auxiliaryField() throws IOException {
        if (AOF_FIELDS.contains(latin1(in.text()))) {
            aofBase |= latin1(in.text()).equals("1");
        } else {
            in.skipText();
        }
    }

    /** Skips a record that only matters to the server. */
    private void skip(int opcode) throws IOException {
        switch (opcode) {
            case IDLE -> in.number();
            case FREQUENCY -> in.read();
            case SIZES -> {
                in.number();
                in.number();
            }
            case SLOT_INFO -> {
                in.number();
                in.number();
                in.number();
            }
            case SLOT_IMPORT -> skipSlotImport();
            case MODULE_AUX -> {
                in.number();
                ValueType.module(in);
            }
            default -> throw unsupported("opcode " + opcode);
        }
    }

    /** Skips the name and the slot ranges of an atomic migration that Valkey is importing. */
    private void skipSlotImport() throws IOException {
        in.skipText();
        for (long ranges = in.length(); ranges > 0; ranges--) {
            in.length();
            in.length();
        }
    }

    private RdbFormatException unsupported(String what) {
        return new RdbFormatException("the data holds " + what + " of RDB version " + version
                + ", which is newer than this Slotkeeper supports, or it is damaged at byte " + in.position());
    }

    /** Reads one key. The file has metadata, type, name and value. The payload has the same bytes without the name. */
    private RdbKey key(int opcode, long expires) throws IOException {
        long begin = in.position();
        Set<ValueFeature> features = EnumSet.noneOf(ValueFeature.class);
        boolean hasMetadata = opcode == KeyMetadata.OPCODE;
        int tag = hasMetadata ? typeAfterMetadata(features) : opcode;
        ValueType type = ValueType.of(tag, version).orElse(null);
        if (type == null) {
            throw unsupported("a value of type " + tag);
        }
        byte[] name = in.text();
        if (type.hasTemplate()) {
            byte[] plain = plainHash(type, hasMetadata);
            return new RdbKey(database, name, expires, in.position() - begin, ValueType.HASH, features, plain);
        }
        recordFrom(tag);
        type.scan(in, features);
        in.stopRecording();
        byte[] payload = NO_PAYLOAD;
        if (payloads) {
            payload = recorded.drain(DumpPayload.TRAILER);
            DumpPayload.seal(payload, DumpPayload.earliestVersion(type, hasMetadata));
        }
        return new RdbKey(database, name, expires, in.position() - begin, type, features, payload);
    }

    /** Returns the payload of a hash without its template, because {@code RESTORE} cannot refer to one. */
    private byte[] plainHash(ValueType type, boolean hasMetadata) throws IOException {
        HashTemplates.Hash hash = templates.read(in, type);
        if (!payloads) {
            return NO_PAYLOAD;
        }
        byte[] metadata = recorded.drain(0);
        return PayloadWriter.write(metadata, DumpPayload.earliestVersion(ValueType.HASH, hasMetadata), out -> {
            out.put(metadata);
            out.put(ValueType.HASH.tag());
            hash.writeTo(out);
        });
    }

    private int typeAfterMetadata(Set<ValueFeature> features) throws IOException {
        recordFrom(KeyMetadata.OPCODE);
        KeyMetadata.scan(in, features);
        in.stopRecording();
        return in.read();
    }

    private void recordFrom(int firstByte) {
        if (payloads) {
            recorded.add(firstByte);
            in.startRecording(recorded);
        }
    }

    private void end() throws IOException {
        finished = true;
        if (version < FIRST_VERSION_WITH_CHECKSUM) {
            return;
        }
        long computed = in.checksum();
        long written = in.littleEndian(Long.BYTES);
        // A server with `rdbchecksum no` writes 0.
        if (written != 0 && written != computed) {
            throw new RdbFormatException("the data is damaged: its checksum is wrong");
        }
    }

    private static String latin1(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }
}
