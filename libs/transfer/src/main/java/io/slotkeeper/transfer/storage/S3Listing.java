package io.slotkeeper.transfer.storage;

import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import software.amazon.awssdk.services.s3.model.CommonPrefix;
import software.amazon.awssdk.services.s3.model.ListObjectsResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Object;

/** Lists the names that start with a prefix. It uses version 1 of the request on servers that refuse or ignore version 2. */
final class S3Listing {
    private static final String LIST = "s3:ListBucket";
    private static final Set<Integer> UNSUPPORTED = Set.of(400, 405, 501);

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
            if (!pages.readVersion2()) {
                pages.readVersion1();
            }
        } catch (NoSuchFileException e) {
            // Servers on a file system answer like this for a prefix without objects.
            if (!pages.listing.isEmpty()) {
                throw e;
            }
        }
        return pages.listing;
    }

    private boolean readVersion2() throws IOException {
        String next = null;
        do {
            String token = next;
            ListObjectsV2Response page;
            try {
                page = bucket.call(
                        LIST,
                        prefix,
                        s3 -> s3.listObjectsV2(list -> list.bucket(bucket.name())
                                .prefix(prefix)
                                .delimiter("/")
                                .continuationToken(token)));
            } catch (S3Failure e) {
                if (UNSUPPORTED.contains(e.status())) {
                    return false;
                }
                throw e;
            }
            add(page.contents(), page.commonPrefixes());
            if (!Boolean.TRUE.equals(page.isTruncated())) {
                return true;
            }
            next = page.nextContinuationToken();
        } while (next != null);
        return false;
    }

    private void readVersion1() throws IOException {
        for (String next = ""; ; ) {
            String marker = next.isEmpty() ? null : next;
            ListObjectsResponse page = bucket.call(
                    LIST,
                    prefix,
                    s3 -> s3.listObjects(list -> list.bucket(bucket.name())
                            .prefix(prefix)
                            .delimiter("/")
                            .marker(marker)));
            add(page.contents(), page.commonPrefixes());
            if (!Boolean.TRUE.equals(page.isTruncated())) {
                return;
            }
            next = page.nextMarker() != null
                    ? page.nextMarker()
                    : Stream.concat(
                                    page.contents().stream().map(S3Object::key),
                                    page.commonPrefixes().stream().map(CommonPrefix::prefix))
                            .max(String::compareTo)
                            .orElse("");
            if (next.isEmpty() || next.equals(marker)) {
                throw new IOException("the storage returns only a part of the listing of " + bucket.url(prefix));
            }
        }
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
