package io.slotkeeper.cli.command;

import io.slotkeeper.transfer.storage.Storage;
import io.slotkeeper.transfer.storage.StorageOptions;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.util.Map;
import java.util.Optional;
import picocli.CommandLine.Option;

/** The flags for object storage. Credentials come from the environment, never from flags. */
final class StorageFlags {
    @Option(
            names = "--s3-endpoint",
            paramLabel = "URL",
            description = "URL of an S3-compatible server. Default: AWS_ENDPOINT_URL, or Amazon S3.")
    String endpoint;

    @Option(
            names = "--s3-path-style",
            arity = "1",
            paramLabel = "BOOLEAN",
            description =
                    "Puts the bucket in the URL path instead of the host name. Default: true with a custom endpoint.")
    Boolean pathStyle;

    Storage open(Map<String, String> environment) {
        return new Storage(
                new StorageOptions(environment, Optional.ofNullable(endpoint), Optional.ofNullable(pathStyle)));
    }

    /**
     * Returns an error text. It includes the exception type where the message is only a path, as for many file system
     * exceptions.
     */
    static String describe(IOException failure) {
        return failure instanceof FileSystemException file && file.getReason() == null
                ? failure.toString()
                : failure.getMessage();
    }
}
