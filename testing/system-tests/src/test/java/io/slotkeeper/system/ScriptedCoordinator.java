package io.slotkeeper.system;

import io.vertx.core.Vertx;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpServerRequest;
import io.vertx.core.http.ServerWebSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import redis.clients.jedis.HostAndPort;

/** A fake coordinator that serves a single-shard slot map under the test's control. Thread-safe. */
final class ScriptedCoordinator implements AutoCloseable {
    private final Vertx vertx = Vertx.vertx();
    private final List<ServerWebSocket> streams = new ArrayList<>();
    private final HttpServer server;
    private long version = 9;
    private String extraFields = "";
    private String map;

    /** Starts the server. Create the node arguments with {@link #node}. */
    ScriptedCoordinator(String primary, String... replicas) {
        map = snapshot(version, primary, replicas);
        server = vertx.createHttpServer(
                        new HttpServerOptions().setHost("127.0.0.1").addWebSocketSubProtocol("slotkeeper.v1.json"))
                .requestHandler(this::handle)
                .listen(0)
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
    }

    /** Returns a coordinator of another cluster, whose only node is unreachable at the given port. */
    static ScriptedCoordinator ofAnotherCluster(int port) {
        return new ScriptedCoordinator(node("%040d".formatted(1), new HostAndPort("127.0.0.1", port)));
    }

    /** Returns the JSON of a node. The node's external host name is {@code localhost}. */
    static String node(String id, HostAndPort address) {
        return """
                {"id":"%s","host":"%s","port":%3$d,"zone":"","outside":{"host":"localhost","port":%3$d}}""".formatted(id, address.getHost(), address.getPort());
    }

    private String snapshot(long version, String primary, String... replicas) {
        return """
                {"type":"snapshot","version":%d,"shards":[{"id":"s1","epoch":1,"slots":[[0,16383]],"state":"active",
                 %s"primary":%s,"replicas":[%s]}],"migrations":[]}""".formatted(version, extraFields, primary, String.join(",", replicas));
    }

    /** Makes the shard protect confirmed writes in all later maps. */
    synchronized void requireOneAck() {
        extraFields = "\"acks\":1,";
    }

    /** Presents the shard as a group that protects confirmed writes in all later maps. */
    synchronized void presentAsGroup() {
        extraFields = "\"acks\":1,\"mode\":\"standalone\",";
    }

    /** Sends a snapshot that skips several versions, as a slow or disconnected subscriber would receive it. */
    synchronized void skipTo(String primary, String... replicas) {
        version += 10;
        map = snapshot(version, primary, replicas);
        streams.forEach(stream -> stream.writeTextMessage(map));
    }

    private synchronized void handle(HttpServerRequest request) {
        if (request.path().equals("/v1/slots")) {
            request.response().end(map);
        } else {
            request.toWebSocket().onSuccess(this::serve);
        }
    }

    private synchronized void serve(ServerWebSocket stream) {
        streams.add(stream);
        stream.writeTextMessage(map);
    }

    String address() {
        return "http://127.0.0.1:" + server.actualPort();
    }

    @Override
    public void close() {
        vertx.close()
                .toCompletionStage()
                .toCompletableFuture()
                .orTimeout(10, TimeUnit.SECONDS)
                .join();
    }
}
