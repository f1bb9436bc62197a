package io.slotkeeper.system;

import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

import io.slotkeeper.admin.Json;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.local.ProcessReaper;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import software.amazon.awssdk.auth.credentials.AwsBasicCredentials;
import software.amazon.awssdk.auth.credentials.StaticCredentialsProvider;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.services.s3.S3Client;

/** A SeaweedFS server on loopback, with one bucket and one access key. */
final class S3Server implements AutoCloseable {
    /** The variable that names the {@code weed} program. */
    static final String PROGRAM = "TEST_S3_SERVER";

    static final String BUCKET = "backups";
    static final String SECRET = "made-up-s3-secret";

    private static final String ACCESS_KEY = "tester";
    private static final List<String> SERVICES = List.of("master", "volume", "filer", "s3");

    private final List<Integer> ports;
    private final Process process;
    private final S3Client client;

    /** Starts the server, or skips the test if it is not installed. */
    S3Server(Path directory) throws IOException {
        String program = System.getenv().getOrDefault(PROGRAM, "");
        assumeFalse(program.isEmpty(), "needs SeaweedFS: name its program `weed` in " + PROGRAM);
        ports = FreePorts.reserve(SERVICES.size());
        Map<String, Object> identity = Map.of(
                "name", ACCESS_KEY,
                "credentials", List.of(Map.of("accessKey", ACCESS_KEY, "secretKey", SECRET)),
                "actions", List.of("Admin", "Read", "Write", "List"));
        Path identities = Files.writeString(
                directory.resolve("identities.json"), Json.write(Map.of("identities", List.of(identity))));
        // Each service also listens on its port + 10000, which FreePorts reserves too.
        process = ProcessReaper.start(new ProcessBuilder(
                        program,
                        "server",
                        "-dir=" + directory,
                        "-ip=127.0.0.1",
                        "-ip.bind=127.0.0.1",
                        "-master.telemetry=false",
                        "-master.port=" + ports.get(0),
                        "-volume.port=" + ports.get(1),
                        "-filer.port=" + ports.get(2),
                        "-master.volumeSizeLimitMB=256",
                        "-volume.max=100",
                        "-s3",
                        "-s3.port=" + ports.get(3),
                        "-s3.port.iceberg=0",
                        "-s3.config=" + identities,
                        "-s3.localSocket=" + directory.resolve("s3.sock"),
                        "-filer.localSocket=" + directory.resolve("filer.sock"))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("weed.log").toFile()));
        client = S3Client.builder()
                .endpointOverride(URI.create(endpoint()))
                .region(Region.US_EAST_1)
                .forcePathStyle(true)
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .credentialsProvider(StaticCredentialsProvider.create(AwsBasicCredentials.create(ACCESS_KEY, SECRET)))
                .build();
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .until(() -> client.listBuckets().buckets().isEmpty());
        client.createBucket(create -> create.bucket(BUCKET));
        // The volume server registers later than the S3 gateway starts.
        await().atMost(Duration.ofMinutes(1))
                .ignoreExceptions()
                .untilAsserted(
                        () -> client.putObject(put -> put.bucket(BUCKET).key("ready"), RequestBody.fromString("yes")));
    }

    private String endpoint() {
        return "http://127.0.0.1:" + ports.get(3);
    }

    /** Returns the environment variables that point a command at this server. */
    Map<String, String> environment() {
        return Map.of(
                "AWS_ENDPOINT_URL",
                endpoint(),
                "AWS_REGION",
                "us-east-1",
                "AWS_ACCESS_KEY_ID",
                ACCESS_KEY,
                "AWS_SECRET_ACCESS_KEY",
                SECRET);
    }

    S3Client client() {
        return client;
    }

    List<String> keys(String prefix) {
        return client.listObjectsV2(list -> list.bucket(BUCKET).prefix(prefix)).contents().stream()
                .map(object -> object.key())
                .toList();
    }

    @Override
    public void close() throws IOException {
        client.close();
        process.destroyForcibly().onExit().join();
        for (int i = 0; i < SERVICES.size(); i++) {
            // No option moves these sockets.
            Files.deleteIfExists(Path.of(
                    "/tmp/seaweedfs-" + SERVICES.get(i) + "-grpc-" + (ports.get(i) + FreePorts.BUS_OFFSET) + ".sock"));
        }
        ports.forEach(FreePorts::release);
    }
}
