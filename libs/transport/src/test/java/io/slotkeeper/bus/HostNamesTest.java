package io.slotkeeper.bus;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.net.SocketAddress;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class HostNamesTest {
    private final Vertx vertx = Vertx.vertx();
    private final AtomicInteger lookups = new AtomicInteger();

    /** The last byte of the address; empty for an unknown name, and incomplete while the name server is silent. */
    private volatile CompletableFuture<Optional<Integer>> answer = CompletableFuture.completedFuture(Optional.of(2));

    private final HostNames names = new HostNames(this::addressesOf, Duration.ZERO);

    private InetAddress[] addressesOf(String host) throws UnknownHostException {
        CompletableFuture<Optional<Integer>> current = answer;
        lookups.incrementAndGet();
        int last = current.join().orElseThrow(() -> new UnknownHostException(host));
        return new InetAddress[] {InetAddress.getByAddress(host, new byte[] {127, 0, 0, (byte) last})};
    }

    @AfterEach
    void stop() {
        answer.complete(Optional.empty());
        vertx.close().await();
    }

    @Test
    void theLastAnswerIsUsedAtOnceWhileLookupsHangOrFail() {
        assertThat(names.addressOf(vertx, "db").await()).isEqualTo("127.0.0.2");

        answer = new CompletableFuture<>();
        awaitLookups(1);
        assertThat(names.addressOf(vertx, "db").result()).isEqualTo("127.0.0.2");

        answer.complete(Optional.empty());
        awaitLookups(2);
        assertThat(names.addressOf(vertx, "db").result()).isEqualTo("127.0.0.2");
    }

    private void awaitLookups(int count) {
        int before = lookups.get();
        await().until(() -> !names.known("db").isEmpty() && lookups.get() >= before + count);
    }

    @Test
    void aNameThatMovesIsFollowedAndKeptForTls() {
        names.lookUp("db").join();
        answer = CompletableFuture.completedFuture(Optional.of(3));

        await().untilAsserted(() -> {
            SocketAddress remote = names.resolve(vertx, SocketAddress.inetSocketAddress(6379, "db"))
                    .result();
            assertThat(remote.hostAddress()).isEqualTo("127.0.0.3");
            assertThat(remote.hostName()).isEqualTo("db");
        });
    }

    @Test
    void aFirstLookupThatHangsFailsWithoutBlockingTheCaller() {
        answer = new CompletableFuture<>();

        Future<String> address = names.addressOf(vertx, "db");

        assertThat(names.known("db")).isEmpty();
        assertThatThrownBy(address::await)
                .isInstanceOf(UnknownHostException.class)
                .hasMessageContaining("db");
    }

    @Test
    void anIpAddressNeedsNoLookup() {
        assertThat(names.addressOf(vertx, "::1").result()).isEqualTo("::1");
        assertThat(names.known("127.0.0.9")).hasSize(1);
        assertThat(lookups).hasValue(0);
    }
}
