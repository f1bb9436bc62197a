package io.slotkeeper.cli.command;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.transfer.storage.Storage;
import io.slotkeeper.transfer.storage.StorageOptions;
import java.io.IOException;
import java.nio.file.FileSystemException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The flags for the storage of backups. Credentials come from the environment, never from flags. */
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

    @Option(
            names = "--s3-encryption",
            paramLabel = "AES256|aws:kms[:KEY]",
            converter = EncryptionConverter.class,
            description =
                    "Requests server-side encryption, which a bucket policy may demand. Default: that of the bucket.")
    String encryption;

    @Option(
            names = "--storage-timeout",
            paramLabel = "DURATION",
            defaultValue = "5m",
            converter = DurationConverter.class,
            description =
                    "How long the storage may fail or not respond before the command gives up, at least 1s. Default: ${DEFAULT-VALUE}.")
    Duration timeout;

    @Option(
            names = "--buffer",
            paramLabel = "DIRECTORY",
            description =
                    "Directory for buffering piped input, and RDBs during an outage of S3. Default: the system's temporary directory.")
    Path buffer;

    Storage open(Map<String, String> environment, Terminal terminal) {
        if (timeout.toSeconds() < 1) {
            throw new CommandFailure(ExitCode.USAGE, "--storage-timeout must be at least 1s.");
        }
        StorageOptions options = new StorageOptions(
                environment,
                Optional.ofNullable(endpoint),
                Optional.ofNullable(pathStyle),
                Optional.ofNullable(encryption),
                timeout,
                Objects.requireNonNullElse(
                        buffer, StorageOptions.of(environment).buffer()));
        return new Storage(options, terminal::message);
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

    static final class EncryptionConverter implements ITypeConverter<String> {
        @Override
        public String convert(String value) {
            if (value.equalsIgnoreCase("AES256")) {
                return "AES256";
            }
            if (!value.matches("aws:kms(:[\\w:/.-]+)?")) {
                throw new TypeConversionException(
                        "'" + value + "' is not an encryption: use AES256, aws:kms or aws:kms:KEY");
            }
            return value;
        }
    }
}
