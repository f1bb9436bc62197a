package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.io.InputStream;

/** Passes every step in a directory to the {@link Watchdog}, because a network file system can hang. */
record WatchedFolder(Folder folder, Watchdog watchdog) implements Folder {
    @Override
    public Folder child(String name) {
        return new WatchedFolder(folder.child(name), watchdog);
    }

    @Override
    public Listing list() throws IOException {
        return watchdog.call(folder, folder::list);
    }

    @Override
    public InputStream read(String name) throws IOException {
        return watchdog.watch(folder, watchdog.call(folder, () -> folder.read(name)));
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
        watchdog.run(folder, () -> folder.write(name, content));
    }

    @Override
    public Upload create(String name, long expectedBytes) throws IOException {
        Upload upload = watchdog.call(folder, () -> folder.create(name, expectedBytes));
        return new Upload() {
            @Override
            public void write(byte[] bytes, int offset, int length) throws IOException {
                watchdog.run(folder, () -> upload.write(bytes, offset, length));
            }

            @Override
            public void commit() throws IOException {
                watchdog.run(folder, upload::commit);
            }

            @Override
            public void close() throws IOException {
                watchdog.run(folder, upload::close);
            }
        };
    }

    @Override
    public void delete(String name) throws IOException {
        watchdog.run(folder, () -> folder.delete(name));
    }

    @Override
    public void abortUploads() throws IOException {
        watchdog.run(folder, folder::abortUploads);
    }

    @Override
    public void removeIfEmpty() throws IOException {
        watchdog.run(folder, folder::removeIfEmpty);
    }

    @Override
    public Claim claim(String marker) throws IOException {
        Claim claim = watchdog.call(folder, () -> folder.claim(marker));
        return new Claim() {
            @Override
            public void requireHeld() throws IOException {
                watchdog.run(folder, claim::requireHeld);
            }

            @Override
            public void close() throws IOException {
                watchdog.run(folder, claim::close);
            }
        };
    }

    @Override
    public boolean hasLocks() {
        return folder.hasLocks();
    }

    @Override
    public ClaimState claimState(String marker) throws IOException {
        return watchdog.call(folder, () -> folder.claimState(marker));
    }

    @Override
    public String toString() {
        return folder.toString();
    }
}
