package io.slotkeeper.transfer.storage;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.services.s3.S3Client;

/** Turns the locations that users write into folders and files, and owns the S3 client. Used by one thread. */
public final class Storage implements AutoCloseable {
    private static final Pattern URL = Pattern.compile("(?i)(s3:|[a-z][a-z0-9+.-]*://).*", Pattern.DOTALL);
    private static final Pattern S3_URL = Pattern.compile("(?i)s3://([a-z0-9][\\w.-]*)(?:/(.*))?");

    private final StorageOptions options;
    private final Map<String, S3Bucket> buckets = new HashMap<>();
    private Optional<S3Client> client = Optional.empty();

    /** A file in a folder. */
    public record StoredFile(Folder folder, String name, long bytes) {
        public InputStream open() throws IOException {
            return folder.read(name);
        }
    }

    /** Connects to nothing until an S3 location is used. */
    public Storage(StorageOptions options) {
        this.options = options;
    }

    /** Returns whether a location is meant as a URL. Such a location is never treated as a path. */
    public static boolean isUrl(String location) {
        return URL.matcher(location).matches();
    }

    /**
     * Returns the folder at a path or at {@code s3://BUCKET/PREFIX}.
     *
     * @throws CommandFailure if the location is any other URL
     */
    public Folder folder(String location) {
        if (!isUrl(location)) {
            return new LocalFolder(Path.of(location));
        }
        Matcher url = parse(location);
        String key = key(url);
        return new S3Folder(bucket(url), key.isEmpty() ? "" : key + "/");
    }

    /** Returns the regular file or the object at a location, if there is one. */
    public Optional<StoredFile> file(String location) throws IOException {
        if (!isUrl(location)) {
            Path path = Path.of(location).toAbsolutePath();
            return Files.isRegularFile(path) ? Optional.of(file(path)) : Optional.empty();
        }
        Matcher url = parse(location);
        S3Bucket bucket = bucket(url);
        String key = key(url);
        int nameStart = key.lastIndexOf('/') + 1;
        // A listing needs no further permission, whereas HEAD of a missing key may be answered with 403.
        return bucket
                .call(
                        key,
                        s3 -> s3.listObjectsV2(
                                list -> list.bucket(bucket.name()).prefix(key).maxKeys(1)))
                .contents()
                .stream()
                .filter(object -> object.key().equals(key))
                .map(object -> new StoredFile(
                        new S3Folder(bucket, key.substring(0, nameStart)), key.substring(nameStart), object.size()))
                .findFirst();
    }

    /** Returns a local file. */
    public static StoredFile file(Path path) throws IOException {
        return new StoredFile(
                new LocalFolder(path.toAbsolutePath().getParent()),
                path.getFileName().toString(),
                Files.size(path));
    }

    private static Matcher parse(String location) {
        Matcher url = S3_URL.matcher(location);
        if (!url.matches()) {
            // The URL is not repeated because it may contain a password.
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "The only supported kind of URL is s3://BUCKET/PREFIX, without credentials. For other storage, use a pipe: `backup --to -` and `restore -`.");
        }
        return url;
    }

    private static String key(Matcher url) {
        return Objects.requireNonNullElse(url.group(2), "").replaceFirst("/+$", "");
    }

    private S3Bucket bucket(Matcher url) {
        if (client.isEmpty()) {
            client = Optional.of(S3Clients.create(options));
        }
        return buckets.computeIfAbsent(url.group(1), name -> new S3Bucket(client.orElseThrow(), name));
    }

    @Override
    public void close() {
        if (client.isPresent()) {
            client.get().close();
        }
    }
}
