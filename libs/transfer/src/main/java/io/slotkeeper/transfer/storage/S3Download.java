package io.slotkeeper.transfer.storage;

import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * Streams one object, and continues at the same byte after a broken connection. Servers close idle connections, and a restore stops
 * reading while it waits for a failover.
 */
final class S3Download extends InputStream {
    private static final int MAX_ATTEMPTS = 5;

    private final S3Bucket bucket;
    private final String key;
    private final String tag;
    private final long size;
    private ResponseInputStream<GetObjectResponse> response;
    private long position;

    S3Download(S3Bucket bucket, String key) throws IOException {
        this.bucket = bucket;
        this.key = key;
        this.response = bucket.call(
                key, s3 -> s3.getObject(get -> get.bucket(bucket.name()).key(key)));
        this.tag = response.response().eTag();
        this.size = response.response().contentLength();
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : one[0] & 0xff;
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        if (position == size) {
            return -1;
        }
        for (int attempt = 1; ; attempt++) {
            try {
                int count = response.read(bytes, offset, length);
                if (count < 0) {
                    throw new EOFException("the connection closed after " + position + " of " + size + " bytes");
                }
                position += count;
                return count;
            } catch (IOException | SdkException e) {
                if (attempt == MAX_ATTEMPTS) {
                    throw new IOException("the download of " + bucket.url(key) + " failed: " + e.getMessage(), e);
                }
                reconnect();
            }
        }
    }

    /**
     * Resumes the download at the current position. The entity tag makes the request fail if the object has been
     * replaced.
     */
    private void reconnect() throws IOException {
        response.abort();
        response = bucket.call(
                key,
                s3 -> s3.getObject(
                        get -> get.bucket(bucket.name()).key(key).ifMatch(tag).range("bytes=" + position + "-")));
    }

    @Override
    public void close() throws IOException {
        if (position < size) {
            response.abort();
        } else {
            response.close();
        }
    }
}
