package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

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
    private static final Logger LOG = LoggerFactory.getLogger(S3Upload.class);
    private static final String PUT = "s3:PutObject";
    private static final String WRITER = "slotkeeper-writer";

    private final S3Bucket bucket;
    private final String key;
    private final int partMib;
    private final Deque<Queued> queue = new ArrayDeque<>();
    private final ExecutorService sender = Executors.newSingleThreadExecutor(
            Thread.ofPlatform().name("upload").daemon().factory());
    private Optional<S3Part> current = Optional.empty();
    private boolean multipart;

    /** Identifies this writer, so that it can recognize its object after a lost response. */
    private final Map<String, String> metadata =
            Map.of(WRITER, UUID.randomUUID().toString());

    private final List<CompletedPart> parts = new ArrayList<>();
    private volatile Optional<String> uploadId = Optional.empty();
    private final AtomicInteger storeAttempts = new AtomicInteger();

    private record Queued(S3Part part, Future<?> sent) {}

    S3Upload(S3Bucket bucket, String key, long expectedBytes) {
        this.bucket = bucket;
        this.key = key;
        // The size allows for an object of twice the expected size. Some servers require parts of equal size.
        this.partMib = Math.clamp(2 * expectedBytes / MAX_PARTS / MIB + 1, MIN_PART_MIB, MAX_PART_MIB);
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
                addPart(part);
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
                put(whole);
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
        complete();
    }

    @Override
    public void close() {
        sender.shutdownNow();
        current.ifPresent(S3Part::close);
        current = Optional.empty();
        queue.forEach(queued -> queued.part().close());
        queue.clear();
        abort();
    }

    /** Stores the whole object in one request. */
    void put(S3Part content) throws IOException {
        String md5 = content.md5();
        store(() -> bucket.send(PUT, key, (s3, onProgress) -> {
            storeAttempts.incrementAndGet();
            return s3.putObject(
                    put -> put.bucket(bucket.name())
                            .key(key)
                            .contentMD5(md5)
                            .metadata(metadata)
                            .serverSideEncryption(bucket.encryption())
                            .ssekmsKeyId(bucket.encryptionKey()),
                    content.body(onProgress));
        }));
    }

    private void addPart(S3Part part) throws IOException {
        if (uploadId.isEmpty()) {
            uploadId = Optional.of(bucket.call(
                            PUT,
                            key,
                            s3 -> s3.createMultipartUpload(create -> create.bucket(bucket.name())
                                    .key(key)
                                    .metadata(metadata)
                                    .serverSideEncryption(bucket.encryption())
                                    .ssekmsKeyId(bucket.encryptionKey())))
                    .uploadId());
        }
        UploadPartRequest request = UploadPartRequest.builder()
                .bucket(bucket.name())
                .key(key)
                .uploadId(uploadId.orElseThrow())
                .partNumber(parts.size() + 1)
                .contentMD5(part.md5())
                .build();
        String tag = bucket.send(PUT, key, (s3, onProgress) -> s3.uploadPart(request, part.body(onProgress)))
                .eTag();
        parts.add(CompletedPart.builder()
                .partNumber(request.partNumber())
                .eTag(tag)
                .build());
    }

    /** Joins the parts into the object. */
    private void complete() throws IOException {
        String id = uploadId.orElseThrow();
        store(() -> bucket.callPatiently(PUT, key, s3 -> {
            storeAttempts.incrementAndGet();
            return s3.completeMultipartUpload(complete -> complete.bucket(bucket.name())
                    .key(key)
                    .uploadId(id)
                    .multipartUpload(upload -> upload.parts(parts)));
        }));
        uploadId = Optional.empty();
    }

    /**
     * Sends the request that makes the object visible. If only the response was lost, the repeated request is refused: the
     * upload no longer exists, or the bucket forbids overwriting.
     */
    private void store(Watchdog.Action request) throws IOException {
        try {
            request.run();
        } catch (IOException e) {
            if (storeAttempts.get() < 2 || !isStored()) {
                throw e;
            }
        }
    }

    private boolean isStored() {
        try {
            return bucket.call(
                            "s3:GetObject",
                            key,
                            s3 -> s3.headObject(
                                    head -> head.bucket(bucket.name()).key(key)))
                    .metadata()
                    .containsValue(metadata.get(WRITER));
        } catch (IOException e) {
            LOG.debug("Cannot tell whether {} was stored", bucket.url(key), e);
            return false;
        }
    }

    /** Frees the parts of an upload that was not completed. */
    private void abort() {
        try {
            if (uploadId.isPresent()) {
                abort(bucket, key, uploadId.get());
            }
        } catch (IOException e) {
            LOG.debug("The incomplete upload of {} remains until the folder is cleaned up", bucket.url(key), e);
        }
        uploadId = Optional.empty();
    }

    static void abort(S3Bucket bucket, String key, String uploadId) throws IOException {
        bucket.cleanUp(
                "s3:AbortMultipartUpload",
                key,
                s3 -> s3.abortMultipartUpload(
                        abort -> abort.bucket(bucket.name()).key(key).uploadId(uploadId)));
    }
}
