package io.slotkeeper.client.vertx;

import io.slotkeeper.client.vertx.BridgeConnection.BridgeRefusals;
import io.vertx.core.Future;
import io.vertx.core.VerticleBase;
import io.vertx.core.eventbus.DeliveryOptions;
import io.vertx.core.eventbus.Message;
import io.vertx.core.eventbus.ReplyException;
import io.vertx.core.json.JsonObject;
import io.vertx.core.net.ConnectOptions;
import io.vertx.core.net.HostAndPort;
import io.vertx.core.net.NetClient;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A verticle that offers the coordinators' event-bus addresses on the application's own event bus. It connects to a
 * coordinator's TCP bridge, so the application needs neither Hazelcast nor a clustered Vert.x.
 *
 * <pre>{@code
 * BridgeEndpoints bridges = BridgeEndpoints.at("10.0.0.1:7100", "10.0.0.2:7100")
 *         .withTokenFile(Path.of("api-token"))
 *         .withAuthorities(Path.of("ca.crt"));
 * vertx.deployVerticle(new CoordinatorBridge(bridges))
 *         .compose(id -> vertx.eventBus().request("slotkeeper.switchover", JsonObject.of("shard", "s1")));
 * }</pre>
 *
 * <p>The deployment fails if no coordinator accepts the connection. After that, the verticle moves to the next
 * coordinator whenever the current one disconnects, is silent for five seconds, or has lost its leader. It publishes a
 * snapshot to {@code slotkeeper.slots} on each connection, which replaces any missed changes.
 *
 * <p>A request is never sent twice. It fails with a {@link ReplyException}: either the coordinator's refusal, or
 *
 * <ul>
 *   <li>503 {@code NOT_READY} if it was not sent, because no coordinator is connected;
 *   <li>504 {@code OUTCOME_UNKNOWN} if the connection broke before the reply arrived.
 * </ul>
 *
 * <p>Deploy one instance per Vert.x instance, and undeploy it to disconnect.
 */
public final class CoordinatorBridge extends VerticleBase {
    private static final Logger LOG = LoggerFactory.getLogger(CoordinatorBridge.class);

    private static final String SLOTS = "slotkeeper.slots";
    private static final String SLOTS_GET = "slotkeeper.slots.get";
    private static final String PROGRESS = "slotkeeper.operations.progress";
    private static final List<String> REQUESTS = List.of(
            "slotkeeper.failover",
            "slotkeeper.switchover",
            "slotkeeper.pause",
            "slotkeeper.resume",
            "slotkeeper.drain",
            "slotkeeper.operations",
            "slotkeeper.observe",
            "slotkeeper.adopt",
            "slotkeeper.release",
            SLOTS_GET);

    private static final int CONNECT_TIMEOUT_MILLIS = 2000;
    private static final long RECONNECT_INTERVAL_MILLIS = 500;

    private final BridgeEndpoints endpoints;
    private NetClient client;
    private Optional<BridgeConnection> current = Optional.empty();
    private int nextAddress;
    private String lastProblem = "";
    private boolean stopped;

    /** Creates the verticle. It connects when it is deployed. */
    public CoordinatorBridge(BridgeEndpoints endpoints) {
        this.endpoints = endpoints;
    }

    @Override
    public Future<?> start() {
        stopped = false;
        client = vertx.createNetClient();
        REQUESTS.forEach(address -> vertx.eventBus().localConsumer(address, this::forward));
        return connectToAny(new ArrayList<>());
    }

    @Override
    public Future<?> stop() {
        stopped = true;
        current.ifPresent(connection -> connection.close("the bridge was undeployed"));
        return client.close();
    }

    /** Tries each coordinator once. {@code problems} collects the failures of this round. */
    private Future<Void> connectToAny(List<String> problems) {
        List<HostAndPort> addresses = endpoints.addresses();
        if (stopped || problems.size() == addresses.size()) {
            return Future.failedFuture("Cannot connect to a coordinator's TCP bridge (" + String.join("; ", problems)
                    + "). Check --bridge-port, the token, and that both sides or neither use TLS.");
        }
        HostAndPort address = addresses.get(nextAddress);
        nextAddress = (nextAddress + 1) % addresses.size();
        return readToken().compose(token -> connect(address, token)).recover(e -> {
            problems.add(address + ": " + describe(e));
            return connectToAny(problems);
        });
    }

    /** Vert.x wraps the reason for a failed TLS handshake in an exception with a generic message. */
    private static String describe(Throwable failure) {
        return failure instanceof SSLException && failure.getCause() != null
                ? "TLS failed: " + failure.getCause().getMessage()
                : failure.getMessage();
    }

    private Future<Void> connect(HostAndPort address, Optional<String> token) {
        ConnectOptions options = new ConnectOptions()
                .setHost(address.host())
                .setPort(address.port())
                .setTimeout(CONNECT_TIMEOUT_MILLIS);
        endpoints.tls().ifPresent(tls -> options.setSsl(true).setSslOptions(tls));
        return client.connect(options).compose(socket -> {
            BridgeConnection connection = new BridgeConnection(vertx, socket, this::publish);
            return subscribe(connection, token)
                    .andThen(snapshot -> {
                        if (snapshot.succeeded()) {
                            use(connection, address);
                            publish(SLOTS, snapshot.result());
                        } else {
                            connection.close(snapshot.cause().getMessage());
                        }
                    })
                    .mapEmpty();
        });
    }

    /** Registers for the publications, and returns a snapshot that is at least as new as the registration. */
    private static Future<Object> subscribe(BridgeConnection connection, Optional<String> token) {
        return connection
                .checkLeader()
                .compose(v -> connection.register(SLOTS, token))
                .compose(v -> connection.register(PROGRESS, token))
                .compose(v -> connection.request(SLOTS_GET, new JsonObject(), token, BridgeRefusals.tokenRequired()));
    }

    private void use(BridgeConnection connection, HostAndPort address) {
        LOG.info("Connected to the coordinator's TCP bridge at {}.", address);
        current = Optional.of(connection);
        lastProblem = "";
        connection.closed().onSuccess(reason -> {
            current = Optional.empty();
            if (!stopped) {
                LOG.warn("Lost the connection to the coordinator's TCP bridge at {}: {}", address, reason);
                reconnect();
            }
        });
    }

    private void reconnect() {
        connectToAny(new ArrayList<>()).onFailure(e -> {
            if (stopped) {
                return;
            }
            if (!lastProblem.equals(e.getMessage())) {
                lastProblem = e.getMessage();
                LOG.warn("{} Retrying.", lastProblem);
            }
            vertx.timer(RECONNECT_INTERVAL_MILLIS, TimeUnit.MILLISECONDS).onSuccess(v -> reconnect());
        });
    }

    private void publish(String address, Object body) {
        if (address.equals(SLOTS) || address.equals(PROGRESS)) {
            vertx.eventBus().publish(address, body, new DeliveryOptions().setLocalOnly(true));
        }
    }

    private void forward(Message<Object> request) {
        // Other body types may have no JSON encoding. The coordinator refuses a missing body with the right message.
        JsonObject body = request.body() instanceof JsonObject json ? json : null;
        String address = request.address();
        ReplyException ifRejected =
                address.equals(SLOTS_GET) ? BridgeRefusals.tokenRequired() : BridgeRefusals.adminTokenRequired();
        readToken()
                .compose(token -> current.map(connection -> connection.request(address, body, token, ifRejected))
                        .orElseGet(() -> Future.failedFuture("no coordinator is connected")))
                .onSuccess(request::reply)
                .onFailure(e -> {
                    ReplyException failure =
                            e instanceof ReplyException refusal ? refusal : BridgeRefusals.notSent(e.getMessage());
                    request.fail(failure.failureCode(), failure.getMessage());
                });
    }

    /** Reads the token on a worker thread. The reads are ordered, so requests keep their order. */
    private Future<Optional<String>> readToken() {
        return context.executeBlocking(endpoints::token, true);
    }
}
