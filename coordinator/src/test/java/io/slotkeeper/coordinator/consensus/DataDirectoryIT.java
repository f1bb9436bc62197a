package io.slotkeeper.coordinator.consensus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Arrays;
import java.util.Comparator;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Corrupts a coordinator's data directory in many ways. The coordinator must either refuse to start or recover without
 * data loss.
 */
class DataDirectoryIT {
    private static final int RECORDS = 50;

    @TempDir
    Path directory;

    private LogGroup group;
    private Path data;

    @BeforeEach
    void writeRecords() throws Exception {
        group = new LogGroup(directory, 1, ConsensusTuning.DEFAULT);
        data = group.options("c1").dataDir();
        writeRecordsTo(group);
    }

    private static void writeRecordsTo(LogGroup group) throws Exception {
        group.start("c1");
        group.awaitLeader();
        LogGroup.commit(group.running.get("c1"), RECORDS);
    }

    @AfterEach
    void stop() {
        group.close();
    }

    /**
     * Puts the directory into the state that a killed process leaves: no file closed, a preallocated segment, and
     * possibly no snapshot.
     */
    private void kill() throws IOException {
        Path killed = directory.resolve("killed");
        copy(data, killed);
        group.stop("c1");
        delete(data);
        copy(killed, data);
    }

    @Test
    void everyFlippedByteOfTheLogIsNoticed() throws Exception {
        kill();
        Path segment = findFile("log_inprogress_\\d+");
        byte[] intact = Files.readAllBytes(segment);
        int end = validLength(segment);
        Path reserve = data.resolve(DiskReserve.FILE);
        Files.delete(reserve);
        for (int position = 0; position < end; position++) {
            overwrite(segment, position, intact[position] ^ (1 << (position % 8)));
            assertThatThrownBy(() -> DataDirectory.open(group.options("c1"), LogGroup.FORMED)
                            .close())
                    .as("byte %d flipped", position)
                    .isInstanceOf(DataDirectoryException.class);
            overwrite(segment, position, intact[position]);
        }
        assertThat(segment).hasBinaryContent(intact);
        assertThat(reserve).as("disk reserve in a refused directory").doesNotExist();
        assertRecovers();
        assertThat(reserve).isNotEmptyFile();
    }

    private static void overwrite(Path file, int position, int value) throws IOException {
        try (RandomAccessFile bytes = new RandomAccessFile(file.toFile(), "rw")) {
            bytes.seek(position);
            bytes.write(value);
        }
    }

    @Test
    void theRootOfANewFileSystemIsAnEmptyDirectory() throws IOException {
        group.stop("c1");
        delete(data);
        Files.createDirectories(data.resolve("lost+found"));
        try (DataDirectory opened = DataDirectory.open(group.options("c1"), LogGroup.FORMED)) {
            assertThat(opened.isNew()).isTrue();
        }
    }

    @Test
    void everyTruncationOfTheLogIsNoticed() throws Exception {
        kill();
        Path segment = findFile("log_inprogress_\\d+");
        byte[] intact = Files.readAllBytes(segment);
        int end = validLength(segment);
        for (int length = 0; length < end; length += 3) {
            Files.write(segment, Arrays.copyOf(intact, length));
            assertThatThrownBy(() -> DataDirectory.open(group.options("c1"), LogGroup.FORMED)
                            .close())
                    .as("truncated to %d bytes", length)
                    .isInstanceOf(DataDirectoryException.class);
        }
        Files.write(segment, Arrays.copyOf(intact, end));
        assertRecovers();
    }

    @Test
    void anUnacknowledgedTornRecordIsTruncated() throws Exception {
        kill();
        Path segment = findFile("log_inprogress_\\d+");
        byte[] bytes = Files.readAllBytes(segment);
        int end = validLength(segment);
        byte[] half = Arrays.copyOfRange(bytes, SegmentScan.HEADER_LENGTH, SegmentScan.HEADER_LENGTH + 10);
        byte[] torn = Arrays.copyOf(bytes, Math.max(bytes.length, end + 10));
        System.arraycopy(half, 0, torn, end, half.length);
        Files.write(segment, torn);
        assertRecovers();
    }

    /** The error must not advise removing a directory that a newer release can still use. */
    @Test
    void aRecordOfALaterReleaseIsRefusedWithTheRemedy() throws Exception {
        kill();
        Path segment = findFile("log_inprogress_\\d+");
        SegmentScan scan = SegmentScan.of(segment, 0);
        byte[] unknown = LogEntryProto.newBuilder()
                .setTerm(scan.lastTerm())
                .setIndex(scan.lastIndex() + 1)
                .setStateMachineLogEntry(StateMachineLogEntryProto.newBuilder()
                        .setLogData(ByteString.copyFrom(new byte[] {1, Byte.MAX_VALUE})))
                .build()
                .toByteArray();
        ByteBuffer entry = ByteBuffer.allocate(1 + unknown.length + Integer.BYTES)
                .put((byte) unknown.length)
                .put(unknown);
        CRC32C crc = new CRC32C();
        crc.update(entry.array(), 0, entry.position());
        entry.putInt((int) crc.getValue());
        assertDamageRefused(
                segment,
                bytes -> {
                    byte[] longer = Arrays.copyOf(bytes, Math.max(bytes.length, scan.validLength() + entry.capacity()));
                    System.arraycopy(entry.array(), 0, longer, scan.validLength(), entry.capacity());
                    return longer;
                },
                "record type 127 is not known to this release; start a newer slotkeeper");
        assertRecovers();
    }

    @Test
    void missingFilesAreNamed() throws Exception {
        kill();
        for (String name : new String[] {"manifest", "watermark", "raft-meta"}) {
            Path file = findFile(name);
            Path aside = directory.resolve("aside");
            Files.move(file, aside);
            assertRefused(file, "is missing");
            Files.move(aside, file);
        }
        Path segment = findFile("log_inprogress_\\d+");
        Files.move(segment, directory.resolve("segment"));
        assertRefused(segment, "ends at entry -1, but entry " + RECORDS + " had been applied");
        Path raft = data.resolve("raft");
        Files.move(raft, directory.resolve("aside"));
        assertRefused(raft, "is missing");
    }

    @Test
    void aDamagedWatermarkOrTermIsRefused() throws Exception {
        kill();
        assertDamageRefused(findFile("watermark"), bytes -> Arrays.copyOf(bytes, 5), "has 5 bytes");
        assertDamageRefused(findFile("watermark"), DataDirectoryIT::flipLast, "checksum");
        assertDamageRefused(
                findFile("raft-meta"),
                bytes -> "votedFor=c1\nterm=-1\n".getBytes(StandardCharsets.UTF_8),
                "contains term -1");
        assertDamageRefused(
                findFile("raft-meta"),
                bytes -> "votedFor=c1\nterm=x\n".getBytes(StandardCharsets.UTF_8),
                "no readable term");
        assertRecovers();
    }

    @Test
    void aDamagedSnapshotIsRefused() throws Exception {
        group.close();
        group = new LogGroup(directory.resolve("small"), 1, LogGroup.tuning(20, 5_000));
        data = group.options("c1").dataDir();
        writeRecordsTo(group);
        group.stop("c1");
        Path snapshot = findFile("snapshot\\.\\d+_\\d+");
        assertDamageRefused(snapshot, DataDirectoryIT::flipLast, "checksum");
        assertDamageRefused(snapshot, bytes -> Arrays.copyOf(bytes, bytes.length / 2), "checksum");
        assertDamageRefused(snapshot, bytes -> new byte[0], "is not a Slotkeeper snapshot");
        assertDamageRefused(findFile("snapshot\\.\\d+_\\d+\\.md5"), DataDirectoryIT::otherDigit, ".md5");
        assertRecovers();

        // The snapshot file is renamed before its digest is written.
        group.stop("c1");
        Files.write(findFile("snapshot\\.\\d+_\\d+\\.md5"), new byte[0]);
        assertRecovers();
        group.stop("c1");
        Files.delete(findFile("snapshot\\.\\d+_\\d+\\.md5"));
        assertRecovers();
    }

    @Test
    void theDirectoryOfAnotherCoordinatorIsRefused() throws Exception {
        int port = group.options("c1").port();
        group.stop("c1");
        ConsensusOptions other = new ConsensusOptions("c2", new TreeMap<>(Map.of("c2", "127.0.0.1:" + port)), data);
        assertThatThrownBy(() -> DataDirectory.open(other, LogGroup.FORMED))
                .isInstanceOf(DataDirectoryException.class)
                .hasMessageContaining("id=c1")
                .hasMessageContaining("--id");
    }

    @Test
    void aDirectoryInUseIsRefused() {
        assertThatThrownBy(() -> DataDirectory.open(group.options("c1"), LogGroup.FORMED))
                .isInstanceOf(DataDirectoryException.class)
                .hasMessageContaining("another process is using it")
                .hasMessageContaining("--data-dir");
    }

    @Test
    void anUnwritablePathIsNamed() throws Exception {
        Path file = Files.createFile(directory.resolve("file"));
        ConsensusOptions options =
                new ConsensusOptions("c1", group.options("c1").peers(), file.resolve("data"));
        assertThatThrownBy(() -> DataDirectory.open(options, LogGroup.FORMED))
                .isInstanceOf(DataDirectoryException.class)
                .hasMessageContaining(file.toString())
                .hasMessageContaining("permission");
    }

    private void assertDamageRefused(Path file, UnaryOperator<byte[]> damage, String message) throws IOException {
        byte[] intact = Files.readAllBytes(file);
        Files.write(file, damage.apply(intact));
        assertRefused(file, message);
        Files.write(file, intact);
    }

    private void assertRefused(Path file, String message) {
        assertThatThrownBy(() ->
                        DataDirectory.open(group.options("c1"), LogGroup.FORMED).close())
                .as("%s", file)
                .isInstanceOf(DataDirectoryException.class)
                .hasMessageContaining(message);
    }

    private void assertRecovers() {
        RatisConsensusLog again = group.start("c1");
        group.awaitLeader();
        assertThat(again.state().nextSequence()).isEqualTo(1 + RECORDS);
    }

    /**
     * Returns the length of the valid part of a segment. The last entry is the 50th record, and only zeros follow it.
     */
    private static int validLength(Path segment) throws IOException {
        return SegmentScan.of(segment, 0).validLength();
    }

    private static byte[] otherDigit(byte[] digest) {
        byte[] other = digest.clone();
        other[0] = (byte) (digest[0] == '0' ? '1' : '0');
        return other;
    }

    private static byte[] flipLast(byte[] bytes) {
        byte[] flipped = bytes.clone();
        flipped[bytes.length - 1] ^= 1;
        return flipped;
    }

    private Path findFile(String name) throws IOException {
        try (Stream<Path> files = Files.walk(data)) {
            return files.filter(file -> file.getFileName().toString().matches(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> files = Files.walk(from)) {
            for (Path file : files.toList()) {
                Files.copy(file, to.resolve(from.relativize(file)), StandardCopyOption.REPLACE_EXISTING);
            }
        }
    }

    private static void delete(Path tree) throws IOException {
        try (Stream<Path> files = Files.walk(tree)) {
            for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(file);
            }
        }
    }
}
