package io.slotkeeper.spring;

import io.slotkeeper.client.Coordinators;
import io.slotkeeper.client.Resend;
import io.slotkeeper.client.RetryPolicy;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.Supplier;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.ssl.SslBundles;
import org.springframework.util.StringUtils;

/**
 * The {@code slotkeeper.*} properties. The connections to the Redis nodes are configured with
 * {@code spring.data.redis.*}. An empty text counts as not set.
 *
 * @param coordinators the base URLs of all coordinators
 * @param token the API token; the {@code read} role is sufficient
 * @param tokenFile a file that contains the API token, and is read again for each connection
 * @param caFile a PEM file with the CA certificates to trust for the coordinators
 * @param sslBundle the SSL bundle for the connections to the coordinators
 * @param outsideAddresses whether to reach the nodes at their addresses for clients behind NAT or a load balancer
 * @param retryTimeout the total time that a command waits for a node that can serve it
 * @param resend the commands that are retried although they may already have run; the default is
 *     {@link Resend#REPEATABLE}, because Spring's stream listeners stop at their first exception
 * @param zone the zone of this application; reads go to nodes in this zone first, including replicas
 * @param startupTimeout the time to wait for the first slot map if no seed nodes are configured
 * @param confirmedWrites whether a write succeeds only once it would survive every automatic failover; the coordinators
 *     must run with {@code --write-safety confirmed}
 * @param confirmTimeout how long a confirmed write waits for its replicas
 */
@ConfigurationProperties("slotkeeper")
public record SlotkeeperProperties(
        @DefaultValue List<String> coordinators,
        String token,
        String tokenFile,
        String caFile,
        String sslBundle,
        boolean outsideAddresses,
        @DefaultValue("5s") Duration retryTimeout,
        @DefaultValue("repeatable") Resend resend,
        String zone,
        @DefaultValue("30s") Duration startupTimeout,
        boolean confirmedWrites,
        @DefaultValue("5s") Duration confirmTimeout) {

    public SlotkeeperProperties {
        coordinators = List.copyOf(coordinators);
        if (StringUtils.hasText(token) && StringUtils.hasText(tokenFile)) {
            throw new IllegalArgumentException("Set either slotkeeper.token or slotkeeper.token-file, not both.");
        }
        if (StringUtils.hasText(caFile) && StringUtils.hasText(sslBundle)) {
            throw new IllegalArgumentException("Set either slotkeeper.ca-file or slotkeeper.ssl-bundle, not both.");
        }
        if (retryTimeout.isNegative() || startupTimeout.isNegative()) {
            throw new IllegalArgumentException(
                    "slotkeeper.retry-timeout and slotkeeper.startup-timeout must not be negative.");
        }
        if (confirmTimeout.toMillis() < 1) {
            throw new IllegalArgumentException("slotkeeper.confirm-timeout must be at least 1 ms.");
        }
    }

    RetryPolicy retryPolicy() {
        RetryPolicy policy = new RetryPolicy(retryTimeout, resend);
        return confirmedWrites ? policy.withConfirmedWrites(confirmTimeout) : policy;
    }

    Coordinators toCoordinators(Supplier<SslBundles> bundles) throws IOException {
        Coordinators result = Coordinators.at(coordinators.toArray(String[]::new));
        if (StringUtils.hasText(token)) {
            result = result.withToken(token);
        }
        if (StringUtils.hasText(tokenFile)) {
            result = result.withTokenFile(Path.of(tokenFile));
        }
        if (StringUtils.hasText(caFile)) {
            result = result.withAuthorities(Path.of(caFile));
        }
        if (StringUtils.hasText(sslBundle)) {
            result = result.withTrust(bundles.get().getBundle(sslBundle).createSslContext());
        }
        return outsideAddresses ? result.withOutsideAddresses() : result;
    }

    /** Omits the token. */
    @Override
    public String toString() {
        return "SlotkeeperProperties" + coordinators;
    }
}
