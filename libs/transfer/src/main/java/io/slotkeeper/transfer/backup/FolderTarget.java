package io.slotkeeper.transfer.backup;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.transfer.storage.Folder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A directory or S3 prefix with one RDB file per shard and the manifest. The files of an unfinished earlier backup are replaced. */
public final class FolderTarget implements BackupTarget {
    /** The marker file that exists until the manifest is written and the {@link Housekeeping} has seen it. */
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
        return open(folder, folder.list());
    }

    /** Like {@link #open}, for a folder whose name is new. It works without the right to list. */
    public static FolderTarget openNew(Folder folder) throws IOException {
        return open(
                folder, listIfAllowed(folder).orElseGet(() -> new Folder.Listing(new TreeMap<>(), new TreeSet<>())));
    }

    private static FolderTarget open(Folder folder, Folder.Listing listing) throws IOException {
        requireUsable(folder, listing);
        FolderTarget target = new FolderTarget(folder, folder.claim(UNFINISHED));
        try {
            if (listing.files().containsKey(UNFINISHED)) {
                target.deleteRdbs();
            }
        } catch (AccessDeniedException e) {
            LOG.debug("The files of an unfinished backup remain in {} until they are overwritten", folder, e);
        }
        return target;
    }

    private static Optional<Folder.Listing> listIfAllowed(Folder folder) throws IOException {
        try {
            return Optional.of(folder.list());
        } catch (AccessDeniedException e) {
            return Optional.empty();
        }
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
        Optional<Folder.Listing> stored = listIfAllowed(folder);
        for (Manifest.Dump dump : manifest.dumps()) {
            if (stored.isPresent()) {
                requireStored(dump, stored.get().files().get(dump.shard() + SUFFIX));
            }
        }
        claim.requireHeld();
        // If the write fails, the manifest may exist anyway, so the RDB files must stay.
        finished = true;
        folder.write(Manifest.NAME, manifest.json().getBytes(StandardCharsets.UTF_8));
    }

    private void requireStored(Manifest.Dump dump, Long listedBytes) throws IOException {
        if (listedBytes == null) {
            // The listings of some servers lag behind.
            folder.read(dump.shard() + SUFFIX).close();
        } else if (listedBytes != dump.bytes()) {
            throw new IOException(
                    folder + " holds " + listedBytes + " of the " + dump.bytes() + " bytes of shard " + dump.shard());
        }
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
