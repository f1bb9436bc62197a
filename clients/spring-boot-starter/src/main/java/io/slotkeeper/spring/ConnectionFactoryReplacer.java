package io.slotkeeper.spring;

import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import java.util.Map;
import java.util.Optional;
import org.springframework.beans.factory.ObjectProvider;
import org.springframework.beans.factory.config.BeanFactoryPostProcessor;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.config.DestructionAwareBeanPostProcessor;
import org.springframework.core.PriorityOrdered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.task.SimpleAsyncTaskExecutor;
import org.springframework.data.redis.connection.RedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;

/**
 * Replaces Spring Boot's connection factory, before it starts, with a {@link FollowingConnectionFactory} that has the
 * same configuration.
 *
 * <p>Spring Boot thus still interprets {@code spring.data.redis.*}, SSL bundles, service connections and customizer
 * beans. Its classes for these differ between versions 3 and 4, and this starter refers to none of them.
 */
final class ConnectionFactoryReplacer
        implements BeanFactoryPostProcessor, DestructionAwareBeanPostProcessor, PriorityOrdered {
    private static final String BEAN = "redisConnectionFactory";
    private static final String VIRTUAL_THREADS_BEAN = "redisConnectionFactoryVirtualThreads";

    private final ConfigurableEnvironment environment;
    private final ObjectProvider<SlotMapSubscription> slots;
    private final ObjectProvider<SlotkeeperProperties> properties;
    private volatile FollowingConnectionFactory replacement;

    ConnectionFactoryReplacer(
            ConfigurableEnvironment environment,
            ObjectProvider<SlotMapSubscription> slots,
            ObjectProvider<SlotkeeperProperties> properties) {
        this.environment = environment;
        this.slots = slots;
        this.properties = properties;
    }

    /** Selects cluster mode with an empty default for the seed nodes. Spring Boot ignores or fails on cluster settings otherwise. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        environment
                .getPropertySources()
                .addLast(new MapPropertySource("slotkeeperDefaults", Map.of("spring.data.redis.cluster.nodes", "")));
    }

    @Override
    public Object postProcessBeforeInitialization(Object bean, String name) {
        if (!isBootsFactory(bean, name)) {
            return bean;
        }
        if (!(bean instanceof LettuceConnectionFactory original)) {
            throw new IllegalStateException(
                    "The Slotkeeper starter needs Lettuce, so spring.data.redis.client-type must be 'lettuce' or unset.");
        }
        FollowingConnectionFactory factory =
                new FollowingConnectionFactory(original, slots.getObject(), properties.getObject());
        if (name.equals(VIRTUAL_THREADS_BEAN)) {
            // The original's executor has no getter.
            SimpleAsyncTaskExecutor executor = new SimpleAsyncTaskExecutor("redis-");
            executor.setVirtualThreads(true);
            factory.setExecutor(executor);
        }
        replacement = factory;
        return factory;
    }

    @Override
    public boolean requiresDestruction(Object bean) {
        return bean instanceof LettuceConnectionFactory;
    }

    /** Destroys the replacement, because Spring destroys only the original. */
    @Override
    public void postProcessBeforeDestruction(Object bean, String name) {
        if (isBootsFactory(bean, name) && replacement != null) {
            replacement.destroy();
        }
    }

    /** Runs first, so that the application's post-processors see the replacement. */
    @Override
    public int getOrder() {
        return HIGHEST_PRECEDENCE;
    }

    /** Returns the client, or empty if the factory has not started yet. */
    Optional<FollowingClusterClient> client() {
        return Optional.ofNullable(replacement).flatMap(FollowingConnectionFactory::followingClient);
    }

    private static boolean isBootsFactory(Object bean, String name) {
        return bean instanceof RedisConnectionFactory && (name.equals(BEAN) || name.equals(VIRTUAL_THREADS_BEAN));
    }
}
