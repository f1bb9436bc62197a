package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.client.Discovery;
import io.slotkeeper.blackbox.client.Resp;
import io.slotkeeper.blackbox.client.SlotMap;
import io.slotkeeper.blackbox.differential.Incident.Setup;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Wait;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Servers whose roles never change. The other managers use its set-up for servers that are already in use. */
final class NoManager implements Manager {
    private static final int SLOTS = 16_384;

    private final Site site;

    NoManager(Site site) throws IOException {
        this.site = site;
        if (site.isCluster()) {
            formCluster(site, List.of(), List.of("cluster-replica-no-failover yes"));
        } else {
            formGroup(site);
        }
    }

    @Override
    public Discovery discovery() {
        return site.isCluster()
                ? new Discovery.ClusterSlots(site.servers(), Site.LOGIN)
                : new Discovery.RoleCheck(site.servers().subList(0, 1), Site.LOGIN);
    }

    @Override
    public String switchOver(Host replica) {
        return "none, because there is no manager";
    }

    @Override
    public void moveSlot(String tag, Host from, Host to) throws IOException {
        migrate(site, tag, from, to);
    }

    /** The first server is the primary. */
    static void formGroup(Site site) throws IOException {
        Host primary = site.servers().get(0);
        for (Host host : site.servers()) {
            List<String> lines = new ArrayList<>();
            if (site.has(Setup.HOST_NAMES)) {
                lines.add("replica-announce-ip " + host.dnsName());
            }
            if (!host.equals(primary)) {
                lines.add("replicaof " + site.endpoint(primary) + " " + Resp.SERVER_PORT);
            }
            site.startServer(host, lines, List.of());
        }
        site.awaitReplicas();
    }

    /** Every second server is a replica of the one before it. The voters are running primaries, and get one slot each. */
    static void formCluster(Site site, List<Host> voters, List<String> lines) throws IOException {
        List<Host> servers = site.servers();
        for (Host host : servers) {
            site.startServer(
                    host,
                    Stream.concat(Stream.of("cluster-enabled yes"), lines.stream())
                            .toList(),
                    List.of());
        }
        List<Host> nodes = Stream.concat(voters.stream(), servers.stream()).toList();
        for (Host node : nodes) {
            String epoch = Integer.toString(nodes.indexOf(node) + 1);
            Site.await(node.name(), () -> site.call(node, "CLUSTER", "SET-CONFIG-EPOCH", epoch) != null);
        }
        for (Host voter : voters) {
            addSlots(site, voter, voters.indexOf(voter), voters.indexOf(voter));
        }
        int share = SLOTS / site.shards();
        for (int shard = 0; shard < site.shards(); shard++) {
            addSlots(site, servers.get(2 * shard), Math.max(voters.size(), shard * share), (shard + 1) * share - 1);
        }
        for (Host node : nodes) {
            for (Host other : nodes.subList(0, nodes.indexOf(node))) {
                site.call(node, "CLUSTER", "MEET", other.address(), Integer.toString(Resp.SERVER_PORT));
            }
        }
        for (int shard = 0; shard < site.shards(); shard++) {
            Host replica = servers.get(2 * shard + 1);
            String primary = id(site, servers.get(2 * shard));
            Site.await("gossip", () -> site.call(replica, "CLUSTER", "REPLICATE", primary) != null);
        }
        site.awaitReplicas();
        for (Host node : nodes) {
            Site.await("the view of " + node.name(), () -> knowsAllRoles(site, node));
        }
    }

    /** The steps of {@code redis-cli --cluster reshard}, by a careful operator who saves before the owner changes. */
    static void migrate(Site site, String tag, Host from, Host to) throws IOException {
        String slot = Integer.toString(SlotMap.slotOf(tag));
        site.call(to, "CLUSTER", "SETSLOT", slot, "IMPORTING", id(site, from));
        site.call(from, "CLUSTER", "SETSLOT", slot, "MIGRATING", id(site, to));
        List<String> command = new ArrayList<>(List.of("MIGRATE", to.address(), Integer.toString(Resp.SERVER_PORT)));
        command.addAll(List.of("", "0", "2000", "AUTH", Site.PASSWORD, "KEYS"));
        ((List<?>) site.call(from, "CLUSTER", "GETKEYSINSLOT", slot, "100000"))
                .forEach(key -> command.add((String) key));
        site.call(from, command.toArray(String[]::new));
        saveAll(site);
        for (Host node : List.of(to, from)) {
            site.call(node, "CLUSTER", "SETSLOT", slot, "NODE", id(site, to));
        }
    }

    /** Waits for replication and the next fsync of the AOFs, and then saves an RDB on every server that is up. */
    static void saveAll(Site site) {
        Wait.millis(2_500);
        for (Host server : site.servers()) {
            try {
                site.call(server, "SAVE");
            } catch (IOException down) {
                // An incident may have stopped the server.
            }
        }
    }

    private static boolean knowsAllRoles(Site site, Host node) throws IOException {
        String nodes = (String) site.call(node, "CLUSTER", "NODES");
        return nodes.lines().filter(line -> line.contains("slave")).count() == site.shards()
                && ((String) site.call(node, "CLUSTER", "INFO")).contains("cluster_state:ok");
    }

    private static void addSlots(Site site, Host node, int first, int last) throws IOException {
        site.call(node, "CLUSTER", "ADDSLOTSRANGE", Integer.toString(first), Integer.toString(last));
    }

    private static String id(Site site, Host node) throws IOException {
        return (String) site.call(node, "CLUSTER", "MYID");
    }
}
