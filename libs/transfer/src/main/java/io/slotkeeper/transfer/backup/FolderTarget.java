package io.slotkeeper.transfer.backup;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.transfer.storage.Folder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A directory or S3 prefix with one RDB file per shard and the manifest. The files of an unfinished earlier backup are replaced. */
public final class FolderTarget implements BackupTarget {
    /** The marker file that exists until the manifest is written. */
    static final String UNFINISHED = "unfinished";

    private static final Logger LOG = LoggerFactory.getLogger(FolderTarget.class);
    private static final String SUFFIX = ".rdb";

    private final Folder folder;
    private final Folder.Claim claim;
    private boolean finished;

    private FolderTarget(Folder folder, Folder.Claim claim) {
        this.folder = folder;
        this.claim = claim;
    }

    /**
     * Throws a {@link CommandFailure} if the folder holds a backup or unrelated files. Changes nothing.
     */
    public static void requireUsable(Folder folder) throws IOException {
        requireUsable(folder, folder.list());
    }

    private static void requireUsable(Folder folder, Folder.Listing listing) {
        if (listing.files().containsKey(Manifest.NAME)) {
            throw refused(folder, "a backup already");
        }
        if (!listing.files().containsKey(UNFINISHED) && !listing.isEmpty()) {
            throw refused(folder, "other files");
        }
    }

    /**
     * Claims the folder.
     *
     * @throws CommandFailure if it holds a backup or unrelated files
     */
    public static FolderTarget open(Folder folder) throws IOException {
        Folder.Listing listing = folder.list();
        requireUsable(folder, listing);
        FolderTarget target = new FolderTarget(folder, folder.claim(UNFINISHED));
        if (listing.files().containsKey(UNFINISHED)) {
            target.deleteRdbs();
        }
        return target;
    }

    private static CommandFailure refused(Folder folder, String contents) {
        return new CommandFailure(
                ExitCode.USAGE,
                folder + " holds " + contents
                        + ". Name a new or empty location, or add --keep to store several backups there.");
    }

    private void deleteRdbs() throws IOException {
        folder.abortUploads();
        for (String name : folder.list().files().keySet()) {
            if (name.endsWith(SUFFIX)) {
                folder.delete(name);
            }
        }
    }

    @Override
    public Rdb begin(String shard, int shardCount, long expectedBytes) throws IOException {
        String name = shard + SUFFIX;
        Folder.Upload upload = folder.create(name, expectedBytes);
        return new Rdb() {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                upload.write(bytes, offset, length);
            }

            @Override
            List<String> commit() throws IOException {
                claim.requireHeld();
                upload.commit();
                return List.of(name);
            }

            @Override
            public void close() throws IOException {
                upload.close();
            }
        };
    }

    @Override
    public void finish(Manifest manifest) throws IOException {
        Map<String, Long> stored = folder.list().files();
        for (Manifest.Dump dump : manifest.dumps()) {
            long size = stored.getOrDefault(dump.shard() + SUFFIX, 0L);
            if (size != dump.bytes()) {
                throw new IOException(
                        folder + " holds " + size + " of the " + dump.bytes() + " bytes of shard " + dump.shard());
            }
        }
        claim.requireHeld();
        // If the write fails, the manifest may exist anyway, so the RDB files must stay.
        finished = true;
        folder.write(Manifest.NAME, manifest.json().getBytes(StandardCharsets.UTF_8));
        folder.delete(UNFINISHED);
    }

    /** Frees the space of a failed backup. The marker stays, so that the next backup may use or remove the folder. */
    @Override
    public void close() {
        try (claim) {
            if (!finished) {
                claim.requireHeld();
                deleteRdbs();
            }
        } catch (IOException e) {
            LOG.debug("The files of the failed backup remain in {}", folder, e);
        }
    }
}
