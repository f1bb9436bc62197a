package io.slotkeeper.transfer.backup;

import io.slotkeeper.transfer.storage.Folder;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Map;
import java.util.Optional;

/**
 * A folder that has a manifest.
 *
 * @param manifest empty if the backup is damaged, may not be read, or has a later format
 * @param hold why retention keeps it, if that is recorded in the folder
 * @param released whether the operator has allowed retention to delete it
 * @param unchecked whether the {@link Housekeeping} has yet to compare it with the backup before it
 */
public record StoredBackup(
        String name,
        Folder folder,
        Optional<Manifest> manifest,
        Optional<String> hold,
        boolean released,
        boolean unchecked) {
    private static final String HELD = "held";
    private static final String RELEASED = "released";
    private static final int MAX_REASON_BYTES = 1000;

    /** Reads a folder. Returns nothing if it has no manifest. */
    public static Optional<StoredBackup> read(String name, Folder folder) throws IOException {
        try {
            return readFiles(name, folder);
        } catch (NoSuchFileException justDeleted) {
            return Optional.empty();
        } catch (AccessDeniedException e) {
            // One archived or foreign backup must not make the others unusable.
            return Optional.of(new StoredBackup(name, folder, Optional.empty(), Optional.empty(), false, false));
        }
    }

    private static Optional<StoredBackup> readFiles(String name, Folder folder) throws IOException {
        Map<String, Long> files = folder.list().files();
        if (!files.containsKey(Manifest.NAME)) {
            return Optional.empty();
        }
        Optional<Manifest> manifest =
                parse(read(folder, Manifest.NAME, Integer.MAX_VALUE)).filter(found -> hasAllRdbs(found, files));
        Optional<String> hold = files.containsKey(HELD)
                ? Optional.of(new String(read(folder, HELD, MAX_REASON_BYTES), StandardCharsets.UTF_8)
                        .replaceAll("\\p{Cntrl}", ""))
                : Optional.empty();
        return Optional.of(new StoredBackup(
                name, folder, manifest, hold, files.containsKey(RELEASED), files.containsKey(FolderTarget.UNFINISHED)));
    }

    private static byte[] read(Folder folder, String name, int maxBytes) throws IOException {
        try (InputStream in = folder.read(name)) {
            return in.readNBytes(maxBytes);
        }
    }

    private static Optional<Manifest> parse(byte[] json) {
        try {
            Manifest manifest = Manifest.parse(json);
            if (!manifest.hasKnownFormat()) {
                return Optional.empty();
            }
            manifest.requireConsistent();
            return Optional.of(manifest);
        } catch (IOException damaged) {
            return Optional.empty();
        }
    }

    private static boolean hasAllRdbs(Manifest manifest, Map<String, Long> files) {
        return manifest.dumps().stream()
                .allMatch(dump -> dump.files().stream()
                                .mapToLong(file -> files.getOrDefault(file, 0L))
                                .sum()
                        == dump.bytes());
    }

    /** Returns whether a release before 0.4 wrote it. */
    boolean predatesIdentities() {
        return manifest.filter(found -> found.keys().isEmpty()).isPresent();
    }

    void recordHold(String reason) throws IOException {
        folder.write(HELD, (reason + "\n").getBytes(StandardCharsets.UTF_8));
    }

    /** Allows retention to delete this backup. It adds a file, which also works where nothing may be deleted. */
    public void release() throws IOException {
        if (!released) {
            folder.write(RELEASED, "Retention may delete this backup.\n".getBytes(StandardCharsets.UTF_8));
        }
    }
}
