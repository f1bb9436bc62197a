package io.slotkeeper.spring;

import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.RedisURI;
import io.slotkeeper.client.Group;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.lettuce.FollowingGroupClient;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.util.StringUtils;

/** A connection factory in standalone mode whose client is a {@link FollowingGroupClient}. Its host is the group's name. */
final class GroupConnectionFactory extends LettuceConnectionFactory {
    private final SlotMapSubscription slots;
    private final SlotkeeperProperties properties;

    /** Creates a factory with the configuration of one for Sentinel that has not started. */
    GroupConnectionFactory(
            LettuceConnectionFactory original, SlotMapSubscription slots, SlotkeeperProperties properties) {
        super(configurationOf(original.getSentinelConfiguration()), original.getClientConfiguration());
        if (getClientConfiguration().getReadFrom().isPresent() || StringUtils.hasText(properties.zone())) {
            throw new IllegalStateException("The Slotkeeper starter sends all commands for a group to its primary, so"
                    + " slotkeeper.zone and spring.data.redis.lettuce.read-from must not be set.");
        }
        this.slots = slots;
        this.properties = properties;
    }

    private static RedisStandaloneConfiguration configurationOf(RedisSentinelConfiguration sentinel) {
        RedisStandaloneConfiguration group =
                new RedisStandaloneConfiguration(sentinel.getMaster().getName());
        group.setDatabase(sentinel.getDatabase());
        group.setUsername(sentinel.getUsername());
        group.setPassword(sentinel.getPassword());
        return group;
    }

    @Override
    protected AbstractRedisClient createClient() {
        new Group(getHostName()).require(slots, properties.startupTimeout());
        RedisURI uri = FollowingConnectionFactory.uriOf(
                getHostName(), getPort(), getClientConfiguration(), getStandaloneConfiguration());
        uri.setDatabase(getDatabase());
        FollowingGroupClient client = getClientConfiguration()
                .getClientResources()
                .map(resources -> FollowingGroupClient.create(slots, resources, uri, properties.retryPolicy()))
                .orElseGet(() -> FollowingGroupClient.create(slots, uri, properties.retryPolicy()));
        getClientConfiguration().getClientOptions().ifPresent(client::setOptions);
        return client;
    }
}
