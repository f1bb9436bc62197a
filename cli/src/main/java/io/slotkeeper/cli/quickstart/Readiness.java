package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** Waits until the cluster says that it is ready and every shard has taken a write; tells what it waits for. */
final class Readiness {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);
    private static final long POLL_MILLIS = 25;

    /** Redis takes no write before; to ask meanwhile would only take the processor from the start. */
    private static final long FIRST_WRITE_MILLIS = 2000;

    private final CoordinatorClient client;
    private final WriteProbe probe;
    private final Narrator narrator;
    private String told = "";
    private long version;

    Readiness(CoordinatorClient client, WriteProbe probe, Narrator narrator) {
        this.client = client;
        this.probe = probe;
        this.narrator = narrator;
    }

    /**
     * Blocks until then.
     *
     * @param nodesStartedNanos when the servers were started
     * @return the version of the slot map whose shards took the writes
     * @throws CommandFailure with the last thing it waited for, after two minutes or when interrupted
     */
    long await(long nodesStartedNanos) {
        long deadline = System.nanoTime() + TIMEOUT.toNanos();
        WriteProbe.prepare();
        Optional<String> waitingFor = lookOnce();
        while (waitingFor.isPresent()) {
            tell(waitingFor.get());
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure(
                        ExitCode.FAILED,
                        "The cluster is not writable after " + TIMEOUT.toSeconds() + " s: " + waitingFor.get()
                                + ". The log in the data directory says more; --data-dir DIR keeps it.");
            }
            long ageMillis = TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nodesStartedNanos);
            pause(Math.max(POLL_MILLIS, FIRST_WRITE_MILLIS - ageMillis));
            waitingFor = lookOnce();
        }
        return version;
    }

    /** What is missing; empty when all is well. */
    private Optional<String> lookOnce() {
        try {
            JsonNode status = Json.parse(client.get("/v1/status"));
            if (!status.path("ready").asBoolean()) {
                return Optional.of(Json.text(status.path("phase")) + ": " + Json.text(status.path("text")));
            }
            JsonNode slotMap = Json.parse(client.get("/v1/slots"));
            version = slotMap.path("version").asLong();
            return probe.firstFailure(slotMap);
        } catch (CommandFailure e) {
            if (e.exitCode() == ExitCode.INTERRUPTED) {
                throw e;
            }
            return Optional.of(e.getMessage());
        }
    }

    private void tell(String text) {
        if (!text.equals(told)) {
            narrator.tell(text);
            told = text;
        }
    }

    private static void pause(long millis) {
        try {
            TimeUnit.MILLISECONDS.sleep(millis);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure(ExitCode.INTERRUPTED, "Interrupted while the cluster was starting.", e);
        }
    }
}
