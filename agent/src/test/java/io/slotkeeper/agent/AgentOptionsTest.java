package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.agent.node.AgentTiming;
import io.slotkeeper.agent.node.Announce;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.Secret;
import java.time.Duration;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AgentOptionsTest {
    @Test
    void announcesTheTcpAddressByDefault() {
        AgentOptions options = new AgentOptionsBuilder("a1", RedisAddress.parse("10.0.0.1:7000")).build();
        assertThat(options.announced()).isEqualTo(new Announce("10.0.0.1", 7000, 0));
        assertThat(options.timing().heartbeat()).isEqualTo(Duration.ofMillis(100));
    }

    @Test
    void unixSocketNeedsAnAnnouncedAddress() {
        RedisAddress socket = RedisAddress.parse("unix:/run/redis.sock");
        assertThat(socket.isUnix()).isTrue();
        assertThat(socket)
                .isEqualTo(RedisAddress.parse("unix:///run/redis.sock"))
                .hasToString("unix:/run/redis.sock");
        assertThatThrownBy(() -> new AgentOptionsBuilder("a1", socket).build())
                .hasMessageContaining("set the announced host and port");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"", "7000", "host", "host:", "host:0", "host:65536", "host:x", "unix:", "unix:relative", ":7000"
            })
    void refusesInvalidAddresses(String text) {
        assertThatThrownBy(() -> RedisAddress.parse(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("'" + text + "'")
                .hasMessageContaining("HOST:PORT");
    }

    @Test
    void readsIpv6() {
        RedisAddress address = RedisAddress.parse("[::1]:7000");
        assertThat(address.host()).isEqualTo("::1");
        assertThat(address.toSocketAddress().hostAddress()).isEqualTo("0:0:0:0:0:0:0:1");
        assertThat(address.port()).isEqualTo(7000);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "a/b", "é"})
    void refusesInvalidNames(String name) {
        assertThatThrownBy(() -> new AgentOptionsBuilder(name, RedisAddress.parse("h:1")).build())
                .hasMessageContaining("is not an agent name");
    }

    @Test
    void refusesInvalidPortsAndDurations() {
        AgentOptionsBuilder options = new AgentOptionsBuilder("a1", RedisAddress.parse("h:1"));
        assertThatThrownBy(() -> options.withHealthPort(70_000).build()).hasMessageContaining("70000");
        assertThatThrownBy(() -> new Announce("h", 0, 0)).hasMessageContaining("1 to 65535");
        AgentTiming t = AgentTiming.defaults();
        assertThatThrownBy(() -> new AgentTiming(
                        Duration.ZERO,
                        t.reconnect(),
                        t.retry(),
                        t.connectTimeout(),
                        t.hangAfter(),
                        t.busyAfter(),
                        t.answerTimeout()))
                .hasMessageContaining("heartbeat interval");
        assertThatThrownBy(() -> t.withHangTimeouts(Duration.ofSeconds(2), Duration.ofSeconds(2)))
                .hasMessageContaining("--busy-after");
    }

    @Test
    void secretsAreNotShown() {
        Secret secret = Secret.of("pa ss");
        assertThat(secret.reveal()).isEqualTo("pa ss");
        AgentOptions options = new AgentOptionsBuilder("a1", RedisAddress.parse("h:1"))
                .withCredentials(new Credentials(Optional.of("ops"), secret))
                .build();
        assertThat(options.toString()).contains("***").doesNotContain("pa ss");
    }
}
