package io.slotkeeper.spring;

import io.lettuce.core.AbstractRedisClient;
import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.StatefulConnection;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.api.StatefulRedisClusterConnection;
import io.lettuce.core.codec.RedisCodec;
import io.slotkeeper.client.SlotMap;
import io.slotkeeper.client.SlotMapSubscription;
import io.slotkeeper.client.lettuce.FollowingClusterClient;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import org.springframework.data.redis.connection.RedisClusterConfiguration;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionProvider;
import org.springframework.util.StringUtils;

/** A connection factory in cluster mode whose client is a {@link FollowingClusterClient}. */
final class FollowingConnectionFactory extends LettuceConnectionFactory {
    private final SlotMapSubscription slots;
    private final SlotkeeperProperties properties;
    private volatile FollowingClusterClient followingClient;

    /** Creates a factory with the configuration of one that has not started. */
    FollowingConnectionFactory(
            LettuceConnectionFactory original, SlotMapSubscription slots, SlotkeeperProperties properties) {
        super(clusterConfigurationOf(original), original.getClientConfiguration());
        this.slots = slots;
        this.properties = properties;
    }

    private static RedisClusterConfiguration clusterConfigurationOf(LettuceConnectionFactory original) {
        if (original.isClusterAware()) {
            return original.getClusterConfiguration();
        }
        RedisStandaloneConfiguration standalone = original.getStandaloneConfiguration();
        RedisClusterConfiguration cluster = new RedisClusterConfiguration();
        cluster.setUsername(standalone.getUsername());
        cluster.setPassword(standalone.getPassword());
        return cluster;
    }

    @Override
    protected AbstractRedisClient createClient() {
        List<RedisURI> seeds = seedNodes();
        if (slots.map().isStandalone()) {
            throw new IllegalStateException("The Redis servers run without cluster mode. Set "
                    + ConnectionFactoryReplacer.GROUP + " to the name of the group, such as "
                    + slots.map().shards().get(0).id() + ".");
        }
        FollowingClusterClient client = getClientConfiguration()
                .getClientResources()
                .map(resources -> FollowingClusterClient.create(slots, resources, seeds, properties.retryPolicy()))
                .orElseGet(() -> FollowingClusterClient.create(slots, seeds, properties.retryPolicy()));
        client.setOptions(clientOptions());
        followingClient = client;
        return client;
    }

    private List<RedisURI> seedNodes() {
        List<RedisURI> configured = getClusterConfiguration().getClusterNodes().stream()
                .map(node -> uri(node.getHost(), node.getPort()))
                .toList();
        return configured.isEmpty()
                ? awaitMap().nodes().map(node -> uri(node.host(), node.port())).toList()
                : configured;
    }

    private SlotMap awaitMap() {
        try {
            SlotMap map = slots.awaitMap(properties.startupTimeout());
            if (map.nodes().findAny().isEmpty()) {
                throw new IllegalStateException("No coordinator in slotkeeper.coordinators sent a slot map within "
                        + properties.startupTimeout().toMillis()
                        + " ms; the log says why. To start without a coordinator, set"
                        + " spring.data.redis.cluster.nodes.");
            }
            return map;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the slot map.", e);
        }
    }

    private RedisURI uri(String host, int port) {
        return uriOf(host, port, getClientConfiguration(), getClusterConfiguration());
    }

    private ClusterClientOptions clientOptions() {
        ClusterClientOptions.Builder options = getClientConfiguration()
                .getClientOptions()
                .map(given -> given instanceof ClusterClientOptions cluster
                        ? cluster.mutate()
                        : ClusterClientOptions.builder(given))
                .orElseGet(ClusterClientOptions::builder);
        Optional.ofNullable(getClusterConfiguration().getMaxRedirects()).ifPresent(options::maxRedirects);
        return options.build();
    }

    @Override
    protected LettuceConnectionProvider doCreateConnectionProvider(AbstractRedisClient client, RedisCodec<?, ?> codec) {
        LettuceConnectionProvider provider = super.doCreateConnectionProvider(client, codec);
        if (!StringUtils.hasText(properties.zone())) {
            return provider;
        }
        ReadFrom candidates = getClientConfiguration().getReadFrom().orElse(ReadFrom.REPLICA_PREFERRED);
        return new ReadFromProvider(provider, followingClient.readFromZone(properties.zone(), candidates));
    }

    /** Sets a read preference on each new connection. */
    private record ReadFromProvider(LettuceConnectionProvider delegate, ReadFrom readFrom)
            implements LettuceConnectionProvider {
        @Override
        public <T extends StatefulConnection<?, ?>> CompletionStage<T> getConnectionAsync(Class<T> type) {
            return delegate.getConnectionAsync(type).thenApply(connection -> {
                if (connection instanceof StatefulRedisClusterConnection<?, ?> cluster) {
                    cluster.setReadFrom(readFrom);
                }
                return connection;
            });
        }
    }

    /** Turns Spring's configuration into Lettuce's URI, as Spring's factory does in private methods. */
    static <C extends RedisConfiguration & RedisConfiguration.WithAuthentication> RedisURI uriOf(
            String host, int port, LettuceClientConfiguration client, C servers) {
        RedisURI.Builder uri = RedisURI.Builder.redis(host, port)
                .withSsl(client.isUseSsl())
                .withVerifyPeer(client.getVerifyMode())
                .withStartTls(client.isStartTls())
                .withTimeout(client.getCommandTimeout());
        client.getClientName().ifPresent(uri::withClientName);
        Optional<char[]> password = servers.getPassword().toOptional();
        if (StringUtils.hasText(servers.getUsername())) {
            uri.withAuthentication(servers.getUsername(), password.orElseGet(() -> new char[0]));
        } else {
            password.ifPresent(uri::withPassword);
        }
        client.getRedisCredentialsProviderFactory()
                .map(factory -> factory.createCredentialsProvider(servers))
                .ifPresent(uri::withAuthentication);
        return uri.build();
    }
}
