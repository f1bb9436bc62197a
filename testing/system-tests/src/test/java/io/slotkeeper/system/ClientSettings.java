package io.slotkeeper.system;

import io.lettuce.core.RedisURI;
import io.slotkeeper.testkit.Login;
import io.vertx.redis.client.RedisOptions;
import redis.clients.jedis.HostAndPort;

/** Configures Lettuce and the Vert.x client for a {@link Login}. They do not check certificates. */
final class ClientSettings {
    private ClientSettings() {}

    static RedisURI lettuce(HostAndPort node, Login login) {
        return lettuce(RedisURI.builder().withHost(node.getHost()).withPort(node.getPort()), login);
    }

    static RedisURI lettuce(RedisURI.Builder uri, Login login) {
        login.password().ifPresent(secret -> uri.withPassword(secret.toCharArray()));
        return uri.withSsl(login.tls().isPresent())
                .withVerifyPeer(false)
                .withDatabase(login.database())
                .build();
    }

    static RedisOptions vertx(HostAndPort node, Login login) {
        String scheme = login.tls().isPresent() ? "rediss://" : "redis://";
        RedisOptions options = new RedisOptions()
                .setConnectionString(scheme + node + (login.database() == 0 ? "" : "/" + login.database()));
        login.password().ifPresent(options::setPassword);
        options.getNetClientOptions().setTrustAll(true).setHostnameVerificationAlgorithm("");
        return options;
    }
}
