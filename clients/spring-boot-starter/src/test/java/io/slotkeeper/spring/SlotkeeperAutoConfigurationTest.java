package io.slotkeeper.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.lettuce.core.cluster.ClusterClientOptions;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.RecordComponent;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.logging.Logger;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.actuate.health.HealthIndicator;
import org.springframework.boot.actuate.health.Status;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration;
import org.springframework.context.annotation.AnnotationConfigApplicationContext;
import org.springframework.core.env.MapPropertySource;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/** Starts application contexts whose coordinator and nodes never answer. */
class SlotkeeperAutoConfigurationTest {
    private final AnnotationConfigApplicationContext context = new AnnotationConfigApplicationContext();
    private final Map<String, Object> properties = new HashMap<>();
    private ServerSocket silent;
    private String address;

    @ImportAutoConfiguration({
        RedisAutoConfiguration.class,
        SlotkeeperAutoConfiguration.class,
        ConfirmedWritesCheck.class
    })
    static class Application {}

    @BeforeEach
    void listen() throws IOException {
        silent = new ServerSocket(0, 0, InetAddress.getLoopbackAddress());
        address = "127.0.0.1:" + silent.getLocalPort();
        properties.put("slotkeeper.coordinators[0]", address);
        properties.put("spring.data.redis.cluster.nodes", address);
    }

    @AfterEach
    void close() throws IOException {
        context.close();
        silent.close();
    }

    @Test
    void springsRedisPropertiesApply() {
        properties.put("spring.data.redis.password", "secret");
        properties.put("spring.data.redis.timeout", "3s");
        properties.put("spring.data.redis.connect-timeout", "2s");
        properties.put("spring.data.redis.ssl.enabled", "true");
        properties.put("spring.data.redis.cluster.max-redirects", "9");

        LettuceConnectionFactory factory = start();

        assertThat(factory.getNativeClient()).isInstanceOf(FollowingClusterClient.class);
        assertThat(factory.getPassword()).isEqualTo("secret");
        assertThat(factory.getTimeout()).isEqualTo(3000);
        assertThat(factory.isUseSsl()).isTrue();
        ClusterClientOptions options =
                (ClusterClientOptions) factory.getNativeClient().getOptions();
        assertThat(options.getMaxRedirects()).isEqualTo(9);
        assertThat(options.getSocketOptions().getConnectTimeout()).isEqualTo(Duration.ofSeconds(2));
        context.close();
        assertThat(factory.isRunning()).isFalse();
    }

    @Test
    void onePropertyConfirmsWrites() {
        properties.put("slotkeeper.confirmed-writes", "true");

        start();

        assertThat(context.getBean(SlotkeeperProperties.class).retryPolicy().confirmTimeout())
                .contains(Duration.ofSeconds(5));
    }

    @Test
    void confirmedWritesWithoutCoordinatorsAreReported() {
        properties.put("slotkeeper.confirmed-writes", "true");
        properties.remove("slotkeeper.coordinators[0]");

        assertThat(errorsOfStart()).singleElement().asString().contains("no connection factory confirms writes");
    }

    @Test
    void confirmedWritesThatTheApplicationsFactoryIgnoresAreReported() {
        properties.put("slotkeeper.confirmed-writes", "true");
        context.registerBean(
                LettuceConnectionFactory.class, () -> new LettuceConnectionFactory("127.0.0.1", silent.getLocalPort()));

        assertThat(errorsOfStart()).singleElement().asString().contains("no connection factory confirms writes");
    }

    @Test
    void aSentinelMasterNamesAGroup() {
        properties.remove("spring.data.redis.cluster.nodes");
        properties.put("spring.data.redis.sentinel.master", "jobs");
        properties.put("slotkeeper.startup-timeout", "1ms");

        assertThatThrownBy(this::start).rootCause().hasMessageContaining("slot map with group jobs");
    }

    @Test
    void aGroupRefusesReadsFromReplicas() {
        properties.remove("spring.data.redis.cluster.nodes");
        properties.put("spring.data.redis.sentinel.master", "jobs");
        properties.put("slotkeeper.zone", "a");

        assertThatThrownBy(this::start).rootCause().hasMessageContaining("slotkeeper.zone");
    }

    @Test
    void aCoordinatorOutageIsReportedButTheApplicationStaysUp() {
        start();
        SimpleMeterRegistry registry = new SimpleMeterRegistry();
        context.getBean(SlotkeeperMetrics.class).bindTo(registry);

        assertThat(context.getBean(HealthIndicator.class).health().getStatus()).isEqualTo(Status.UP);
        assertThat(registry.get("slotkeeper.coordinator.connected").gauge().value())
                .isZero();
        assertThat(registry.get("slotkeeper.commands.retries").functionCounter().count())
                .isZero();
    }

    @Test
    void theStartFailsWithoutAMapAndWithoutNodes() {
        properties.remove("spring.data.redis.cluster.nodes");
        properties.put("spring.data.redis.cluster.max-redirects", "9");
        properties.put("slotkeeper.startup-timeout", "1ms");

        assertThatThrownBy(this::start).rootCause().hasMessageStartingWith("No coordinator in slotkeeper.coordinators");
    }

    @Test
    void theStarterIsInactiveWithoutCoordinators() {
        properties.remove("slotkeeper.coordinators[0]");

        assertThat(start()).isExactlyInstanceOf(LettuceConnectionFactory.class);
        assertThat(context.getBeansOfType(SlotMapSubscription.class)).isEmpty();
    }

    @Test
    void theApplicationsOwnFactoryIsKept() {
        LettuceConnectionFactory own = new LettuceConnectionFactory("127.0.0.1", silent.getLocalPort());
        context.registerBean("redisConnectionFactory", LettuceConnectionFactory.class, () -> own);

        assertThat(start()).isSameAs(own);
    }

    @Test
    void twoTokensAreRejectedWithoutRevealingOne() {
        properties.put("slotkeeper.token", "secret");
        properties.put("slotkeeper.token-file", "token");

        assertThatThrownBy(this::start)
                .rootCause()
                .hasMessage("Set either slotkeeper.token or slotkeeper.token-file, not both.");
    }

    @Test
    void theMetadataDescribesEveryProperty() throws IOException {
        try (InputStream file = getClass().getResourceAsStream("/META-INF/spring-configuration-metadata.json")) {
            String metadata = new String(file.readAllBytes(), StandardCharsets.UTF_8);
            for (RecordComponent property : SlotkeeperProperties.class.getRecordComponents()) {
                String name = property.getName().replaceAll("([A-Z])", "-$1").toLowerCase(Locale.ROOT);
                assertThat(metadata).contains("\"slotkeeper." + name + "\"");
            }
        }
    }

    private LettuceConnectionFactory start() {
        context.getEnvironment().getPropertySources().addFirst(new MapPropertySource("test", properties));
        context.register(Application.class);
        context.refresh();
        return context.getBean(LettuceConnectionFactory.class);
    }

    private List<String> errorsOfStart() {
        List<String> errors = new ArrayList<>();
        Logger logger = Logger.getLogger(ConfirmedWritesCheck.class.getName());
        logger.setFilter(entry -> !errors.add(entry.getMessage()));
        try {
            start();
        } finally {
            logger.setFilter(null);
        }
        return errors;
    }
}
