package io.slotkeeper.testkit;

import java.util.List;
import java.util.Optional;
import java.util.Set;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.RedisClusterClient;
import redis.clients.jedis.SslOptions;

/**
 * The credentials for a node. The password is never printed.
 *
 * @param user the ACL user; empty for the default user
 * @param password empty for a node without a password
 * @param tls the TLS options; empty for a node without TLS
 * @param database the database to select; always 0 in cluster mode
 */
public record Login(Optional<String> user, Optional<String> password, Optional<SslOptions> tls, int database) {
    /** The login for nodes without a password. */
    public static final Login NONE = new Login(Optional.empty(), Optional.empty());

    /** Creates a login for database 0. */
    public Login(Optional<String> user, Optional<String> password, Optional<SslOptions> tls) {
        this(user, password, tls, 0);
    }

    /** Creates a login for nodes without TLS. */
    public Login(Optional<String> user, Optional<String> password) {
        this(user, password, Optional.empty());
    }

    /** Returns a login for the default user, with an optional password. */
    public static Login withPassword(Optional<String> password) {
        return new Login(Optional.empty(), password);
    }

    /** Returns a copy that selects another database. */
    public Login withDatabase(int index) {
        return new Login(user, password, tls, index);
    }

    /** Returns a Jedis configuration with these credentials. */
    public DefaultJedisClientConfig.Builder jedisConfig() {
        DefaultJedisClientConfig.Builder config =
                DefaultJedisClientConfig.builder().database(database);
        user.ifPresent(config::user);
        password.ifPresent(config::password);
        tls.ifPresent(config::sslOptions);
        return config;
    }

    /** Connects Jedis to the cluster that these nodes belong to. */
    public RedisClusterClient clusterClient(List<HostAndPort> nodes) {
        return RedisClusterClient.builder()
                .nodes(Set.copyOf(nodes))
                .clientConfig(jedisConfig().build())
                .build();
    }

    /** Omits the password. */
    @Override
    public String toString() {
        return "Login[" + user.orElse("default user") + "]";
    }

    /** Returns the login for a server with these options. */
    public static Login to(RedisServerOptions server) {
        return new Login(
                Optional.empty(), server.password(), server.tls().map(files -> ((Certificates) files).client()));
    }
}
