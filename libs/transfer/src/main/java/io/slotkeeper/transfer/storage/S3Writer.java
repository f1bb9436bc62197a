package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/** The requests that store one object, at once or in parts. Used by one thread at a time. */
final class S3Writer {
    private static final Logger LOG = LoggerFactory.getLogger(S3Writer.class);
    private static final String PUT = "s3:PutObject";
    private static final String WRITER = "slotkeeper-writer";

    private final S3Bucket bucket;
    private final String key;
    private final Map<String, String> metadata =
            Map.of(WRITER, UUID.randomUUID().toString());
    private final List<CompletedPart> parts = new ArrayList<>();
    private volatile Optional<String> uploadId = Optional.empty();

    private interface Storing {
        void send(Runnable onAttempt) throws IOException;
    }

    S3Writer(S3Bucket bucket, String key) {
        this.bucket = bucket;
        this.key = key;
    }

    /** Stores the whole object in one request. */
    void put(S3Part content) throws IOException {
        String md5 = content.md5();
        store(onAttempt -> bucket.send(PUT, key, (s3, onProgress) -> {
            onAttempt.run();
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

    void addPart(S3Part part) throws IOException {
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
    void complete() throws IOException {
        String id = uploadId.orElseThrow();
        store(onAttempt -> bucket.callPatiently(PUT, key, s3 -> {
            onAttempt.run();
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
    private void store(Storing request) throws IOException {
        AtomicInteger attempts = new AtomicInteger();
        try {
            request.send(attempts::incrementAndGet);
        } catch (IOException e) {
            if (attempts.get() < 2 || !isStored()) {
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
    void abort() {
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
