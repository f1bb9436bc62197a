package io.slotkeeper.client.vertx;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(60)
class CoordinatorBridgeTest {
    private final Vertx vertx = Vertx.vertx();
    private final FakeBridge first = new FakeBridge(vertx, 1);
    private final FakeBridge second = new FakeBridge(vertx, 2);
    private final BlockingQueue<Integer> versions = new LinkedBlockingQueue<>();
    private String deployment;

    @BeforeEach
    void connect() throws InterruptedException {
        vertx.eventBus()
                .<JsonObject>consumer(
                        "slotkeeper.slots", frame -> versions.add(frame.body().getInteger("version")));
        deployment = vertx.deployVerticle(new CoordinatorBridge(BridgeEndpoints.at(first.address(), second.address())))
                .await();
        assertThat(versions.take()).isEqualTo(1);
    }

    @AfterEach
    void close() {
        vertx.close().await();
    }

    @Test
    void publicationsReachTheLocalEventBus() throws InterruptedException {
        first.deliver("slotkeeper.slots", JsonObject.of("version", 7));
        assertThat(versions.take()).isEqualTo(7);
    }

    @Test
    void aRequestWhoseConnectionBrokeHasAnUnknownOutcomeAndIsNotRepeated() throws InterruptedException {
        Future<Object> reply = request("slotkeeper.failover");
        first.requests.take();
        first.disconnect();
        assertRefused(reply, 504, "OUTCOME_UNKNOWN: ");

        assertThat(versions.take()).isEqualTo(2);
        request("slotkeeper.slots.get").await();
        assertThat(first.requests).isEmpty();
        assertThat(second.requests).isEmpty();
    }

    @Test
    void aRejectionFailsOnlyItsOwnRequest() throws InterruptedException {
        Future<Object> before = request("slotkeeper.pause");
        Future<Object> rejected = request("slotkeeper.release");
        Future<Object> after = request("slotkeeper.resume");
        assertRefused(rejected, 403, "ADMIN_TOKEN_REQUIRED: ");
        for (Future<Object> reply : List.of(before, after)) {
            JsonObject sent = first.requests.take();
            first.deliver(sent.getString("replyAddress"), sent);
            assertThat(reply.await()).isEqualTo(sent);
        }
    }

    @Test
    void aTimeoutInTheCoordinatorIsAnUnknownOutcome() throws InterruptedException {
        Future<Object> reply = request("slotkeeper.failover");
        String replyAddress = first.requests.take().getString("replyAddress");
        first.send(JsonObject.of("type", "err", "address", replyAddress, "failureType", "TIMEOUT", "failureCode", -1));
        assertRefused(reply, 504, "OUTCOME_UNKNOWN: ");
    }

    @Test
    void withoutAConnectionARequestIsNotSent() throws InterruptedException {
        Future<Object> broken = request("slotkeeper.pause");
        first.requests.take();
        first.hasLeader = false;
        second.hasLeader = false;
        assertRefused(broken, 504, "OUTCOME_UNKNOWN: ");
        assertRefused(request("slotkeeper.failover"), 503, "NOT_READY: ");

        second.hasLeader = true;
        assertThat(versions.take()).isEqualTo(2);
        assertThat(second.requests).isEmpty();
    }

    @Test
    @Tag("full")
    void aSilentCoordinatorIsReplaced() throws InterruptedException {
        first.silent = true;
        assertThat(versions.take()).isEqualTo(2);
    }

    @Test
    void undeployingFailsOpenRequestsAndRemovesTheAddresses() throws InterruptedException {
        Future<Object> reply = request("slotkeeper.failover");
        first.requests.take();
        vertx.undeploy(deployment).await();
        assertRefused(reply, 504, "OUTCOME_UNKNOWN: ");
        assertRefused(request("slotkeeper.failover"), -1, "No handlers");
    }

    @Test
    void anAddressNeedsAHostAndAPort() {
        for (String address : List.of("", "host", ":7100", "host:0", "host:65536", "http://host:7100")) {
            assertThatIllegalArgumentException()
                    .as(address)
                    .isThrownBy(() -> BridgeEndpoints.at(address))
                    .withMessageContaining("HOST:PORT");
        }
        assertThat(BridgeEndpoints.at("a:1, [::1]:2").withToken("secret")).hasToString("BridgeEndpoints[a:1, [::1]:2]");
    }

    private Future<Object> request(String address) {
        return vertx.eventBus().request(address, JsonObject.of("shard", "s1")).map(Message::body);
    }

    private static void assertRefused(Future<Object> reply, int status, String prefix) {
        assertThatThrownBy(reply::await)
                .hasMessageStartingWith(prefix)
                .isInstanceOfSatisfying(
                        ReplyException.class, e -> assertThat(e.failureCode()).isEqualTo(status));
    }
}
