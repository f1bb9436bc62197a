package io.slotkeeper.cli.setup.inventory;

import java.net.URI;
import java.util.List;
import java.util.Map;

/**
 * A valid inventory.
 *
 * @param text the file's content, which each bundle carries
 * @param drain whether the hosts switch over before a server stops, for which they hold an admin token
 * @param coordinatorSettings the lines of {@code coordinator.yaml} that come from the inventory, such as the size of the cluster
 * @param agentSettings further lines of {@code agent.yaml}
 */
public record Inventory(
        String text,
        List<Host> hosts,
        List<Host> coordinators,
        List<Node> nodes,
        boolean drain,
        Map<String, String> coordinatorSettings,
        Map<String, String> agentSettings) {

    public boolean hasCoordinator(Host host) {
        return coordinators.contains(host);
    }

    public List<Node> nodesOn(Host host) {
        return nodes.stream().filter(node -> node.host().equals(host)).toList();
    }

    public List<URI> coordinatorUrls() {
        return coordinators.stream()
                .map(host -> URI.create("https://" + host.address() + ":" + Port.API))
                .toList();
    }
}
