package io.slotkeeper.spring;

import io.lettuce.core.RedisURI;
import java.util.Optional;
import org.springframework.data.redis.connection.RedisConfiguration;
import org.springframework.data.redis.connection.lettuce.LettuceClientConfiguration;
import org.springframework.util.StringUtils;

/** Turns Spring's configuration into Lettuce's URIs, as Spring's factory does in private methods. */
final class RedisUris {
    private RedisUris() {}

    static <C extends RedisConfiguration & RedisConfiguration.WithAuthentication> RedisURI of(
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
