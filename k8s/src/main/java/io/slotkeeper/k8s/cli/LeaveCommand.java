package io.slotkeeper.k8s.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.slotkeeper.admin.ClientAccess;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Implements {@code slotkeeper leave}, the preStop hook of a Redis pod.
 *
 * <p>The command drains the pod's node. It retries, because a replica may still be catching up or the coordinators may
 * be electing a leader. It gives up after the timeout.
 */
@Command(
        name = "leave",
        mixinStandardHelpOptions = true,
        sortOptions = false,
        description = "Drains a node before it is stopped, and retries until the timeout. Intended as"
                + " the preStop hook of a pod. Exits with code 1 if the node may still be a primary.")
final class LeaveCommand implements Callable<Integer> {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final long RETRY_DELAY_NANOS = TimeUnit.MILLISECONDS.toNanos(300);
    private static final int NOT_FOUND = 404;
    /**
     * The command gives up if no coordinator answers for this long. The coordinators are then stopping too, or could
     * not complete a switchover in time.
     */
    private static final Duration UNREACHABLE_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration RESPONSE_TIMEOUT = Duration.ofSeconds(10);

    @Spec
    CommandSpec spec;

    @Option(names = "--name", paramLabel = "NAME", required = true, description = "Agent name or node ID of the node.")
    String name;

    @Option(
            names = "--coordinator",
            paramLabel = "URL",
            split = ",",
            required = true,
            description = "URL of a coordinator. Repeat the flag or give a"
                    + " comma-separated list; if one is down, the next is tried.")
    List<URI> coordinators;

    @Option(
            names = "--api-token-file",
            paramLabel = "FILE",
            description = "File that contains the API token on one line. Default: SLOTKEEPER_API_TOKEN, or no token.")
    Path apiTokenFile;

    @Option(
            names = "--api-ca-file",
            paramLabel = "FILE",
            description = "CA certificates (PEM) for https URLs. Default: Java's trust store.")
    Path apiCaFile;

    @Option(
            names = "--timeout",
            paramLabel = "DURATION",
            defaultValue = "20s",
            converter = DurationConverter.class,
            description = "How long to keep retrying. Default: ${DEFAULT-VALUE}.")
    Duration timeout;

    @Option(
            names = "--then-create",
            paramLabel = "FILE",
            description = "File to create on exit, whether or not the drain succeeded."
                    + " Another process can wait for this file and then stop the node.")
    Path thenCreate;

    @Override
    public Integer call() {
        try {
            return leave();
        } finally {
            if (thenCreate != null) {
                create(thenCreate);
            }
        }
    }

    private int leave() {
        CoordinatorClient client = new CoordinatorClient(
                coordinators, ClientAccess.read(apiTokenFile, System.getenv(ClientAccess.VARIABLE), apiCaFile));
        long startNanos = System.nanoTime();
        long lastResponseNanos = startNanos;
        String failure = "";
        while (System.nanoTime() - startNanos < timeout.toNanos()
                && System.nanoTime() - lastResponseNanos < UNREACHABLE_TIMEOUT.toNanos()) {
            try {
                client.post("/v1/nodes/" + name + "/drain", "{}", RESPONSE_TIMEOUT);
                Terminal.of(spec).message(name + " may be stopped");
                return ExitCode.OK.code();
            } catch (ProblemException e) {
                if (e.status() == NOT_FOUND) {
                    Terminal.of(spec)
                            .message(
                                    "the coordinators do not know " + name + ", so it is not the primary of any shard");
                    return ExitCode.OK.code();
                }
                lastResponseNanos = System.nanoTime();
                failure = ": " + e.getMessage();
                if (isPrimaryWithoutReplicas(client)) {
                    break;
                }
            } catch (CommandFailure e) {
                failure = ": " + e.getMessage();
            }
            // Retry after a pause: the coordinators may be back by then, or the shard may have stabilised.
            LockSupport.parkNanos(RETRY_DELAY_NANOS);
        }
        throw new CommandFailure(ExitCode.FAILED, name + " may still be the primary of a shard" + failure);
    }

    /** Returns whether the node is a primary without any replica. Retrying cannot help in that case. */
    private boolean isPrimaryWithoutReplicas(CoordinatorClient client) {
        JsonNode node = read(client.get("/v1/nodes/" + name));
        return node.path("role").asText().equals("primary")
                && read(client.get("/v1/shards/" + node.path("shard").asText()))
                        .path("replicas")
                        .isEmpty();
    }

    private static JsonNode read(String body) {
        try {
            return JSON.readTree(body);
        } catch (JsonProcessingException e) {
            throw new CommandFailure(ExitCode.FAILED, "the response of a coordinator is not valid JSON", e);
        }
    }

    private static void create(Path file) {
        try {
            Files.writeString(file, "");
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create " + file, e);
        }
    }
}
