package io.slotkeeper.transfer.storage;

import java.io.EOFException;
import java.io.IOException;
import java.util.Objects;
import java.util.Optional;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;

/**
 * Streams one object, and continues at the same byte after a broken connection or an outage. Servers also close idle
 * connections, and a restore stops reading while it waits for a failover.
 */
final class S3Download extends BulkInput {
    private static final String GET = "s3:GetObject";

    private final S3Bucket bucket;
    private final String key;
    private final String tag;
    /** Empty if the server streams the object without its length. */
    private final Optional<Long> size;

    private Optional<ResponseInputStream<GetObjectResponse>> response;
    /** The position of the next byte to return. */
    private long position;
    /** The position of the response's next byte. It is behind if the server has ignored the range. */
    private long received;

    private boolean ended;

    S3Download(S3Bucket bucket, String key) throws IOException {
        this.bucket = bucket;
        this.key = key;
        ResponseInputStream<GetObjectResponse> first = bucket.call(
                GET, key, s3 -> s3.getObject(get -> get.bucket(bucket.name()).key(key)));
        this.response = Optional.of(first);
        this.tag = first.response().eTag();
        this.size = Optional.ofNullable(first.response().contentLength());
    }

    @Override
    public int read(byte[] bytes, int offset, int length) throws IOException {
        ended |= size.equals(Optional.of(position));
        if (ended || length == 0) {
            return ended ? -1 : 0;
        }
        int count = bucket.retry(() -> readOnce(bytes, offset, length));
        ended = count < 0;
        position += Math.max(0, count);
        return count;
    }

    private int readOnce(byte[] bytes, int offset, int length) throws IOException {
        if (response.isEmpty()) {
            reconnect();
        }
        ResponseInputStream<GetObjectResponse> in = response.orElseThrow();
        try {
            while (received < position) {
                if (receive(in, bytes, offset, (int) Math.min(length, position - received)) < 0) {
                    throw closedEarly();
                }
            }
            int count = receive(in, bytes, offset, length);
            if (count < 0 && size.isPresent()) {
                throw closedEarly();
            }
            return count;
        } catch (IOException | SdkException e) {
            abort();
            throw bucket.failure(e, GET, key);
        }
    }

    private int receive(ResponseInputStream<GetObjectResponse> in, byte[] bytes, int offset, int length)
            throws IOException {
        int count = bucket.watchdog().call(bucket.url(key), () -> in.read(bytes, offset, length));
        received += Math.max(0, count);
        return count;
    }

    private EOFException closedEarly() {
        return new EOFException("the connection closed after " + received + " bytes");
    }

    private void reconnect() throws IOException {
        String range = "bytes=" + position + "-";
        ResponseInputStream<GetObjectResponse> next = bucket.attempt(
                GET,
                key,
                (s3, onProgress) ->
                        s3.getObject(get -> get.bucket(bucket.name()).key(key).range(range)));
        response = Optional.of(next);
        received = next.response().contentRange() == null ? 0 : position;
        if (!Objects.equals(tag, next.response().eTag())) {
            abort();
            throw new IOException(bucket.url(key) + " was replaced during the download");
        }
    }

    private void abort() {
        response.ifPresent(ResponseInputStream::abort);
        response = Optional.empty();
    }

    @Override
    public void close() throws IOException {
        if (response.isPresent() && (ended || size.equals(Optional.of(position)))) {
            response.get().close();
        } else {
            abort();
        }
    }
}
