package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.rdb.AofException;
import io.slotkeeper.transfer.storage.Folder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Function;

/** An opened backup, or a set of RDB files. {@link BackupOpener} creates it. Several threads may read it at once. */
public final class BackupSource {
    static final String AOF_ADVICE =
            "`restore` does not replay AOFs. Start a server on a copy of the AOF, then run `slotkeeper import` against that"
                    + " server, or restore the file that `redis-cli --rdb` fetches from it";

    private final String location;
    private final Manifest manifest;
    private final Function<Manifest.Dump, Folder> folders;

    BackupSource(String location, Manifest manifest, Function<Manifest.Dump, Folder> folders) {
        this.location = location;
        this.manifest = manifest;
        this.folders = folders;
    }

    public Manifest manifest() {
        return manifest;
    }

    /** Opens an RDB, however many files it consists of. */
    InputStream open(Manifest.Dump dump) {
        return new ConcatenatedFiles(folders.apply(dump), dump.files());
    }

    /** Parses an RDB and compares it with the manifest. */
    RdbSummary inspect(Manifest.Dump dump, Selection selection, long nowMillis, RdbSummary.KeyVisitor visitor)
            throws IOException {
        try (InputStream in = open(dump)) {
            RdbSummary found =
                    RdbSummary.of(in, OutputStream.nullOutputStream(), selection.within(dump), nowMillis, visitor);
            if (!dump.sha256().isEmpty() && !found.sha256().equals(dump.sha256())) {
                throw new IOException("its SHA-256 differs from the one in the manifest");
            }
            return found;
        } catch (RestoreFailure e) {
            throw e;
        } catch (AofException e) {
            throw new IOException(
                    dump.shard() + " is an append-only file (AOF) with an RDB preamble. " + AOF_ADVICE, e);
        } catch (IOException e) {
            throw new IOException("the RDB " + dump.shard() + " cannot be used: " + e.getMessage(), e);
        }
    }

    /** Parses all RDBs in parallel. The visitor is called from several threads. */
    BackupContents inspect(ShardWorkers workers, Selection selection, long nowMillis, RdbSummary.KeyVisitor visitor)
            throws IOException, InterruptedException {
        return new BackupContents(workers.runAll(manifest.dumps().stream()
                .<Callable<RdbSummary>>map(dump -> () -> inspect(dump, selection, nowMillis, visitor))
                .toList()));
    }

    /**
     * Parses all RDBs and compares them with the manifest. It needs no cluster.
     *
     * @param progress called every few seconds
     */
    public BackupContents verify(Runnable progress) throws IOException, InterruptedException {
        try (ShardWorkers workers = new ShardWorkers(Runtime.getRuntime().availableProcessors(), progress)) {
            Selection all = new Selection(
                    SlotSet.all(), Optional.empty(), manifest.groupName().isPresent());
            return inspect(workers, all, System.currentTimeMillis(), RdbSummary.KeyVisitor.NONE);
        }
    }

    /** Returns a warning for each file that is only the base of a multi-part AOF, and so lacks all later writes. */
    public List<String> aofBaseWarnings(BackupContents contents) {
        List<String> warnings = new ArrayList<>();
        for (int i = 0; i < manifest.dumps().size(); i++) {
            Manifest.Dump dump = manifest.dumps().get(i);
            String name = dump.shard();
            // A single-file AOF with nothing behind its preamble is complete.
            if (name.endsWith(".base.rdb") || (contents.rdbs().get(i).isAofBase() && !name.endsWith(".aof"))) {
                warnings.add(name
                        + " is only the base of an append-only file (AOF), and lacks all writes since the last rewrite. "
                        + AOF_ADVICE);
            }
        }
        return warnings;
    }

    /** Returns the location. For a series of backups, this names the backup that was chosen. */
    @Override
    public String toString() {
        return location;
    }
}
