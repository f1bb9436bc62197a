package io.slotkeeper.spring;

import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.lettuce.FollowingClient;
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
 * same configuration. If that configuration names a Sentinel master, the replacement is a {@link GroupConnectionFactory}.
 *
 * <p>Spring Boot thus still interprets {@code spring.data.redis.*}, SSL bundles, service connections and customizer
 * beans. Its classes for these differ between versions 3 and 4, and this starter refers to none of them.
 */
final class ConnectionFactoryReplacer
        implements BeanFactoryPostProcessor, DestructionAwareBeanPostProcessor, PriorityOrdered {
    /** The property that names a group. */
    static final String GROUP = "spring.data.redis.sentinel.master";

    private static final String BEAN = "redisConnectionFactory";
    private static final String VIRTUAL_THREADS_BEAN = "redisConnectionFactoryVirtualThreads";

    private final ConfigurableEnvironment environment;
    private final ObjectProvider<SlotMapSubscription> slots;
    private final ObjectProvider<SlotkeeperProperties> properties;
    private volatile LettuceConnectionFactory replacement;

    ConnectionFactoryReplacer(
            ConfigurableEnvironment environment,
            ObjectProvider<SlotMapSubscription> slots,
            ObjectProvider<SlotkeeperProperties> properties) {
        this.environment = environment;
        this.slots = slots;
        this.properties = properties;
    }

    /** Adds an empty default for the Sentinels or the seed nodes. Spring Boot ignores or fails on the mode's settings otherwise. */
    @Override
    public void postProcessBeanFactory(ConfigurableListableBeanFactory beans) {
        String nodes = environment.containsProperty(GROUP)
                ? "spring.data.redis.sentinel.nodes"
                : "spring.data.redis.cluster.nodes";
        environment.getPropertySources().addLast(new MapPropertySource("slotkeeperDefaults", Map.of(nodes, "")));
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
        LettuceConnectionFactory factory = original.isRedisSentinelAware()
                ? new GroupConnectionFactory(original, slots.getObject(), properties.getObject())
                : new FollowingConnectionFactory(original, slots.getObject(), properties.getObject());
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

    boolean hasReplaced() {
        return replacement != null;
    }

    /** Returns the client, or empty if the factory has not started yet. */
    Optional<FollowingClient> client() {
        return clientOf(replacement);
    }

    /** Returns the client of a running factory if it is an adapter. The factory may be null. */
    static Optional<FollowingClient> clientOf(RedisConnectionFactory factory) {
        return factory instanceof LettuceConnectionFactory lettuce
                        && lettuce.isRunning()
                        && lettuce.getNativeClient() instanceof FollowingClient client
                ? Optional.of(client)
                : Optional.empty();
    }

    private static boolean isBootsFactory(Object bean, String name) {
        return bean instanceof RedisConnectionFactory && (name.equals(BEAN) || name.equals(VIRTUAL_THREADS_BEAN));
    }
}
