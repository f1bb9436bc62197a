package io.slotkeeper.transfer.storage;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.NoSuchFileException;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Base64;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.Function;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.SdkException;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.NoSuchKeyException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/** A bucket, the client that reaches it, and the memory budget that all uploads share. */
final class S3Bucket {
    /** The buffer budget in MiB. Uploads wait for each other when their parts do not all fit into it. */
    static final int BUFFER_MIB = 64;

    private static final int NOT_FOUND = 404;

    private final S3Client client;
    private final String name;
    private final Semaphore bufferMib = new Semaphore(BUFFER_MIB, true);

    S3Bucket(S3Client client, String name) {
        this.client = client;
        this.name = name;
    }

    String name() {
        return name;
    }

    Semaphore bufferMib() {
        return bufferMib;
    }

    String url(String key) {
        return "s3://" + name + "/" + key;
    }

    /** Sends a request about a key. The SDK has already retried transient errors when this throws. */
    <T> T call(String key, Function<S3Client, T> request) throws IOException {
        try {
            return request.apply(client);
        } catch (NoSuchKeyException e) {
            NoSuchFileException missing = new NoSuchFileException(url(key));
            missing.initCause(e);
            throw missing;
        } catch (S3Exception e) {
            throw new IOException(describe(key, e), e);
        } catch (SdkException | UncheckedIOException e) {
            throw new IOException("the request for " + url(key) + " failed: " + e.getMessage(), e);
        }
    }

    private String describe(String key, S3Exception failure) {
        String code = Optional.ofNullable(failure.awsErrorDetails())
                .map(AwsErrorDetails::errorCode)
                .orElse("");
        if (failure.statusCode() == NOT_FOUND && code.equals("NoSuchBucket")) {
            return "the bucket " + name + " does not exist";
        }
        // The server's own text is left out because some servers repeat credentials in it.
        return "the storage refused the request for " + url(key) + " with HTTP "
                + (failure.statusCode() + " " + code).strip();
    }

    /** Stores an object in one request. */
    void put(String key, byte[] content, int length) throws IOException {
        String md5 = md5(content, length);
        call(key, s3 -> s3.putObject(put -> put.bucket(name).key(key).contentMD5(md5), body(content, length)));
    }

    /** Wraps the bytes without copying them. */
    static RequestBody body(byte[] content, int length) {
        return RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(content, 0, length), length, "application/octet-stream");
    }

    /** Returns the Content-MD5 header, the one integrity check that every S3-compatible server supports. */
    static String md5(byte[] content, int length) {
        try {
            MessageDigest digest = MessageDigest.getInstance("MD5");
            digest.update(content, 0, length);
            return Base64.getEncoder().encodeToString(digest.digest());
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("this Java runtime has no MD5", e);
        }
    }
}
