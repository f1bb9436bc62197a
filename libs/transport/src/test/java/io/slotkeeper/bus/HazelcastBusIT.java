package io.slotkeeper.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.hazelcast.cluster.ClusterState;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.map.IMap;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import io.slotkeeper.bus.BusMember.Role;
import io.slotkeeper.bus.access.ClusterFiles;
import io.slotkeeper.bus.access.ClusterIdentity;
import io.slotkeeper.bus.access.ClusterRole;
import io.slotkeeper.local.FreePorts;
import io.slotkeeper.testkit.Certificates;
import io.vertx.core.Future;
import java.io.Serializable;
import java.lang.management.ManagementFactory;
import java.lang.management.ThreadMXBean;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.RunnableScheduledFuture;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HazelcastBusIT {
    /** A class outside the packages that may be deserialized from the network. */
    record Foreign(String text) implements Serializable {}

    @Test
    void theErrorForAPortInUseNamesTheFlag() throws Exception {
        try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            int port = taken.getLocalPort();
            assertThatThrownBy(() -> await(HazelcastBus.start(options("c1", Role.COORDINATOR, port, port))))
                    .hasRootCauseInstanceOf(BindException.class)
                    .hasMessageContaining("127.0.0.1:" + port)
                    .hasMessageContaining("--cluster-port");
        }
    }

    @Test
    void aForeignClassIsNeverInstantiated() throws Exception {
        int port = FreePorts.reserve();
        HazelcastInstance hazelcast =
                Hazelcast.newHazelcastInstance(HazelcastConfiguration.of(options("c1", Role.COORDINATOR, port, port)));
        try {
            IMap<String, Object> map = hazelcast.getMap("any");
            map.put("plain", List.of("text"));
            assertThat(map.get("plain")).isEqualTo(List.of("text"));
            map.put("foreign", new Foreign("x"));
            assertThatThrownBy(() -> map.get("foreign"))
                    .isInstanceOf(HazelcastSerializationException.class)
                    .hasStackTraceContaining(Foreign.class.getName());
        } finally {
            hazelcast.shutdown();
        }
    }

    /** Fails if another Hazelcast version renames or removes the periodic tasks. */
    @Test
    void anIdleMemberCancelsUnneededPeriodicTasks() throws Exception {
        int port = FreePorts.reserve();
        HazelcastInstance member =
                Hazelcast.newHazelcastInstance(HazelcastConfiguration.of(options("c1", Role.COORDINATOR, port, port)));
        try {
            ScheduledThreadPoolExecutor scheduler = HazelcastInternals.scheduler(member);
            // Runs on the scheduler's only thread, because a running task is not in the queue.
            List<RunnableScheduledFuture<?>> tasks =
                    scheduler.submit(() -> periodicTasks(scheduler)).get();
            HazelcastInternals.cancelIdleTasks(member);
            Awaitility.await()
                    .untilAsserted(() -> assertThat(tasks)
                            .filteredOn(RunnableScheduledFuture::isCancelled)
                            .hasSize(1));
            ScheduledThreadPoolExecutor metrics =
                    HazelcastInternals.metricsScheduler(member).orElseThrow();
            Awaitility.await().untilAsserted(() -> {
                // The scheduler's second thread may have been running a task during the first call.
                HazelcastInternals.cancelIdleTasks(member);
                assertThat(periodicTasks(metrics)).isEmpty();
            });
        } finally {
            member.shutdown();
        }
    }

    /** Returns the periodic tasks. A member that has just started also has one-time tasks. */
    private static List<RunnableScheduledFuture<?>> periodicTasks(ScheduledThreadPoolExecutor scheduler) {
        return scheduler.getQueue().stream()
                .<RunnableScheduledFuture<?>>map(task -> (RunnableScheduledFuture<?>) task)
                .filter(task -> task.isPeriodic() && !task.isCancelled())
                .toList();
    }

    @Test
    void sevenMembersStartInOneJvm() throws Exception {
        int seed = FreePorts.reserve();
        long begin = System.nanoTime();
        List<Future<ClusterBus>> starting = new ArrayList<>();
        starting.add(HazelcastBus.start(options("c1", Role.COORDINATOR, seed, seed)));
        for (int i = 1; i <= 6; i++) {
            starting.add(HazelcastBus.start(options("a" + i, Role.AGENT, FreePorts.reserve(), seed)));
        }
        await(Future.all(starting));
        System.out.println("MEASURED 1 coordinator + 6 agents in one JVM: "
                + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - begin) + " ms");
        awaitMembers(starting.get(0).result(), "c1", "a1", "a2", "a3", "a4", "a5", "a6");
        await(Future.all(starting.stream().map(bus -> bus.result().close()).toList()));
    }

    /** This happens while two clusters are merging. */
    @Test
    void aCoordinatorWaitsWhileTheClusterRejectsJoins() throws Exception {
        int port = FreePorts.reserve();
        HazelcastInstance merging =
                Hazelcast.newHazelcastInstance(HazelcastConfiguration.of(options("c1", Role.COORDINATOR, port, port)));
        try {
            merging.getCluster().changeClusterState(ClusterState.FROZEN);
            Future<ClusterBus> joining = HazelcastBus.start(options("c2", Role.COORDINATOR, FreePorts.reserve(), port));
            Awaitility.await()
                    .during(Duration.ofSeconds(3))
                    .atMost(Duration.ofSeconds(30))
                    .until(() -> !joining.isComplete());
            merging.getCluster().changeClusterState(ClusterState.ACTIVE);
            ClusterBus joined = await(joining);
            assertThat(joined.membership().members())
                    .extracting(BusMember::name)
                    .containsExactlyInAnyOrder("c1", "c2");
            await(joined.close());
        } finally {
            merging.shutdown();
        }
    }

    /**
     * This happens to a coordinator that was added later and then partitioned. The oldest member does not look for it,
     * and its seed is not the oldest member.
     */
    @Test
    void aSplitCoordinatorJoinsTheMembersThatItIsConnectedTo() throws Exception {
        int oldest = FreePorts.reserve();
        int seed = FreePorts.reserve();
        ClusterBus split = await(HazelcastBus.start(options("c3", Role.COORDINATOR, FreePorts.reserve(), seed)));
        ClusterBus first = await(HazelcastBus.start(options("c1", Role.COORDINATOR, oldest, oldest)));
        ClusterBus second = await(HazelcastBus.start(options("c2", Role.COORDINATOR, seed, oldest)));
        try {
            awaitMembers(split, "c1", "c2", "c3");
            awaitMembers(first, "c1", "c2", "c3");
        } finally {
            await(Future.join(split.close(), second.close(), first.close()));
        }
    }

    /** A starting coordinator binds its port several seconds before it responds on it. */
    @Test
    void anAgentWaitsIdlyForACoordinatorThatDoesNotAnswerYet() throws Exception {
        int port = FreePorts.reserve();
        ClusterBus first = await(HazelcastBus.start(options("c1", Role.COORDINATOR, port, port)));
        ClusterBus agent = await(HazelcastBus.start(options("idle", Role.AGENT, FreePorts.reserve(), port)));
        awaitMembers(first, "c1", "idle");
        await(first.close());
        awaitMembers(agent, "idle");
        try (ServerSocket silent = new ServerSocket(port, 50, InetAddress.getLoopbackAddress())) {
            silent.accept().close();
            Duration before = cpuTime("member-idle");
            Awaitility.await()
                    .during(Duration.ofSeconds(3))
                    .until(() -> cpuTime("member-idle").minus(before).toMillis() < 1000);
        }
        ClusterBus again = await(HazelcastBus.start(options("c1", Role.COORDINATOR, port, port)));
        awaitMembers(again, "c1", "idle");
        await(Future.all(agent.close(), again.close()));
    }

    private static Duration cpuTime(String thread) {
        ThreadMXBean threads = ManagementFactory.getThreadMXBean();
        return Arrays.stream(threads.dumpAllThreads(false, false, 0))
                .filter(each -> each.getThreadName().equals(thread))
                .map(each -> Duration.ofNanos(threads.getThreadCpuTime(each.getThreadId())))
                .findFirst()
                .orElseThrow();
    }

    private static void awaitMembers(ClusterBus bus, String... names) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(bus.membership().members())
                        .extracting(BusMember::name)
                        .containsExactlyInAnyOrder(names));
    }

    /** As in Kubernetes, the seeds are host names that resolve to an address other than the member's own. */
    @Test
    void seedsMayBeNamesOfOtherHosts() throws Exception {
        int port = FreePorts.reserve();
        ClusterBus coordinator = await(HazelcastBus.start(options("c1", Role.COORDINATOR, port, port)));
        ClusterBus other = await(HazelcastBus.start(new BusOptions(
                new BusMember("c2", Role.COORDINATOR, "z"),
                "127.0.0.2",
                FreePorts.reserve(),
                List.of("localhost:" + port),
                Optional.empty(),
                0,
                Optional.empty())));
        assertThat(other.membership().members()).extracting(BusMember::name).containsExactlyInAnyOrder("c1", "c2");
        await(Future.all(other.close(), coordinator.close()));
    }

    @Test
    void aMemberWithoutACertificateCannotJoin(@TempDir Path directory) throws Exception {
        Certificates.in(directory);
        int port = FreePorts.reserve();
        ClusterBus c1 = await(HazelcastBus.start(certified(directory, "c1", Role.COORDINATOR, port, port)));
        ClusterBus c2 =
                await(HazelcastBus.start(certified(directory, "c2", Role.COORDINATOR, FreePorts.reserve(), port)));
        ClusterBus a1 = await(HazelcastBus.start(certified(directory, "a1", Role.AGENT, FreePorts.reserve(), port)));
        awaitMembers(c1, "c1", "c2", "a1");
        assertThat(c1.isEventBusShared()).isFalse();
        HazelcastInstance uncertified = Hazelcast.newHazelcastInstance(
                HazelcastConfiguration.of(options("c3", Role.COORDINATOR, FreePorts.reserve(), port)));
        try {
            assertThat(uncertified.getCluster().getMembers()).hasSize(1);
            assertThat(c1.membership().members())
                    .extracting(BusMember::name)
                    .containsExactlyInAnyOrder("c1", "c2", "a1");
        } finally {
            uncertified.shutdown();
        }
        await(Future.all(a1.close(), c2.close(), c1.close()));
    }

    private static BusOptions certified(Path directory, String name, Role role, int port, int seed) {
        ClusterRole as = role == Role.AGENT ? ClusterRole.AGENT : ClusterRole.COORDINATOR;
        Certificates made = Certificates.member(directory, name, as.unit());
        ClusterFiles files = new ClusterFiles(made.authority(), made.certificate(), made.key());
        return new BusOptions(
                new BusMember(name, role, "z"),
                "127.0.0.1",
                port,
                List.of("127.0.0.1:" + seed),
                Optional.empty(),
                0,
                Optional.of(ClusterIdentity.read(files, as)));
    }

    private static BusOptions options(String name, Role role, int port, int seed) {
        return new BusOptions(
                new BusMember(name, role, "z"),
                "127.0.0.1",
                port,
                List.of("127.0.0.1:" + seed),
                Optional.empty(),
                0,
                Optional.empty());
    }

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage().toCompletableFuture().get(60, TimeUnit.SECONDS);
    }
}
