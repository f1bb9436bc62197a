package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.local.FreePorts;
import io.vertx.core.http.ServerWebSocket;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class SlotStreamTest implements SlotStream.Listener {
    private final List<SlotFrame> frames = new CopyOnWriteArrayList<>();
    private final List<Trouble> problems = new CopyOnWriteArrayList<>();
    private SlotStream stream;

    @Override
    public void frame(SlotFrame frame) {
        frames.add(frame);
    }

    @Override
    public void trouble(Trouble trouble) {
        problems.add(trouble);
    }

    @AfterEach
    void stop() {
        if (stream != null) {
            stream.close();
        }
    }

    @Test
    void deliversEveryFrameOnce() throws Exception {
        try (StreamServer server = new StreamServer()) {
            follow(-1, server);
            ServerWebSocket socket = server.next();
            socket.writeTextMessage(Frames.snapshot("a", 4));
            socket.writeTextMessage(Frames.change("a", 5));
            socket.writeTextMessage(Frames.change("a", 5));
            socket.writeTextMessage("{\"type\":\"weather\",\"version\":6}");
            socket.writeTextMessage(Frames.change("a", 6));
            awaitVersions(4, 5, 6);
            assertThat(frames.get(1).text()).isEqualTo(Frames.change("a", 5));
            assertThat(frames.get(1).cause()).isEqualTo("PRIMARY_CRASHED");
        }
    }

    @Test
    void resumesFromTheLastVersionWhenTheConnectionIsClosed() throws Exception {
        try (StreamServer server = new StreamServer().serving(Frames.snapshot("a", 7))) {
            follow(6, server);
            ServerWebSocket first = server.next();
            first.writeTextMessage(Frames.change("a", 7));
            awaitVersions(7);
            first.close((short) 1001, "going away");
            server.next().writeTextMessage(Frames.change("a", 8));
            awaitVersions(7, 8);
            assertThat(server.requests()).containsExactly("/v1/slots/stream?since=6", "/v1/slots/stream?since=7");
            assertThat(problems).singleElement().satisfies(trouble -> {
                assertThat(trouble.kind()).isEqualTo(Trouble.Kind.ENDED);
                assertThat(trouble.text()).contains("closed, status 1001, going away");
            });
        }
    }

    @Test
    void continuesAtTheNextCoordinatorWhenOneDies() throws Exception {
        try (StreamServer next = new StreamServer().serving(Frames.snapshot("a", 7))) {
            StreamServer dying = new StreamServer();
            follow(-1, dying, next);
            dying.next().writeTextMessage(Frames.snapshot("a", 7));
            awaitVersions(7);
            dying.close();
            next.next().writeTextMessage(Frames.change("a", 8));
            awaitVersions(7, 8);
            assertThat(next.requests()).containsExactly("/v1/slots/stream?since=7");
        }
    }

    @Test
    void waitsForACoordinatorThatHasNotStartedYet() throws Exception {
        int port = FreePorts.reserve();
        stream = SlotStream.open(Coordinators.at("127.0.0.1:" + port), -1, this);
        awaitTrouble(Trouble.Kind.UNREACHABLE);
        try (StreamServer server = new StreamServer(port)) {
            server.next().writeTextMessage(Frames.snapshot("a", 1));
            awaitVersions(1);
        } finally {
            FreePorts.release(port);
        }
    }

    @Test
    void leavesAnUnresponsiveCoordinatorWhenTheMapIsSuspectedStale() throws Exception {
        try (StreamServer stalled = new StreamServer();
                StreamServer next = new StreamServer().serving(Frames.snapshot("a", 7))) {
            follow(-1, stalled, next);
            stalled.next().writeTextMessage(Frames.snapshot("a", 7));
            awaitVersions(7);
            stalled.stall();
            stream.doubt();
            next.next().writeTextMessage(Frames.change("a", 8));
            awaitVersions(7, 8);
            assertThat(problems).singleElement().asString().contains("the coordinator stopped responding");
        }
    }

    @Test
    void leavesACoordinatorThatStallsInTheMiddleOfItsMap() throws Exception {
        try (StreamServer server = new StreamServer().servingHalfOf(Frames.snapshot("a", 7))) {
            Coordinators stalled = Coordinators.at(server.address());
            CoordinatorLink link = new CoordinatorLink(stalled, Duration.ofMillis(250));
            assertThatThrownBy(() -> link.snapshot(stalled.addresses().get(0)))
                    .isInstanceOf(CoordinatorLink.RefusedException.class);
        }
    }

    @Test
    void readsTheMapOfThreeThousandNodes() throws Exception {
        try (StreamServer server = new StreamServer()) {
            follow(-1, server);
            String text = Frames.large(9, 1500);
            assertThat(text.length()).isGreaterThan(256 * 1024);
            server.next().writeTextMessage(text);
            awaitVersions(9);
            assertThat(frames.get(0).shards()).hasSize(1500);
        }
    }

    @Test
    void skipsACoordinatorOfAnotherCluster() throws Exception {
        try (StreamServer foreign = new StreamServer().serving(Frames.snapshot("b", 3));
                StreamServer third = new StreamServer().serving(Frames.snapshot("a", 7))) {
            StreamServer dying = new StreamServer();
            follow(-1, dying, foreign, third);
            dying.next().writeTextMessage(Frames.snapshot("a", 7));
            awaitVersions(7);
            dying.close();
            third.next().writeTextMessage(Frames.change("a", 8));
            awaitVersions(7, 8);
            assertThat(foreign.requests()).isEmpty();
            awaitTrouble(Trouble.Kind.OTHER_CLUSTER);
        }
    }

    @Test
    void followsARecreatedCluster() throws Exception {
        try (StreamServer server = new StreamServer().serving(Frames.snapshot("b", 2))) {
            follow(-1, server);
            ServerWebSocket first = server.next();
            first.writeTextMessage(Frames.snapshot("a", 7));
            awaitVersions(7);
            first.close();
            server.next().writeTextMessage(Frames.snapshot("b", 2));
            awaitVersions(7, 2);
            assertThat(server.requests()).containsExactly("/v1/slots/stream", "/v1/slots/stream");
        }
    }

    @Test
    void asksForASnapshotWhenAChangeIsMissing() throws Exception {
        try (StreamServer server = new StreamServer()) {
            follow(-1, server);
            ServerWebSocket socket = server.next();
            socket.writeTextMessage(Frames.snapshot("a", 7));
            socket.writeTextMessage(Frames.change("a", 9));
            server.next().writeTextMessage(Frames.snapshot("a", 9));
            awaitVersions(7, 9);
            assertThat(server.requests()).containsExactly("/v1/slots/stream", "/v1/slots/stream");
        }
    }

    @Test
    void reportsAWrongTokenAndAServerThatIsNotACoordinator() throws Exception {
        try (StreamServer secured = new StreamServer().requiringToken("right");
                StreamServer notACoordinator = new StreamServer()) {
            stream = SlotStream.open(
                    Coordinators.at(secured.address(), notACoordinator.address())
                            .withToken("wrong"),
                    -1,
                    this);
            awaitTrouble(Trouble.Kind.TOKEN);
            notACoordinator.next().writeTextMessage("hello");
            awaitTrouble(Trouble.Kind.NOT_A_COORDINATOR);
            assertThat(problems.toString()).doesNotContain("wrong");
            assertThat(frames).isEmpty();
        }
    }

    @Test
    void neverPrintsAnInvalidToken() throws Exception {
        try (StreamServer server = new StreamServer()) {
            stream = SlotStream.open(Coordinators.at(server.address()).withToken("secret\nword"), -1, this);
            awaitTrouble(Trouble.Kind.TOKEN);
            assertThat(problems.toString()).doesNotContain("secret");
        }
    }

    @Test
    void sendsItsToken() throws Exception {
        try (StreamServer server = new StreamServer().requiringToken("right")) {
            stream = SlotStream.open(Coordinators.at(server.address()).withToken("right\n"), -1, this);
            server.next().writeTextMessage(Frames.snapshot("a", 1));
            awaitVersions(1);
        }
    }

    private void follow(long since, StreamServer... servers) {
        String[] addresses = Arrays.stream(servers).map(StreamServer::address).toArray(String[]::new);
        stream = SlotStream.open(Coordinators.at(addresses), since, this);
    }

    private void awaitVersions(long... versions) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(() -> assertThat(
                                frames.stream().mapToLong(SlotFrame::version).toArray())
                        .as("versions; problems: %s", problems)
                        .containsExactly(versions));
    }

    private void awaitTrouble(Trouble.Kind kind) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(20))
                .untilAsserted(
                        () -> assertThat(problems).extracting(Trouble::kind).contains(kind));
    }
}
