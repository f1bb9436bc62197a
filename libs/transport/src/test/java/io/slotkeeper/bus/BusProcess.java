package io.slotkeeper.bus;

import io.slotkeeper.bus.BusMember.Role;
import io.slotkeeper.bus.connection.MessageTransport;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * Runs a cluster member in its own JVM, with the arguments {@code ROLE NAME PORT SEEDS}. Agents send heartbeats and
 * reply to commands. Coordinators receive heartbeats and send commands to the agents {@code a1} and {@code a2}. The
 * process prints a line for each of these events: {@code UP}, {@code JOINED name}, {@code LEFT name}, and the first
 * {@code RECEIVED agent} and {@code ANSWERED agent}.
 */
public final class BusProcess {
    private static final long PERIOD_MILLIS = 20;
    private static final Set<String> PRINTED = new HashSet<>();

    private BusProcess() {}

    public static void main(String[] args) {
        Role role = Role.valueOf(args[0]);
        BusMember self = new BusMember(args[1], role, "z");
        BusOptions options = new BusOptions(
                self,
                "127.0.0.1",
                Integer.parseInt(args[2]),
                List.of(args[3].split(",")),
                Optional.empty(),
                0,
                Optional.empty());
        print("STARTED");
        HazelcastBus.start(options).onSuccess(bus -> run(bus, self)).onFailure(e -> print("FAILED " + e.getMessage()));
    }

    private static void run(ClusterBus bus, BusMember self) {
        print("UP");
        bus.membership().onJoined(member -> print("JOINED " + member.name()));
        bus.membership().onLeft(member -> print("LEFT " + member.name()));
        if (self.role() == Role.COORDINATOR) {
            coordinate(bus.vertx(), bus.transport());
        } else {
            serve(bus.vertx(), bus.transport(), self.name());
        }
    }

    private static void serve(Vertx vertx, MessageTransport transport, String name) {
        transport.handleRequests(AddressNames.agent(name, "i"), Future::succeededFuture);
        vertx.setPeriodic(
                PERIOD_MILLIS, id -> transport.send(AddressNames.HEARTBEATS, name.getBytes(StandardCharsets.UTF_8)));
    }

    private static void coordinate(Vertx vertx, MessageTransport transport) {
        transport.subscribe(
                AddressNames.HEARTBEATS,
                message -> printOnce("RECEIVED " + new String(message, StandardCharsets.UTF_8)));
        for (String agent : List.of("a1", "a2")) {
            vertx.setPeriodic(
                    PERIOD_MILLIS,
                    id -> transport
                            .request(AddressNames.agent(agent, "i"), new byte[] {1}, 500)
                            .onSuccess(reply -> printOnce("ANSWERED " + agent)));
        }
    }

    private static synchronized void printOnce(String line) {
        if (PRINTED.add(line)) {
            print(line);
        }
    }

    private static synchronized void print(String line) {
        System.out.println("> " + line);
        System.out.flush();
    }
}
