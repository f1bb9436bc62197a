package io.slotkeeper.transfer.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.AccessDeniedException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class S3StorageTest {
    private static final int MIB = 1 << 20;

    @TempDir
    Path buffer;

    private final List<String> messages = new CopyOnWriteArrayList<>();
    private FakeS3 s3;
    private Storage storage;

    @BeforeEach
    void start() throws IOException {
        s3 = new FakeS3();
        storage = storage(Duration.ofMinutes(1));
    }

    @AfterEach
    void stop() {
        storage.close();
        s3.close();
    }

    private Storage storage(Duration timeout) {
        return new Storage(
                new StorageOptions(
                        Map.of("AWS_ACCESS_KEY_ID", "id", "AWS_SECRET_ACCESS_KEY", "secret", "AWS_REGION", "us-east-1"),
                        Optional.of(s3.endpoint() + "/"),
                        Optional.empty(),
                        Optional.of("aws:kms:alias/backups"),
                        timeout,
                        buffer),
                messages::add);
    }

    private Folder folder() throws IOException {
        return storage.folder("s3://bucket/redis");
    }

    private static byte[] random(int size) {
        byte[] bytes = new byte[size];
        new Random(size).nextBytes(bytes);
        return bytes;
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("full")
    void anOutageDoesNotHoldUpTheWriterOfAnUpload(boolean silent) throws IOException {
        byte[] content = random(27 * MIB);
        CountDownLatch over = new CountDownLatch(1);
        s3.fault = exchange -> {
            if (silent) {
                over.await();
            }
            return over.getCount() > 0 && FakeS3.refuse(exchange, 503, "SlowDown");
        };

        try (Folder.Upload upload = folder().create("s1.rdb", content.length)) {
            upload.write(content);
            over.countDown();
            upload.commit();
        }

        assertThat(s3.objects.get("redis/s1.rdb")).isEqualTo(content);
        assertThat(buffer).isEmptyDirectory();
    }

    @Test
    void anUploadSucceedsIfOnlyTheLastResponseIsLost() throws IOException {
        AtomicBoolean lost = new AtomicBoolean();
        s3.fault = exchange -> {
            if (exchange.getRequestMethod().equals("POST")
                    && exchange.getRequestURI().getQuery().contains("uploadId")
                    && !lost.getAndSet(true)) {
                s3.execute(exchange);
                return FakeS3.refuse(exchange, 504, "GatewayTimeout");
            }
            return false;
        };

        try (Folder.Upload upload = folder().create("s1.rdb", 0)) {
            upload.write(new byte[9 * MIB]);
            upload.commit();
        }

        assertThat(s3.objects.get("redis/s1.rdb")).hasSize(9 * MIB);
        assertThat(messages).singleElement().asString().contains("Retrying for up to", "HTTP 504");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aDownloadContinuesAtTheSameByte(boolean ignoresRanges) throws IOException {
        byte[] content = random(MIB);
        s3.objects.put("redis/s1.rdb", content);
        s3.ignoresRanges = ignoresRanges;
        AtomicBoolean broken = new AtomicBoolean();
        s3.fault = exchange -> {
            if (broken.getAndSet(true)) {
                return false;
            }
            exchange.sendResponseHeaders(s3.execute(exchange).status, content.length);
            exchange.getResponseBody().write(content, 0, content.length / 3);
            exchange.getResponseBody().flush();
            throw new IOException("the connection breaks");
        };

        try (InputStream in = folder().read("s1.rdb")) {
            assertThat(in.readAllBytes()).isEqualTo(content);
        }
    }

    @Test
    void aLastingOutageEndsAtTheTimeout() {
        storage = storage(Duration.ofSeconds(1));
        s3.fault = exchange -> FakeS3.refuse(exchange, 503, "ServiceUnavailable");

        assertThatThrownBy(() -> folder().list())
                .hasMessageContaining("HTTP 503")
                .hasMessageContaining("gave up after");
    }

    @Test
    void aServerThatStopsReadingEndsTheWorkAtTheTimeout() {
        storage = storage(Duration.ofSeconds(1));
        s3.fault = exchange -> {
            new CountDownLatch(1).await();
            return true;
        };

        assertThatThrownBy(() -> storage.watchdog().supervise(() -> {
                    folder().write("large", new byte[16 * MIB]);
                    return true;
                }))
                .hasMessageContaining("s3://bucket/redis/large has not responded");
    }

    @Test
    void aDenialNamesThePermissionAndIsNotRepeated() {
        s3.fault = exchange -> FakeS3.refuse(exchange, 403, "AccessDenied");

        assertThatThrownBy(() -> folder().delete("s1.rdb"))
                .isInstanceOf(AccessDeniedException.class)
                .hasMessageContaining("s3:DeleteObject");
        assertThat(messages).isEmpty();
    }

    @Test
    void aClaimWorksWithCredentialsThatMayOnlyWriteEncryptedObjects() throws IOException {
        s3.fault = exchange -> !"alias/backups"
                        .equals(exchange.getRequestHeaders().getFirst("x-amz-server-side-encryption-aws-kms-key-id"))
                && FakeS3.refuse(exchange, 403, "AccessDenied");

        try (Folder.Claim claim = folder().claim("marker")) {
            claim.requireHeld();
        }

        assertThat(s3.objects).containsOnlyKeys("redis/marker");
    }

    @Test
    void deletingAMissingObjectSucceedsAlthoughTheServerReportsIt() throws IOException {
        folder().delete("absent");

        assertThat(messages).isEmpty();
    }

    @Test
    void aListingHasAllPages() throws IOException {
        List.of("redis/a", "redis/b/c", "redis/d", "redis2/e").forEach(key -> s3.objects.put(key, new byte[1]));

        Folder.Listing listing = folder().list();

        assertThat(listing.files()).containsOnlyKeys("a", "d");
        assertThat(listing.folders()).containsExactly("b");
    }

    @Test
    void aListingThatCannotBeContinuedIsAnError() {
        List.of("redis/a", "redis/b").forEach(key -> s3.objects.put(key, new byte[1]));
        s3.hasOnlyListVersion1 = true;

        assertThatThrownBy(() -> folder().list()).hasMessageContaining("must support ListObjectsV2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"s3://bucket/a/b/", " S3://bucket//a///b\r", "s3a://bucket/./a/c/../b"})
    void aLocationIsReadLikeAPath(String location) throws IOException {
        assertThat(storage.folder(location)).hasToString("s3://bucket/a/b");
    }

    @Test
    void aPrefixThatTheServerReportsAsMissingIsEmpty() throws IOException {
        s3.fault = exchange -> FakeS3.refuse(exchange, 404, "NoSuchKey");

        assertThat(folder().list().isEmpty()).isTrue();
    }

    @Test
    void aLiteralKeyThatHoldsBackupsStaysInUse() throws IOException {
        s3.objects.put("a//b/manifest.json", new byte[1]);

        assertThat(storage.folder("s3://bucket/a//b").list().files()).containsOnlyKeys("manifest.json");
    }

    @Test
    void aTildeAndAFileUrlNameDirectories() {
        try (Storage local = new Storage(StorageOptions.of(Map.of("HOME", "/home/redis")), messages::add)) {
            assertThat(local.path("~/backups")).contains(Path.of("/home/redis/backups"));
            assertThat(local.path("file:///var/backups")).contains(Path.of("/var/backups"));
        }
    }
}
