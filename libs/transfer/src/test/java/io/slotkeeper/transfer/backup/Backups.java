package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.KeySlot;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;

/** Writes the folders of backups in a directory, with RDBs of the right size but without contents. */
final class Backups {
    private static final int BYTES_PER_KEY = 100;

    /**
     * One shard of a backup.
     *
     * @param streams its identity; the last one is the stream of the snapshot
     * @param recorded false for a manifest of release 0.3, which has neither the identity nor the keys
     */
    record Shard(String id, List<String> streams, long keys, int bytes, boolean recorded) {
        Shard withBytes(int other) {
            return new Shard(id, streams, keys, other, recorded);
        }

        Shard ofEarlierRelease() {
            return new Shard(id, streams, keys, bytes, false);
        }
    }

    private Backups() {}

    /** Each letter of {@code streams} is one stream. */
    static Shard shard(String id, String streams, int keys) {
        return new Shard(id, streams.chars().mapToObj(Character::toString).toList(), keys, keys * BYTES_PER_KEY, true);
    }

    /** Writes a backup as it is before its housekeeping. The shards divide the slots evenly. */
    static Path write(BackupSeries series, Instant start, Shard... shards) throws IOException {
        Path folder = Files.createDirectories(Path.of(series.folderFor(start).toString()));
        List<Manifest.Dump> dumps = IntStream.range(0, shards.length)
                .mapToObj(i -> dump(shards[i], i, shards.length))
                .toList();
        for (Shard shard : shards) {
            Files.write(folder.resolve(shard.id() + ".rdb"), new byte[shard.bytes()]);
        }
        if (shards[0].recorded()) {
            Files.createFile(folder.resolve(FolderTarget.UNFINISHED));
        }
        Files.writeString(
                folder.resolve(Manifest.NAME),
                new Manifest(Manifest.FORMAT, null, 1, start.toString(), start.toString(), dumps, null, null).json());
        return folder;
    }

    private static Manifest.Dump dump(Shard shard, int index, int count) {
        String slots = index * KeySlot.SLOTS / count + "-" + ((index + 1) * KeySlot.SLOTS / count - 1);
        return new Manifest.Dump(
                shard.id(),
                slots,
                List.of(shard.id() + ".rdb"),
                shard.bytes(),
                "",
                "",
                "",
                "",
                shard.streams().get(shard.streams().size() - 1),
                0,
                shard.recorded() ? shard.keys() : null,
                shard.recorded() ? shard.streams() : null);
    }

    static int prune(BackupSeries series, Instant start, int keep) throws IOException {
        return new Housekeeping(series, start, DropRule.DEFAULT, message -> {})
                .run(Optional.of(new Retention(keep, 0, 0)));
    }
}
