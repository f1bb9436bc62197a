package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.client.Discovery;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.plan.Part;
import java.io.IOException;
import java.util.List;

/** Redis Cluster's own failover with its default settings. Two more primaries, without keys, form the quorum for it. */
final class RedisClusterManager implements Manager {
    private final Site site;

    RedisClusterManager(Site site) throws IOException {
        this.site = site;
        List<Host> voters = site.addManagerHosts(2);
        for (Host voter : voters) {
            site.start(voter, Part.COORDINATOR, site.withLogin(List.of("cluster-enabled yes")), List.of());
        }
        NoManager.formCluster(site, voters, List.of());
    }

    @Override
    public Discovery discovery() {
        return new Discovery.ClusterSlots(site.hosts(), Site.LOGIN);
    }

    @Override
    public String switchOver(Host replica) throws IOException {
        return (String) site.call(replica, "CLUSTER", "FAILOVER");
    }

    @Override
    public void moveSlot(String tag, Host from, Host to) throws IOException {
        NoManager.migrate(site, tag, from, to);
    }
}
