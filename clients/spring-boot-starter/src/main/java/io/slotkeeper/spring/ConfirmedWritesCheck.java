package io.slotkeeper.spring;

import java.util.List;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.SmartInitializingSingleton;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.env.Environment;
import org.springframework.data.redis.connection.RedisConnectionFactory;

/**
 * Logs an error if {@code slotkeeper.confirmed-writes} is set, but no connection factory confirms writes. It also
 * runs without {@code slotkeeper.coordinators}, when the rest of the starter is inactive. The start does not fail, because such applications have worked with release 0.3.
 */
@AutoConfiguration
public class ConfirmedWritesCheck {
    @Bean
    @Lazy(false)
    SmartInitializingSingleton slotkeeperConfirmedWritesCheck(
            Environment environment,
            ObjectProvider<RedisConnectionFactory> factories,
            ObjectProvider<ConnectionFactoryReplacer> replacer) {
        return () -> {
            boolean wanted = Binder.get(environment)
                    .bind("slotkeeper.confirmed-writes", Boolean.class)
                    .orElse(false);
            if (wanted && !confirms(factories.stream().toList(), replacer)) {
                System.getLogger(ConfirmedWritesCheck.class.getName())
                        .log(
                                System.Logger.Level.ERROR,
                                "slotkeeper.confirmed-writes is set, but no connection factory confirms"
                                        + " writes. Set slotkeeper.coordinators. If the application defines its own"
                                        + " RedisConnectionFactory, remove it, or create its client with"
                                        + " RetryPolicy.withConfirmedWrites().");
            }
        };
    }

    /** The replacement is not inspected, because a post-processor of the application may have wrapped it. */
    private static boolean confirms(
            List<RedisConnectionFactory> factories, ObjectProvider<ConnectionFactoryReplacer> replacer) {
        return replacer.stream().anyMatch(ConnectionFactoryReplacer::hasReplaced)
                || factories.stream()
                        .flatMap(factory -> ConnectionFactoryReplacer.clientOf(factory).stream())
                        .anyMatch(client -> client.policy().confirmTimeout().isPresent());
    }
}
