package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.Arrays;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.UUID;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.MultipartUpload;

/**
 * The objects below a prefix.
 *
 * @param prefix empty or ending with a slash, except for {@link #entries}
 */
record S3Folder(S3Bucket bucket, String prefix) implements Folder {
    private static final Logger LOG = LoggerFactory.getLogger(S3Folder.class);

    @Override
    public Folder child(String name) {
        return new S3Folder(bucket, prefix + name + "/");
    }

    @Override
    public Listing list() throws IOException {
        Listing listing = entries();
        // Web consoles and some servers list a folder as an entry with the name of the prefix.
        listing.files().remove("");
        listing.folders().remove("");
        return listing;
    }

    /** Returns the objects and folders that start with the prefix, up to the next slash, named without the prefix. */
    Listing entries() throws IOException {
        Listing listing = new Listing(new TreeMap<>(), new TreeSet<>());
        try {
            // The SDK's paginator would end silently at a truncated page without a token.
            ListObjectsV2Response page = addPage(listing, null);
            while (Boolean.TRUE.equals(page.isTruncated())) {
                if (page.nextContinuationToken() == null) {
                    throw new IOException("the storage returns only a part of the listing of " + bucket.url(prefix)
                            + "; it must support ListObjectsV2");
                }
                page = addPage(listing, page.nextContinuationToken());
            }
        } catch (NoSuchFileException e) {
            // Servers on a file system answer like this for a prefix without objects.
            if (!listing.isEmpty()) {
                throw e;
            }
        }
        return listing;
    }

    private ListObjectsV2Response addPage(Listing listing, String token) throws IOException {
        ListObjectsV2Response page = bucket.call(
                "s3:ListBucket",
                prefix,
                s3 -> s3.listObjectsV2(list ->
                        list.bucket(bucket.name()).prefix(prefix).delimiter("/").continuationToken(token)));
        page.contents().stream()
                .filter(object -> object.key().startsWith(prefix))
                .forEach(object -> listing.files().put(relative(object.key()), object.size()));
        page.commonPrefixes().stream()
                .filter(folder -> folder.prefix().startsWith(prefix))
                .forEach(folder ->
                        listing.folders().add(relative(folder.prefix()).replace("/", "")));
        return page;
    }

    private String relative(String key) {
        return key.substring(prefix.length());
    }

    @Override
    public InputStream read(String name) throws IOException {
        return new S3Download(bucket, prefix + name);
    }

    @Override
    public void write(String name, byte[] content) throws IOException {
        try (S3Part part = S3Part.inMemory(content.length, () -> {})) {
            part.append(content, 0, content.length);
            new S3Upload(bucket, prefix + name, content.length).put(part);
        }
    }

    @Override
    public Upload create(String name, long expectedBytes) {
        return new S3Upload(bucket, prefix + name, expectedBytes);
    }

    @Override
    public void delete(String name) throws IOException {
        String key = prefix + name;
        try {
            bucket.cleanUp(
                    "s3:DeleteObject",
                    key,
                    s3 -> s3.deleteObject(delete -> delete.bucket(bucket.name()).key(key)));
        } catch (IOException e) {
            // Amazon S3 reports success for a missing object, but other servers do not.
            if (!S3Failure.isNotFound(e)) {
                throw e;
            }
        }
    }

    /**
     * Aborts the incomplete uploads. A failure is only logged, because many policies deny these requests and leave the
     * job to a lifecycle rule.
     */
    @Override
    public void abortUploads() {
        try {
            List<MultipartUpload> uploads =
                    bucket.cleanUp(
                            "s3:ListBucketMultipartUploads",
                            prefix,
                            s3 -> s3
                                    .listMultipartUploadsPaginator(
                                            list -> list.bucket(bucket.name()).prefix(prefix))
                                    .uploads()
                                    .stream()
                                    .toList());
            for (MultipartUpload upload : uploads) {
                if (upload.key().startsWith(prefix) && !relative(upload.key()).contains("/")) {
                    S3Upload.abort(bucket, upload.key(), upload.uploadId());
                }
            }
        } catch (IOException e) {
            LOG.warn("Incomplete uploads in {} were not removed: {}", this, e.getMessage());
        }
    }

    /** Deletes the entry for the prefix, which servers that store objects in a file system keep. */
    @Override
    public void removeIfEmpty() throws IOException {
        try {
            if (!prefix.isEmpty() && list().isEmpty()) {
                delete("");
            }
        } catch (S3Failure e) {
            LOG.debug("The server refuses to delete the entry for {}", this, e);
        }
    }

    /** S3 has no locks, so the latest claim wins. An earlier owner finds out when it checks its claim. */
    @Override
    public Claim claim(String marker) throws IOException {
        byte[] token = UUID.randomUUID().toString().getBytes(StandardCharsets.US_ASCII);
        write(marker, token);
        return new Claim() {
            @Override
            public void requireHeld() throws IOException {
                try (InputStream current = read(marker)) {
                    if (!Arrays.equals(token, current.readNBytes(token.length))) {
                        throw new IOException("a later backup has taken over " + S3Folder.this);
                    }
                } catch (NoSuchFileException e) {
                    throw new IOException("another process has removed the files in " + S3Folder.this, e);
                } catch (AccessDeniedException e) {
                    LOG.debug("The credentials may only write, so the claim on {} is not checked", S3Folder.this, e);
                }
            }

            @Override
            public void close() {
                // There is no lock to release.
            }
        };
    }

    @Override
    public boolean hasLocks() {
        return false;
    }

    @Override
    public ClaimState claimState(String marker) {
        return ClaimState.UNKNOWN;
    }

    @Override
    public String toString() {
        return bucket.url(prefix).replaceFirst("/$", "");
    }
}
