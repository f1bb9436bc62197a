package io.slotkeeper.transfer.storage;

import io.slotkeeper.commandline.CommandFailure;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Turns the locations that users write into folders and files, and owns the S3 client. Used by one thread at a time. Its methods
 * throw a {@link CommandFailure} for an unsupported URL.
 */
public final class Storage implements AutoCloseable {
    private final StorageOptions options;
    private final Consumer<String> listener;
    private final Watchdog watchdog;
    private final Map<String, S3Bucket> buckets = new HashMap<>();
    private Optional<S3Service> service = Optional.empty();

    /** A file in a folder. */
    public record StoredFile(Folder folder, String name, long bytes, Optional<Path> localPath) {
        public InputStream open() throws IOException {
            return folder.read(name);
        }
    }

    /**
     * Connects to nothing until an S3 location is used.
     *
     * @param listener receives a message whenever the storage causes a delay, on any thread
     */
    public Storage(StorageOptions options, Consumer<String> listener) {
        this.options = options;
        this.listener = listener;
        this.watchdog = new Watchdog(options.timeout(), listener);
    }

    /** Returns the watchdog of all folders and files of this storage. */
    public Watchdog watchdog() {
        return watchdog;
    }

    /** Returns the directory for data that cannot be stored or used yet. */
    public Path bufferDirectory() {
        return options.buffer();
    }

    /** Returns the path of a location; empty if it is in a bucket. */
    public Optional<Path> path(String location) {
        return parse(location) instanceof Location.Local local ? Optional.of(local.path()) : Optional.empty();
    }

    /** Returns the folder at a path or at {@code s3://BUCKET/PREFIX}. */
    public Folder folder(String location) throws IOException {
        if (parse(location) instanceof Location.InBucket url) {
            S3Bucket bucket = bucket(url);
            String key = key(bucket, url);
            return new S3Folder(bucket, key.isEmpty() ? "" : key + "/");
        }
        return local(path(location).orElseThrow());
    }

    /** Returns the regular file or the object at a location, if there is one. */
    public Optional<StoredFile> file(String location) throws IOException {
        if (!(parse(location) instanceof Location.InBucket url)) {
            Path path = path(location).orElseThrow();
            return watchdog.call(path, () -> Files.isRegularFile(path)) ? Optional.of(file(path)) : Optional.empty();
        }
        S3Bucket bucket = bucket(url);
        String key = key(bucket, url);
        int nameStart = key.lastIndexOf('/') + 1;
        // A listing needs no further permission, whereas HEAD of a missing key may be answered with 403.
        return Optional.ofNullable(
                        key.isEmpty() ? null : S3Listing.of(bucket, key).files().get(""))
                .map(bytes -> new StoredFile(
                        new S3Folder(bucket, key.substring(0, nameStart)),
                        key.substring(nameStart),
                        bytes,
                        Optional.empty()));
    }

    /** Returns a local file. */
    public StoredFile file(Path path) throws IOException {
        return new StoredFile(
                local(path.toAbsolutePath().getParent()),
                path.getFileName().toString(),
                Files.size(path),
                Optional.of(path));
    }

    private Folder local(Path directory) {
        return new WatchedFolder(new LocalFolder(directory), watchdog);
    }

    private Location parse(String location) {
        return Location.parse(location, options.environment());
    }

    /** Release 0.3 stored backups under the literal key, so that key stays in use if it has any. */
    private static String key(S3Bucket bucket, Location.InBucket url) throws IOException {
        try {
            return url.key().equals(url.literalKey())
                            || S3Listing.of(bucket, url.literalKey()).isEmpty()
                    ? url.key()
                    : url.literalKey();
        } catch (S3Failure | AccessDeniedException literalKeyRefused) {
            return url.key();
        }
    }

    private S3Bucket bucket(Location.InBucket url) {
        if (service.isEmpty()) {
            service = Optional.of(S3Clients.create(options));
            if (!service.get().configured()) {
                listener.accept("Neither AWS_ENDPOINT_URL nor AWS_REGION is set. Trying " + service.get() + ".");
            }
        }
        return buckets.computeIfAbsent(
                url.bucket(), name -> new S3Bucket(service.orElseThrow(), name, options, watchdog));
    }

    @Override
    public void close() {
        service.ifPresent(used -> {
            used.client().close();
            used.patientClient().close();
        });
    }
}
