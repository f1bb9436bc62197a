package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BiFunction;
import java.util.function.Function;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.S3Client;

/**
 * Sends requests to a bucket, and repeats them through an outage. Thread-safe.
 *
 * <p>An attempt ends after {@link #ATTEMPT_TIMEOUT} without progress. A request is repeated with a growing pause until it has
 * failed for the storage timeout. That time is shorter until the server has answered once, because a wrong address is then the
 * more likely cause.
 */
final class S3Bucket {
    /** The buffer budget in MiB. Uploads wait for each other when their parts do not all fit into it. */
    static final int BUFFER_MIB = 64;

    static final Duration ATTEMPT_TIMEOUT = Duration.ofSeconds(60);

    private static final Duration FIRST_CONTACT_TIMEOUT = Duration.ofSeconds(30);
    private static final Duration CLEANUP_TIMEOUT = Duration.ofSeconds(10);
    private static final Duration FIRST_PAUSE = Duration.ofMillis(100);
    private static final Duration MAX_PAUSE = Duration.ofSeconds(5);

    /** A request without progress for this long indicates an outage. */
    private static final Duration SLOW = Duration.ofSeconds(3);

    private final S3Service service;
    private final String name;
    private final StorageOptions options;
    private final Watchdog watchdog;
    private final Semaphore bufferMib = new Semaphore(BUFFER_MIB, true);
    private final AtomicInteger failingRequests = new AtomicInteger();
    private volatile boolean reached;

    private final Budget transfers;
    private final Budget cleanups;

    /** How long requests of one kind are repeated. Once one of them has given up, the others fail at once. */
    private static final class Budget {
        private final Duration limit;
        private volatile Optional<IOException> exhausted = Optional.empty();

        Budget(Duration limit) {
            this.limit = limit;
        }
    }

    S3Bucket(S3Service service, String name, StorageOptions options, Watchdog watchdog) {
        this.service = service;
        this.name = name;
        this.options = options;
        this.watchdog = watchdog;
        this.transfers = new Budget(options.timeout());
        this.cleanups = new Budget(min(options.timeout(), CLEANUP_TIMEOUT));
    }

    String name() {
        return name;
    }

    Semaphore bufferMib() {
        return bufferMib;
    }

    Path bufferDirectory() {
        return options.buffer();
    }

    Watchdog watchdog() {
        return watchdog;
    }

    /** Returns the value of the header for server-side encryption, or null. */
    String encryption() {
        return options.encryption()
                .map(value -> value.startsWith("aws:kms:") ? "aws:kms" : value)
                .orElse(null);
    }

    /** Returns the KMS key for server-side encryption, or null. */
    String encryptionKey() {
        return options.encryption()
                .filter(value -> value.startsWith("aws:kms:"))
                .map(value -> value.substring("aws:kms:".length()))
                .orElse(null);
    }

    String url(String key) {
        return "s3://" + name + "/" + key;
    }

    /** Returns whether a request is failing or stalled now. */
    boolean isUnavailable() {
        return failingRequests.get() > 0 || watchdog.longestIdle().compareTo(SLOW) > 0;
    }

    /**
     * Sends a request about a key. The request must be safe to repeat.
     *
     * @param permission the IAM action that it needs, for messages
     */
    <T> T call(String permission, String key, Function<S3Client, T> request) throws IOException {
        return send(permission, key, (s3, onProgress) -> request.apply(s3));
    }

    /** Like {@link #call}, for a request that only frees space. It gives up sooner. */
    <T> T cleanUp(String permission, String key, Function<S3Client, T> request) throws IOException {
        return retry(cleanups, () -> attempt(permission, key, (s3, onProgress) -> request.apply(s3)));
    }

    /** Like {@link #call}, for a request that reports the progress of its body. */
    <T> T send(String permission, String key, BiFunction<S3Client, Runnable, T> request) throws IOException {
        return retry(() -> attempt(permission, key, request));
    }

    /** Like {@link #call}, for a request on which the server may work for minutes. An attempt lasts up to the storage timeout. */
    <T> T callPatiently(String permission, String key, Function<S3Client, T> request) throws IOException {
        return retry(() ->
                attempt(permission, key, options.timeout(), onProgress -> request.apply(service.patientClient())));
    }

    /** Sends a request once. */
    <T> T attempt(String permission, String key, BiFunction<S3Client, Runnable, T> request) throws IOException {
        return attempt(permission, key, ATTEMPT_TIMEOUT, onProgress -> request.apply(service.client(), onProgress));
    }

    private <T> T attempt(String permission, String key, Duration timeout, Function<Runnable, T> request)
            throws IOException {
        try (Watchdog.Wait wait = watchdog.begin(url(key))) {
            Future<T> response = Watchdog.start(() -> request.apply(wait::onProgress));
            while (!Watchdog.await(response)) {
                if (wait.idle().compareTo(timeout) > 0) {
                    // No interrupt, because it would close the file of a part that the next attempt needs.
                    throw failure(
                            new SocketTimeoutException("no response for " + timeout.toSeconds() + " s"),
                            permission,
                            key);
                }
            }
            T result = Watchdog.resultOf(response);
            reached = true;
            return result;
        } catch (SdkException | UncheckedIOException e) {
            throw failure(e, permission, key);
        }
    }

    IOException failure(Exception cause, String permission, String key) {
        return S3Failure.of(cause, url(key), permission, service);
    }

    /** Repeats a step while it throws an {@link S3Failure} that may pass. */
    <T> T retry(Watchdog.Step<T> step) throws IOException {
        return retry(transfers, step);
    }

    private <T> T retry(Budget budget, Watchdog.Step<T> step) throws IOException {
        Optional<IOException> earlier = transfers.exhausted.or(() -> budget.exhausted);
        if (earlier.isPresent()) {
            throw new IOException(earlier.get().getMessage(), earlier.get());
        }
        long startNanos = System.nanoTime();
        try {
            return step.run();
        } catch (S3Failure first) {
            // A slow transfer is no outage, so the first attempt counts only with the time that a stall takes.
            long sinceNanos = Math.max(startNanos, System.nanoTime() - ATTEMPT_TIMEOUT.toNanos());
            failingRequests.incrementAndGet();
            try {
                return repeat(budget, step, first, sinceNanos);
            } finally {
                failingRequests.decrementAndGet();
            }
        }
    }

    private <T> T repeat(Budget budget, Watchdog.Step<T> step, S3Failure first, long sinceNanos) throws IOException {
        S3Failure last = first;
        for (Duration pause = FIRST_PAUSE; mayPass(last); pause = min(pause.multipliedBy(2), MAX_PAUSE)) {
            Duration limit = reached ? budget.limit : min(budget.limit, FIRST_CONTACT_TIMEOUT);
            Duration elapsed = Duration.ofNanos(System.nanoTime() - sinceNanos);
            if (elapsed.compareTo(limit) >= 0) {
                budget.exhausted = Optional.of(
                        new IOException(last.getMessage() + "; gave up after " + elapsed.toSeconds() + " s", last));
                throw budget.exhausted.get();
            }
            watchdog.notice("Retrying for up to "
                    + limit.minus(elapsed).plusMillis(999).toSeconds() + " s: " + last.getMessage() + ".");
            try {
                Thread.sleep(pause);
            } catch (InterruptedException e) {
                throw Watchdog.interrupted();
            }
            try {
                return step.run();
            } catch (S3Failure e) {
                last = e;
            }
        }
        throw last;
    }

    private boolean mayPass(S3Failure failure) {
        return switch (failure.kind()) {
            case TRANSIENT -> reached || service.configured() || failure.status() > 0;
            case MISCONFIGURED -> reached;
            case REFUSED -> false;
        };
    }

    private static Duration min(Duration first, Duration second) {
        return Collections.min(List.of(first, second));
    }
}
