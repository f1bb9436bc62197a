package io.slotkeeper.agent.node;

import io.slotkeeper.agent.RedisAddress;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.net.InetAddress;
import java.net.URI;
import java.net.URISyntaxException;

/**
 * Formats a node's address as the URI that the Vert.x Redis Client requires. The URI never contains credentials.
 * Stateless.
 */
final class ClientEndpoint {
    private ClientEndpoint() {}

    static Future<String> of(Vertx vertx, RedisAddress address, boolean encrypted) {
        String scheme = encrypted ? "rediss" : "redis";
        try {
            return Future.succeededFuture(
                    address.isUnix()
                            ? new URI("unix", "", address.path(), null, null).toString()
                            : tcp(scheme, address.host(), address.port()));
        } catch (URISyntaxException notAllowedInUri) {
            // Container names often contain an underscore, which a URI host does not allow. Use the IP address instead.
            return vertx.executeBlocking(
                    () -> tcp(scheme, InetAddress.getByName(address.host()).getHostAddress(), address.port()), false);
        }
    }

    private static String tcp(String scheme, String host, int port) throws URISyntaxException {
        return new URI(scheme, null, host, port, null, null, null).toString();
    }
}
