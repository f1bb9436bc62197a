package io.slotkeeper.blackbox.client;

import io.slotkeeper.blackbox.history.Event.Client;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Login;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** How an application without a Slotkeeper library finds a primary. It needs no name server. Thread-safe. */
public interface Discovery {
    int SENTINEL_PORT = 26379;
    String GROUP = "mymaster";
    int TIMEOUT_MILLIS = 500;

    Client kind();

    /** The server that claims, or is said, to be the primary of this hash tag. */
    Host primaryOf(String tag) throws IOException;

    /** Takes the primary from the first Sentinel or coordinator that names one. */
    record Sentinels(List<Host> sentinels, List<Host> servers, Login login) implements Discovery {
        @Override
        public Client kind() {
            return Client.SENTINEL;
        }

        @Override
        public Host primaryOf(String tag) throws IOException {
            IOException failure = new IOException("no Sentinel or coordinator names a primary");
            for (Host host : sentinels) {
                try (Resp sentinel = new Resp(host.address(), SENTINEL_PORT, TIMEOUT_MILLIS, login)) {
                    if (sentinel.call("SENTINEL", "GET-MASTER-ADDR-BY-NAME", GROUP) instanceof List<?> address) {
                        return find(servers, address.get(0));
                    }
                } catch (IOException e) {
                    failure = e;
                }
            }
            throw failure;
        }
    }

    /** Asks the nodes in turn for {@code CLUSTER SLOTS}. */
    final class ClusterSlots implements Discovery {
        private final List<Host> nodes;
        private final Login login;
        private final AtomicInteger turn = new AtomicInteger();

        public ClusterSlots(List<Host> nodes, Login login) {
            this.nodes = nodes;
            this.login = login;
        }

        @Override
        public Client kind() {
            return Client.CLUSTER_SLOTS;
        }

        @Override
        public Host primaryOf(String tag) throws IOException {
            Host asked = nodes.get(turn.getAndIncrement() % nodes.size());
            int slot = SlotMap.slotOf(tag);
            try (Resp node = new Resp(asked.address(), Resp.SERVER_PORT, TIMEOUT_MILLIS, login)) {
                for (Object entry : (List<?>) node.call("CLUSTER", "SLOTS")) {
                    List<?> range = (List<?>) entry;
                    if ((Long) range.get(0) <= slot && slot <= (Long) range.get(1)) {
                        Object address = ((List<?>) range.get(2)).get(0);
                        return "".equals(address) ? asked : find(nodes, address);
                    }
                }
            }
            throw new IOException(asked.name() + " knows no owner of slot " + slot);
        }
    }

    /** A load balancer that takes turns between the servers that report {@code role:master}, as the usual HAProxy check does. */
    final class RoleCheck implements Discovery {
        private final List<Host> servers;
        private final Login login;
        private final AtomicInteger turn = new AtomicInteger();

        public RoleCheck(List<Host> servers, Login login) {
            this.servers = servers;
            this.login = login;
        }

        @Override
        public Client kind() {
            return Client.ROLE_CHECK;
        }

        @Override
        public Host primaryOf(String tag) throws IOException {
            List<Host> primaries = servers.stream().filter(this::passes).toList();
            if (primaries.isEmpty()) {
                throw new IOException("no server reports role:master");
            }
            return primaries.get(turn.getAndIncrement() % primaries.size());
        }

        private boolean passes(Host host) {
            try (Resp server = new Resp(host.address(), Resp.SERVER_PORT, TIMEOUT_MILLIS, login)) {
                return ((String) server.call("INFO", "replication")).contains("role:master");
            } catch (IOException down) {
                return false;
            }
        }
    }

    private static Host find(List<Host> servers, Object address) throws IOException {
        return servers.stream()
                .filter(host -> host.address().equals(address) || host.dnsName().equals(address))
                .findFirst()
                .orElseThrow(() -> new IOException(address + " is no server"));
    }
}
