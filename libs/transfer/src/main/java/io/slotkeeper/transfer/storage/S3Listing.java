package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.TreeMap;
import java.util.TreeSet;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Lists the names that start with a prefix. */
final class S3Listing {
    private static final String LIST = "s3:ListBucket";

    private final S3Bucket bucket;
    private final String prefix;
    private final Folder.Listing listing = new Folder.Listing(new TreeMap<>(), new TreeSet<>());

    private S3Listing(S3Bucket bucket, String prefix) {
        this.bucket = bucket;
        this.prefix = prefix;
    }

    /** Returns the objects and folders up to the next slash, named without the prefix. */
    static Folder.Listing of(S3Bucket bucket, String prefix) throws IOException {
        S3Listing pages = new S3Listing(bucket, prefix);
        try {
            pages.read();
        } catch (NoSuchFileException e) {
            // Servers on a file system answer like this for a prefix without objects.
            if (!pages.listing.isEmpty()) {
                throw e;
            }
        }
        return pages.listing;
    }

    /** The SDK's paginator would end silently at a truncated page without a token. */
    private void read() throws IOException {
        String next = null;
        do {
            String token = next;
            ListObjectsV2Response page = bucket.call(
                    LIST,
                    prefix,
                    s3 -> s3.listObjectsV2(list -> list.bucket(bucket.name())
                            .prefix(prefix)
                            .delimiter("/")
                            .continuationToken(token)));
            add(page.contents(), page.commonPrefixes());
            if (!Boolean.TRUE.equals(page.isTruncated())) {
                return;
            }
            next = page.nextContinuationToken();
        } while (next != null);
        throw new IOException("the storage returns only a part of the listing of " + bucket.url(prefix)
                + "; it must support ListObjectsV2");
    }

    private void add(List<S3Object> objects, List<CommonPrefix> folders) {
        objects.stream()
                .filter(object -> object.key().startsWith(prefix))
                .forEach(object -> listing.files().put(object.key().substring(prefix.length()), object.size()));
        folders.stream()
                .map(CommonPrefix::prefix)
                .filter(folder -> folder.startsWith(prefix))
                .forEach(folder ->
                        listing.folders().add(folder.substring(prefix.length()).replace("/", "")));
    }
}
