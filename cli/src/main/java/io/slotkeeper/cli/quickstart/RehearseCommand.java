package io.slotkeeper.cli.quickstart;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.cli.CommandFailure;
import io.slotkeeper.cli.ExitCode;
import io.slotkeeper.cli.ServerClassPath;
import io.slotkeeper.cli.client.CoordinatorClient;
import io.slotkeeper.cli.client.FollowedSlots;
import io.slotkeeper.cli.client.Health;
import io.slotkeeper.cli.output.Json;
import io.slotkeeper.cli.output.Terminal;
import io.slotkeeper.cli.process.ProcessLauncher;
import io.slotkeeper.cli.process.RedisAccess;
import io.slotkeeper.coordinator.topology.TopologyOptions;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.testkit.FreePorts;
import io.slotkeeper.testkit.HashTags;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.RedisProcessException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;
import redis.clients.jedis.HostAndPort;

/**
 * {@code slotkeeper rehearse}: a small cluster with a group of coordinators on free ports, which moves slots with keys,
 * switches over twice, loses its primaries and streams a change, then stops. The classes that this loads go into archives: from these,
 * coordinators and agents start in half the time, and do not stand still while they load what their first change takes. Each of
 * them has an archive of its own, since what is in it stays in memory.
 */
@Command(
        name = "rehearse",
        hidden = true,
        mixinStandardHelpOptions = true,
        description = "Starts a small cluster for a moment, so that servers start faster from then on.")
public final class RehearseCommand implements Callable<Integer> {
    /** They elect a leader: when one dies, its successor must not have to load what that takes. */
    private static final int COORDINATORS = 3;

    private static final int SHARDS = 2;
    private static final int NODES = 2 * SHARDS;
    private static final int MOVED_SLOTS = 64;
    private static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(30);
    private static final long POLL_NANOS = 20_000_000;

    /** The agents' port comes so many after the coordinators' first one. */
    private static final int AGENT_PORT = 10;

    @Spec
    CommandSpec spec;

    @Option(
            names = "--archive",
            paramLabel = "FILE",
            description = "Notes the classes of this JVM here. It must list them (-XX:DumpLoadedClassList).")
    Path archive;

    @Option(
            names = "--coordinators-archive",
            paramLabel = "FILE",
            description = "Notes those of them here that a coordinator may load.")
    Path coordinatorsArchive;

    @Option(
            names = "--agents-archive",
            paramLabel = "FILE",
            description = "Runs one agent in a JVM of its own, and notes its classes here.")
    Path agentsArchive;

    private final ProcessLauncher launcher;

    /** Runs what the launcher starts. */
    public RehearseCommand(ProcessLauncher launcher) {
        this.launcher = launcher;
    }

    @Override
    public Integer call() {
        Narrator narrator = new Narrator(Terminal.of(spec));
        Optional<AgentApart> apart =
                Optional.ofNullable(agentsArchive).map(file -> new AgentApart(launcher, file, FreePorts.reserve()));
        QuickstartCluster cluster = new QuickstartCluster(
                settings(), apart.map(ProcessLauncher.class::cast).orElse(launcher), narrator);
        Thread closer = new Thread(cluster::close, "rehearse-close");
        Runtime.getRuntime().addShutdownHook(closer);
        try {
            cluster.start();
            changeSomething(cluster.client());
        } catch (RedisProcessException e) {
            throw new CommandFailure(ExitCode.FAILED, e.getMessage(), e);
        } finally {
            cluster.close();
        }
        List<ClassArchive> begun = archiveOwn();
        apart.map(AgentApart::archive).ifPresent(begun::add);
        begun.forEach(ClassArchive::await);
        return ExitCode.OK.code();
    }

    private List<ClassArchive> archiveOwn() {
        List<ClassArchive> begun = new ArrayList<>();
        if (archive == null && coordinatorsArchive == null) {
            return begun;
        }
        ClassList loaded = ClassList.takeOwn();
        String classPath = System.getProperty("java.class.path");
        if (archive != null) {
            begun.add(ClassArchive.begin(archive, loaded, classPath));
        }
        if (coordinatorsArchive != null) {
            begun.add(ClassArchive.begin(
                    coordinatorsArchive, loaded.ofCoordinators(), ServerClassPath.COORDINATOR.of(classPath)));
        }
        return begun;
    }

    private static void changeSomething(CoordinatorClient client) {
        JsonNode shards = Json.parse(client.get("/v1/slots")).path("shards");
        writeKeys(shards.path(0).path("primary"));
        String moved = client.post(
                "/v1/operations",
                Json.write(Map.of(
                        "kind",
                        "move",
                        "slots",
                        "0-" + (MOVED_SLOTS - 1),
                        "shard",
                        shards.path(1).path("id").asText())),
                ANSWER_TIMEOUT);
        String operation = "/v1/operations/" + Json.parse(moved).path("id").asLong();
        await(
                "The slots did not move",
                () -> Json.text(Json.parse(client.get(operation)).path("state")).equals("done"));
        // There and back, so that each agent of the shard promotes and demotes its node.
        String switchover = "/v1/shards/" + shards.path(0).path("id").asText() + "/switchover";
        client.post(switchover, "{}", ANSWER_TIMEOUT);
        client.post(switchover, "{}", ANSWER_TIMEOUT);
        await("The cluster did not settle", () -> Health.complaint(Json.parse(client.get("/v1/status")))
                .isEmpty());
        // One beside the agent that may be apart, one beside an agent of this JVM.
        for (int shard = 0; shard < SHARDS; shard++) {
            crash(client, shard, shards.path(shard).path("primary"));
        }
        readOneChange(client);
    }

    private static void readOneChange(CoordinatorClient client) {
        long before = Json.parse(client.get("/v1/slots")).path("version").asLong() - 1;
        long deadline = System.nanoTime() + ANSWER_TIMEOUT.toNanos();
        AtomicBoolean read = new AtomicBoolean();
        new FollowedSlots(client, before, notice -> {})
                .follow((frame, text) -> read.set(true), () -> read.get() || System.nanoTime() - deadline > 0);
    }

    /** Until the shard has another primary. */
    private static void crash(CoordinatorClient client, int shard, JsonNode primary) {
        try (RedisProbe probe = new RedisProbe(addressOf(primary))) {
            ProcessHandle.of(Long.parseLong(probe.info("process_id"))).ifPresent(ProcessHandle::destroyForcibly);
        }
        await("The primary was not replaced", () -> !Json.parse(client.get("/v1/slots"))
                .at("/shards/" + shard + "/primary/id")
                .equals(primary.path("id")));
    }

    private static void await(String otherwise, BooleanSupplier done) {
        long deadline = System.nanoTime() + ANSWER_TIMEOUT.toNanos();
        while (!done.getAsBoolean()) {
            if (System.nanoTime() - deadline > 0) {
                throw new CommandFailure(ExitCode.FAILED, otherwise + " within " + ANSWER_TIMEOUT.toSeconds() + " s.");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private static HostAndPort addressOf(JsonNode node) {
        return new HostAndPort(node.path("host").asText(), node.path("port").asInt());
    }

    private static void writeKeys(JsonNode primary) {
        try (RedisProbe probe = new RedisProbe(addressOf(primary))) {
            for (int slot = 0; slot < MOVED_SLOTS; slot++) {
                String tag = "{" + HashTags.forSlot(slot) + "}";
                probe.command("SET", "text:" + tag, "1", "EX", "1000");
                probe.command("HSET", "hash:" + tag, "field", "1");
            }
        }
    }

    private static QuickstartSettings settings() {
        return new QuickstartSettings(
                new Topology(SHARDS, 1, FreePorts.reserveBlock(NODES), List.of("a")),
                COORDINATORS,
                new QuickstartPorts(
                        FreePorts.reserveBlock(COORDINATORS),
                        FreePorts.reserveBlock(AGENT_PORT + NODES),
                        FreePorts.reserveBlock(COORDINATORS),
                        0,
                        TopologyOptions.wanted(FreePorts.reserveBlock(COORDINATORS))),
                Optional.empty(),
                Duration.ofSeconds(1),
                false,
                WriteSafety.LEASE,
                new QuickstartSettings.Redis(Optional.empty(), RedisAccess.none()));
    }
}
