package io.slotkeeper.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.bus.ClusterBus;
import io.slotkeeper.bus.MemberRegistry;
import io.slotkeeper.bus.connection.ConnectionManager;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.coordinator.consensus.ConsensusLog;
import io.slotkeeper.coordinator.consensus.Voter;
import io.slotkeeper.core.codec.BinaryOutput;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Vertx;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class GroupViewTest {
    private static final List<Voter> VOTERS =
            List.of(new Voter("c1", "127.0.0.1:6701"), new Voter("c2", "127.0.0.1:6702"));

    private final Vertx vertx = Vertx.vertx();

    @AfterEach
    void close() {
        vertx.close().await();
    }

    /** Uses stubs, because a split of real Hazelcast members cannot be triggered reliably. */
    @Test
    @Tag("full")
    void aCoordinatorOutsideTheMemberListIsNotMissingWhileItsMessagesArrive() {
        MessageTransport transport = new ConnectionManager(vertx).transport();
        GroupView view = new GroupView(VOTERS);
        view.start(
                stub(
                        ClusterBus.class,
                        Map.of(
                                "vertx",
                                vertx,
                                "transport",
                                transport,
                                "membership",
                                stub(MemberRegistry.class, Map.of("members", List.of())))),
                stub(ConsensusLog.class, Map.of("self", VOTERS.get(0), "voters", VOTERS)),
                8080);
        assertThat(view.missingCoordinators()).isPresent();

        byte[] announcement = new BinaryOutput()
                .putText("c2")
                .putText("127.0.0.1")
                .putInt(8081)
                .toByteArray();
        await().until(() -> {
            transport.send(AddressNames.HTTP, announcement);
            return view.missingCoordinators().isEmpty();
        });

        await().atMost(Duration.ofSeconds(30))
                .until(() -> view.missingCoordinators().isPresent());
    }

    private static <T> T stub(Class<T> type, Map<String, Object> answers) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(),
                new Class<?>[] {type},
                (self, method, arguments) -> answers.get(method.getName())));
    }
}
