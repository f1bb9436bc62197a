package io.slotkeeper.transfer.backup;

import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.transfer.rdb.AofException;
import io.slotkeeper.transfer.storage.BulkInput;
import io.slotkeeper.transfer.storage.Folder;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.NoSuchFileException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** An opened backup, or a set of RDB files. {@link BackupOpener} creates it. Several threads may read it at once. */
public record BackupSource(String location, Manifest manifest, Function<Manifest.Dump, Folder> folders) {
    static final String AOF_ADVICE =
            "`restore` does not replay AOFs. Start a server on a copy of the AOF, then run `slotkeeper import` against that"
                    + " server, or restore the file that `redis-cli --rdb` fetches from it";

    /** Opens an RDB, however many files it consists of. Each file is opened only when it is needed. */
    InputStream open(Manifest.Dump dump) {
        Iterator<String> names = dump.files().iterator();
        return new BulkInput() {
            private InputStream current = nullInputStream();

            @Override
            public int read(byte[] bytes, int offset, int length) throws IOException {
                int count = current.read(bytes, offset, length);
                while (count < 0 && names.hasNext()) {
                    current.close();
                    current = open(folders.apply(dump), names.next());
                    count = current.read(bytes, offset, length);
                }
                return count;
            }

            @Override
            public void close() throws IOException {
                current.close();
            }
        };
    }

    private static InputStream open(Folder folder, String name) throws IOException {
        if (name.contains("/") || name.equals("..")) {
            throw new IOException("the manifest names the file '" + name + "', which is outside the backup");
        }
        try {
            return folder.read(name);
        } catch (NoSuchFileException e) {
            throw new IOException("the file " + name + " is missing", e);
        }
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
        return new BackupContents(
                workers.runAll(manifest.dumps(), dump -> inspect(dump, selection, nowMillis, visitor)));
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
