package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.model.CompletedPart;
import software.amazon.awssdk.services.s3.model.UploadPartRequest;

/** Streams one object as a multipart upload. It holds one part in memory, and only while that part is filled and sent. */
final class S3Upload extends Folder.Upload {
    private static final Logger LOG = LoggerFactory.getLogger(S3Upload.class);
    private static final int MIB = 1 << 20;
    private static final int MIN_PART_MIB = 8;
    private static final int MAX_PART_MIB = 1024;
    /** The maximum number of parts that S3 allows. */
    private static final int MAX_PARTS = 10_000;

    private static final byte[] NO_BUFFER = {};

    private final S3Bucket bucket;
    private final String key;
    private final int partMib;
    private final List<CompletedPart> parts = new ArrayList<>();
    private Optional<String> uploadId = Optional.empty();
    private byte[] buffer = NO_BUFFER;
    private int filled;

    S3Upload(S3Bucket bucket, String key, long expectedBytes) {
        this.bucket = bucket;
        this.key = key;
        this.partMib = partMib(expectedBytes);
    }

    /**
     * Returns the part size, which allows for an object of twice the expected size. All parts have the same size, as
     * some servers require.
     */
    static int partMib(long expectedBytes) {
        return (int) Math.min(MAX_PART_MIB, Math.max(MIN_PART_MIB, 2 * expectedBytes / MAX_PARTS / MIB + 1));
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        for (int done = 0; done < length; ) {
            if (buffer.length == 0) {
                acquireBuffer();
            }
            int count = Math.min(length - done, buffer.length - filled);
            System.arraycopy(bytes, offset + done, buffer, filled, count);
            filled += count;
            done += count;
            if (filled == buffer.length) {
                sendPart();
            }
        }
    }

    private void acquireBuffer() throws InterruptedIOException {
        try {
            bucket.bufferMib().acquire(permits());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new InterruptedIOException("the upload of " + bucket.url(key) + " was interrupted");
        }
        buffer = new byte[partMib * MIB];
    }

    private void releaseBuffer() {
        if (buffer.length > 0) {
            buffer = NO_BUFFER;
            filled = 0;
            bucket.bufferMib().release(permits());
        }
    }

    private int permits() {
        return Math.min(partMib, S3Bucket.BUFFER_MIB);
    }

    private void sendPart() throws IOException {
        if (uploadId.isEmpty()) {
            uploadId = Optional.of(bucket.call(
                            key,
                            s3 -> s3.createMultipartUpload(
                                    create -> create.bucket(bucket.name()).key(key)))
                    .uploadId());
        }
        int number = parts.size() + 1;
        UploadPartRequest request = UploadPartRequest.builder()
                .bucket(bucket.name())
                .key(key)
                .uploadId(uploadId.orElseThrow())
                .partNumber(number)
                .contentMD5(S3Bucket.md5(buffer, filled))
                .build();
        String tag = bucket.call(key, s3 -> s3.uploadPart(request, S3Bucket.body(buffer, filled)))
                .eTag();
        parts.add(CompletedPart.builder().partNumber(number).eTag(tag).build());
        releaseBuffer();
    }

    @Override
    public void commit() throws IOException {
        if (uploadId.isEmpty()) {
            bucket.put(key, buffer, filled);
            releaseBuffer();
            return;
        }
        if (filled > 0) {
            sendPart();
        }
        bucket.call(
                key,
                s3 -> s3.completeMultipartUpload(complete -> complete.bucket(bucket.name())
                        .key(key)
                        .uploadId(uploadId.orElseThrow())
                        .multipartUpload(upload -> upload.parts(parts))));
        uploadId = Optional.empty();
    }

    @Override
    public void close() {
        releaseBuffer();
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
        bucket.call(
                key,
                s3 -> s3.abortMultipartUpload(
                        abort -> abort.bucket(bucket.name()).key(key).uploadId(uploadId)));
    }
}
