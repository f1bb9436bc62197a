package io.slotkeeper.bus;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Runs members in separate JVMs. The only coordinator starts late, is killed, and restarts. */
class CoordinatorRestartIT {
    /** The time limit of the tests. The target on an idle machine is 1 s. */
    private static final long BOUND_MILLIS = 5_000;

    private String seeds;
    private String[] ports;

    @BeforeEach
    void pickPorts() {
        ports = new String[] {freePort(), freePort(), freePort()};
        seeds = "127.0.0.1:" + ports[0];
    }

    @Test
    void messagesFlowBothWaysAgainAfterTheOnlyCoordinatorWasKilled() throws Exception {
        try (ChildJvm first = coordinator();
                ChildJvm a1 = agent(1);
                ChildJvm a2 = agent(2)) {
            awaitTraffic(first);
            a1.await("JOINED c1");
            a2.await("JOINED c1");
            long killed = System.nanoTime();
            first.kill();
            report("crash detected by a1", killed, a1.await("LEFT c1"));
            report("crash detected by a2", killed, a2.await("LEFT c1"));
            for (int round = 0; round < 3; round++) {
                try (ChildJvm again = coordinator()) {
                    long up = again.await("UP");
                    awaitTraffic(again);
                    assertThat(reportTraffic(again, up)).isLessThan(BOUND_MILLIS);
                }
            }
        }
    }

    @Test
    void agentsThatStartFirstWaitForTheCoordinator() throws Exception {
        try (ChildJvm a1 = agent(1);
                ChildJvm a2 = agent(2)) {
            a1.await("STARTED");
            a2.await("STARTED");
            try (ChildJvm coordinator = coordinator()) {
                long up = coordinator.await("UP");
                awaitTraffic(coordinator);
                assertThat(reportTraffic(coordinator, up)).isLessThan(2 * BOUND_MILLIS);
            }
        }
    }

    @Test
    void aKilledAgentIsDetectedImmediately() throws Exception {
        try (ChildJvm coordinator = coordinator();
                ChildJvm a1 = agent(1);
                ChildJvm a2 = agent(2)) {
            awaitTraffic(coordinator);
            coordinator.await("JOINED a1");
            a2.await("JOINED a1");
            long killed = System.nanoTime();
            a1.kill();
            assertThat(report("agent crash detected", killed, coordinator.await("LEFT a1")))
                    .isLessThan(BOUND_MILLIS);
            a2.await("LEFT a1");
        }
    }

    /** The first coordinator is the Hazelcast master. One of the other coordinators detects its crash late. */
    @Test
    void theRemainingCoordinatorsStayInOneCluster() throws Exception {
        seeds = "127.0.0.1:" + ports[0] + ",127.0.0.1:" + ports[1] + ",127.0.0.1:" + ports[2];
        try (ChildJvm first = coordinator()) {
            first.await("UP");
            try (ChildJvm second = coordinator(2)) {
                second.await("JOINED c1");
                try (ChildJvm third = coordinator(3)) {
                    second.await("JOINED c3");
                    third.await("JOINED c2");
                    third.signal("STOP");
                    first.kill();
                    // Delays the third coordinator's detection. The second coordinator needs about 100 ms.
                    Thread.sleep(500);
                    third.signal("CONT");
                    second.await("LEFT c1");
                    third.await("LEFT c1");
                    second.forget("JOINED c1");
                    try (ChildJvm again = coordinator()) {
                        second.await("JOINED c1");
                        again.await("JOINED c3");
                    }
                    assertThat(second.hasPrinted("LEFT c3")).isFalse();
                    assertThat(third.hasPrinted("LEFT c2")).isFalse();
                }
            }
        }
    }

    private ChildJvm coordinator(int number) throws IOException {
        return ChildJvm.start("COORDINATOR", "c" + number, ports[number - 1], seeds);
    }

    private ChildJvm coordinator() throws IOException {
        return coordinator(1);
    }

    private ChildJvm agent(int number) throws IOException {
        return ChildJvm.start("AGENT", "a" + number, ports[number], seeds);
    }

    private static void awaitTraffic(ChildJvm coordinator) {
        for (String line : List.of("RECEIVED a1", "RECEIVED a2", "ANSWERED a1", "ANSWERED a2")) {
            coordinator.await(line);
        }
    }

    private static long reportTraffic(ChildJvm coordinator, long up) {
        long last = 0;
        for (String line : List.of("RECEIVED a1", "RECEIVED a2", "ANSWERED a1", "ANSWERED a2")) {
            last = Math.max(last, report(line, up, coordinator.await(line)));
        }
        return last;
    }

    private static long report(String label, long fromNanos, long toNanos) {
        long millis = TimeUnit.NANOSECONDS.toMillis(toNanos - fromNanos);
        System.out.println("MEASURED " + label + ": " + millis + " ms");
        return millis;
    }

    /**
     * Returns a port outside the ephemeral range. An agent that keeps reconnecting could otherwise get it as its local
     * port.
     */
    private static String freePort() {
        return Integer.toString(FreePorts.reserve());
    }
}
