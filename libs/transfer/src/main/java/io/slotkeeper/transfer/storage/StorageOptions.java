package io.slotkeeper.transfer.storage;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * How to reach the storage.
 *
 * @param environment the source of the {@code AWS_*} variables and of {@code HOME}
 * @param endpoint overrides {@code AWS_ENDPOINT_URL}
 * @param pathStyle whether the bucket goes into the path instead of the host name; by default it does if there is an endpoint
 * @param encryption the server-side encryption to request: {@code AES256}, {@code aws:kms} or {@code aws:kms:KEY}
 * @param timeout how long a step may fail or make no progress before the command gives up
 * @param buffer the directory for data that cannot be stored or used yet
 */
public record StorageOptions(
        Map<String, String> environment,
        Optional<String> endpoint,
        Optional<Boolean> pathStyle,
        Optional<String> encryption,
        Duration timeout,
        Path buffer) {

    /** Returns the defaults, with the given environment. */
    public static StorageOptions of(Map<String, String> environment) {
        return new StorageOptions(
                environment,
                Optional.empty(),
                Optional.empty(),
                Optional.empty(),
                Duration.ofMinutes(5),
                Path.of(System.getProperty("java.io.tmpdir")));
    }

    /** Returns the first of these variables that is set. Values from files often end with a line break. */
    Optional<String> variable(String... names) {
        return Stream.of(names)
                .map(name -> environment.getOrDefault(name, "").strip())
                .filter(value -> !value.isEmpty())
                .findFirst();
    }

    /** Leaves out the environment, which holds secrets. */
    @Override
    public String toString() {
        return "StorageOptions";
    }
}
