package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/**
 * Streams one object as a multipart upload. Used by one thread.
 *
 * <p>Normally it holds one part in memory, and the writer waits while that part is sent. A node that cannot send its RDB keeps
 * its fork alive and soon gives up, so the writer does not wait during an outage. The parts then queue up in temporary files
 * while the disk has room. Afterwards, the writer waits for two parts for each one that it adds, until the queue is empty.
 */
final class S3Upload extends Folder.Upload {
    private static final int MIB = 1 << 20;
    private static final int MIN_PART_MIB = 8;
    private static final int MAX_PART_MIB = 1024;
    /** The maximum number of parts that S3 allows. */
    private static final int MAX_PARTS = 10_000;

    private static final long POLL_MILLIS = 100;

    private final S3Bucket bucket;
    private final S3Writer object;
    private final int partMib;
    private final Deque<Queued> queue = new ArrayDeque<>();
    private final ExecutorService sender = Executors.newSingleThreadExecutor(task -> {
        Thread thread = new Thread(task, "upload");
        thread.setDaemon(true);
        return thread;
    });
    private Optional<S3Part> current = Optional.empty();
    private boolean multipart;

    private record Queued(S3Part part, Future<?> sent) {}

    S3Upload(S3Bucket bucket, String key, long expectedBytes) {
        this.bucket = bucket;
        this.object = new S3Writer(bucket, key);
        this.partMib = partMib(expectedBytes);
    }

    /** Returns the part size, which allows for an object of twice the expected size. All parts have the same size, as some servers require. */
    static int partMib(long expectedBytes) {
        return (int) Math.min(MAX_PART_MIB, Math.max(MIN_PART_MIB, 2 * expectedBytes / MAX_PARTS / MIB + 1));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            while (current.isEmpty()) {
                current = newPart();
            }
            S3Part part = current.get();
            int count = Math.min(length - done, partMib * MIB - part.size());
            part.append(bytes, offset + done, count);
            done += count;
            if (part.size() == partMib * MIB) {
                enqueue();
                awaitSent();
                awaitSent();
            }
        }
    }

    /** Returns room for the next part, or nothing after a short wait. */
    private Optional<S3Part> newPart() throws IOException {
        int permits = Math.min(partMib, S3Bucket.BUFFER_MIB);
        try {
            if (queue.isEmpty()
                    && bucket.bufferMib()
                            .tryAcquire(
                                    permits, bucket.isUnavailable() ? 0 : 10 * POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                return Optional.of(
                        S3Part.inMemory(partMib * MIB, () -> bucket.bufferMib().release(permits)));
            }
            if (queue.isEmpty() && !bucket.isUnavailable()) {
                return Optional.empty();
            }
            Optional<S3Part> file = S3Part.inFile(bucket.bufferDirectory(), partMib * MIB);
            if (file.isEmpty()) {
                bucket.watchdog()
                        .notice("Waiting for the storage, because " + bucket.bufferDirectory()
                                + " has no room to buffer the RDB.");
                TimeUnit.MILLISECONDS.sleep(POLL_MILLIS);
                awaitSent();
            }
            return file;
        } catch (InterruptedException e) {
            throw Watchdog.interrupted();
        }
    }

    private void enqueue() {
        S3Part part = current.orElseThrow();
        current = Optional.empty();
        multipart = true;
        queue.add(new Queued(part, sender.submit(() -> {
            try (part) {
                object.addPart(part);
                return part.size();
            }
        })));
    }

    /** Waits for the oldest part in the queue, unless the storage is unavailable. Throws if that part has failed. */
    private void awaitSent() throws IOException {
        while (!queue.isEmpty()) {
            Future<?> oldest = queue.getFirst().sent();
            if (oldest.isDone()) {
                Watchdog.resultOf(oldest);
                queue.removeFirst();
                return;
            }
            if (bucket.isUnavailable()) {
                return;
            }
            Watchdog.await(oldest);
        }
    }

    @Override
    public void commit() throws IOException {
        if (!multipart) {
            try (S3Part whole = current.orElseGet(() -> S3Part.inMemory(0, () -> {}))) {
                object.put(whole);
            }
            return;
        }
        if (current.isPresent()) {
            enqueue();
        }
        while (!queue.isEmpty()) {
            Watchdog.resultOf(queue.getFirst().sent());
            queue.removeFirst();
        }
        object.complete();
    }

    @Override
    public void close() {
        sender.shutdownNow();
        current.ifPresent(S3Part::close);
        current = Optional.empty();
        queue.forEach(queued -> queued.part().close());
        queue.clear();
        object.abort();
    }
}
