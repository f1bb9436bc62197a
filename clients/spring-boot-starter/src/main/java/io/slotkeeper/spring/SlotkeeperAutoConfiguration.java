package io.slotkeeper.spring;

import io.slotkeeper.client.SlotMapSubscription;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.autoconfigure.condition.ConditionalOnExpression;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.context.annotation.Conditional;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.type.AnnotatedTypeMetadata;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Makes Spring Boot's Redis connection factory follow the slot map, and adds a health indicator and metrics.
 *
 * <p>It is active if {@code slotkeeper.coordinators} is set. An application's own {@link RedisConnectionFactory} is left
 * unchanged, and its own {@link SlotMapSubscription} is used.
 */
@AutoConfiguration(
        beforeName = {
            "org.springframework.boot.autoconfigure.data.redis.RedisAutoConfiguration",
            "org.springframework.boot.data.redis.autoconfigure.DataRedisAutoConfiguration"
        })
@Conditional(SlotkeeperAutoConfiguration.OnCoordinatorsCondition.class)
@EnableConfigurationProperties(SlotkeeperProperties.class)
public class SlotkeeperAutoConfiguration {
    /** Spring Boot's own annotation for this condition is in a different package in versions 3 and 4. */
    private static final String HEALTH_ENABLED =
            "${management.health.slotkeeper.enabled:${management.health.defaults.enabled:true}}";

    @Bean
    @ConditionalOnMissingBean
    SlotMapSubscription slotMapSubscription(SlotkeeperProperties properties, ObjectProvider<SslBundles> bundles)
            throws IOException {
        return SlotMapSubscription.to(properties.toCoordinators(bundles::getObject));
    }

    @Bean
    @ConditionalOnMissingBean(RedisConnectionFactory.class)
    static ConnectionFactoryReplacer slotkeeperConnectionFactoryReplacer(
            ConfigurableEnvironment environment,
            ObjectProvider<SlotMapSubscription> slots,
            ObjectProvider<SlotkeeperProperties> properties) {
        return new ConnectionFactoryReplacer(environment, slots, properties);
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.actuate.health.HealthIndicator")
    @ConditionalOnExpression(HEALTH_ENABLED)
    static class Boot3Health {
        @Bean
        @ConditionalOnMissingBean(name = "slotkeeperHealthIndicator")
        Boot3HealthIndicator slotkeeperHealthIndicator(SlotMapSubscription slots) {
            return new Boot3HealthIndicator(slots);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "org.springframework.boot.health.contributor.HealthIndicator")
    @ConditionalOnExpression(HEALTH_ENABLED)
    static class Boot4Health {
        @Bean
        @ConditionalOnMissingBean(name = "slotkeeperHealthIndicator")
        Boot4HealthIndicator slotkeeperHealthIndicator(SlotMapSubscription slots) {
            return new Boot4HealthIndicator(slots);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @ConditionalOnClass(name = "io.micrometer.core.instrument.binder.MeterBinder")
    static class Metrics {
        @Bean
        SlotkeeperMetrics slotkeeperMetrics(
                SlotMapSubscription slots, ObjectProvider<ConnectionFactoryReplacer> replacer) {
            return new SlotkeeperMetrics(slots, Optional.ofNullable(replacer.getIfAvailable()));
        }
    }

    /** Matches if {@code slotkeeper.coordinators} is not empty. {@code ConditionalOnProperty} would miss a YAML list. */
    static final class OnCoordinatorsCondition extends SpringBootCondition {
        @Override
        public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
            List<String> coordinators = Binder.get(context.getEnvironment())
                    .bind("slotkeeper.coordinators", Bindable.listOf(String.class))
                    .orElse(List.of());
            return coordinators.isEmpty()
                    ? ConditionOutcome.noMatch("slotkeeper.coordinators is not set")
                    : ConditionOutcome.match("slotkeeper.coordinators is set");
        }
    }
}
