package io.slotkeeper.transfer.storage;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Turns the locations that users write into folders and files, and owns the S3 client. Used by one thread at a time. Its methods
 * throw a {@link CommandFailure} for an unsupported URL.
 */
public final class Storage implements AutoCloseable {
    private static final Pattern URL = Pattern.compile("(?i)(s3a?:|[a-z][a-z0-9+.-]*://).*", Pattern.DOTALL);
    private static final Pattern S3_URL = Pattern.compile("(?i)s3a?://([a-z0-9][\\w.-]*)(?:/(.*))?");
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
        String url = location.strip();
        if (!URL.matcher(url).matches()) {
            // A shell leaves the tilde of --to=~/backups as it is.
            String home = options.environment().get("HOME");
            return Optional.of(
                    location.startsWith("~/") && home != null
                            ? Path.of(home, location.substring(2))
                            : Path.of(location));
        }
        if (url.matches("(?i)file:///.*")) {
            return Optional.of(Path.of(url.substring("file://".length())));
        }
        if (!S3_URL.matcher(url).matches()) {
            // The URL is not repeated because it may contain a password.
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "The only supported kind of URL is s3://BUCKET/PREFIX, without credentials or a server. Name an S3-compatible"
                            + " server with --s3-endpoint. For other storage, use a pipe: `backup --to -` and `restore -`.");
        }
        return Optional.empty();
    }

    /** Returns the folder at a path or at {@code s3://BUCKET/PREFIX}. */
    public Folder folder(String location) throws IOException {
        Optional<Path> path = path(location);
        if (path.isPresent()) {
            return new LocalFolder(path.get(), watchdog);
        }
        S3Folder object = object(location);
        return object.prefix().isEmpty() ? object : object.child("");
    }

    /** Returns the regular file or the object at a location, if there is one. */
    public Optional<StoredFile> file(String location) throws IOException {
        Optional<Path> path = path(location);
        if (path.isPresent()) {
            return watchdog.call(path.get(), () -> Files.isRegularFile(path.get()))
                    ? Optional.of(file(path.get()))
                    : Optional.empty();
        }
        S3Folder object = object(location);
        String key = object.prefix();
        int nameStart = key.lastIndexOf('/') + 1;
        Folder parent = new S3Folder(object.bucket(), key.substring(0, nameStart));
        // A listing needs no further permission, whereas HEAD of a missing key may be answered with 403.
        return Optional.ofNullable(
                        key.isEmpty() ? null : object.entries().files().get(""))
                .map(bytes -> new StoredFile(parent, key.substring(nameStart), bytes, Optional.empty()));
    }

    /** Returns a local file. */
    public StoredFile file(Path path) throws IOException {
        return new StoredFile(
                new LocalFolder(path.toAbsolutePath().getParent(), watchdog),
                path.getFileName().toString(),
                Files.size(path),
                Optional.of(path));
    }

    /** Returns the objects whose names start with the key of a URL. That key has no slash at its end. */
    private S3Folder object(String location) throws IOException {
        MatchResult url = S3_URL.matcher(location.strip()).results().findFirst().orElseThrow();
        String key = Objects.requireNonNullElse(url.group(2), "").replaceFirst("/+$", "");
        S3Folder literal = new S3Folder(bucket(url.group(1)), key);
        S3Folder normal = new S3Folder(literal.bucket(), normalize(key));
        try {
            // Release 0.3 stored backups under the literal key, so that key stays in use if it has any.
            return normal.equals(literal) || literal.entries().isEmpty() ? normal : literal;
        } catch (S3Failure | AccessDeniedException literalKeyRefused) {
            return normal;
        }
    }

    /** Returns the key as a path would be read: without empty names and dots. Many servers refuse those. */
    private static String normalize(String key) {
        Deque<String> names = new ArrayDeque<>();
        for (String name : key.split("/", -1)) {
            if (name.equals("..")) {
                names.pollLast();
            } else if (!name.isEmpty() && !name.equals(".")) {
                names.add(name);
            }
        }
        return String.join("/", names);
    }

    private S3Bucket bucket(String name) {
        if (service.isEmpty()) {
            service = Optional.of(S3Service.create(options));
            if (!service.get().configured()) {
                listener.accept("Neither AWS_ENDPOINT_URL nor AWS_REGION is set. Trying " + service.get() + ".");
            }
        }
        return buckets.computeIfAbsent(name, _ -> new S3Bucket(service.orElseThrow(), name, options, watchdog));
    }

    @Override
    public void close() {
        service.ifPresent(used -> {
            used.client().close();
            used.patientClient().close();
        });
    }
}
