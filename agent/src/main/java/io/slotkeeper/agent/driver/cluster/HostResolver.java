package io.slotkeeper.agent.driver.cluster;

import io.slotkeeper.bus.line.TimeLimit;
import io.slotkeeper.core.protocol.Endpoint;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.List;
import java.util.regex.Pattern;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Resolves host names, because {@code CLUSTER MEET} accepts only IP addresses. */
final class HostResolver {
    private static final Pattern ADDRESS = Pattern.compile("[0-9.]+|.*:.*");

    private static final Logger LOG = LoggerFactory.getLogger(HostResolver.class);
    private static final int TIMEOUT_MILLIS = 1000;

    private final Vertx vertx;
    private final NameService nameService;

    /** A blocking DNS lookup. */
    interface NameService {
        String addressOf(String host) throws UnknownHostException;
    }

    HostResolver(Vertx vertx) {
        this(vertx, host -> InetAddress.getByName(host).getHostAddress());
    }

    HostResolver(Vertx vertx, NameService nameService) {
        this.vertx = vertx;
        this.nameService = nameService;
    }

    /**
     * Returns the endpoints whose names resolve in time, with IP addresses as hosts. Fails only if no name resolves,
     * because one vanished host must not keep the node from meeting the others.
     */
    Future<List<Endpoint>> resolve(List<Endpoint> endpoints) {
        List<Future<Endpoint>> lookups = endpoints.stream().map(this::resolve).toList();
        return Future.join(lookups).transform(all -> {
            List<Endpoint> resolved = lookups.stream()
                    .filter(Future::succeeded)
                    .map(Future::result)
                    .toList();
            return all.failed() && resolved.isEmpty()
                    ? Future.failedFuture(all.cause())
                    : Future.succeededFuture(resolved);
        });
    }

    private Future<Endpoint> resolve(Endpoint endpoint) {
        if (ADDRESS.matcher(endpoint.host()).matches()) {
            return Future.succeededFuture(endpoint);
        }
        // The JDK blocks on the system resolver. It caches a late result for the next attempt.
        Future<String> lookup = vertx.executeBlocking(() -> nameService.addressOf(endpoint.host()), false);
        return TimeLimit.within(vertx, TIMEOUT_MILLIS, lookup)
                .map(address -> new Endpoint(endpoint.id(), address, endpoint.port(), endpoint.busPort()))
                .onFailure(e -> LOG.debug("Cannot resolve {}: {}", endpoint.host(), e.toString()));
    }
}
