package io.slotkeeper.blackbox.differential;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.blackbox.client.Discovery;
import io.slotkeeper.blackbox.client.Rest;
import io.slotkeeper.blackbox.client.SlotMap;
import io.slotkeeper.blackbox.differential.Incident.Setup;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Login;
import io.slotkeeper.blackbox.lab.Product;
import io.slotkeeper.blackbox.lab.Shell;
import io.slotkeeper.blackbox.plan.Layout;
import io.slotkeeper.blackbox.plan.Part;
import io.slotkeeper.blackbox.round.Evidence;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** One coordinator and an agent beside each server. Their flags give only names, addresses and the number of shards. */
final class SlotkeeperManager implements Manager {
    private final Site site;
    private final Host coordinator;

    SlotkeeperManager(Site site) throws IOException {
        this.site = site;
        this.coordinator = site.addManagerHosts(1).get(0);
        boolean adopts = site.has(Setup.ADOPTED);
        start(
                coordinator,
                Part.COORDINATOR,
                "coordinator --data-dir %s %s"
                        .formatted(coordinator.data(), adopts ? "--adopt" : "--shards " + site.shards()));
        startServers(adopts);
        for (Host host : site.servers()) {
            start(host, Part.AGENT, "agent --name %s --announce %s:6379".formatted(host.name(), site.endpoint(host)));
        }
        if (adopts) {
            Site.await(
                    "the agents",
                    () -> get("/v1/status").path("nodes").size()
                            == site.servers().size());
            Site.await("the adoption", () -> cli("adopt"));
        }
        site.awaitReplicas();
        Site.await(
                "the coordinator", () -> Rest.get(coordinator, "/health/ready").ok());
    }

    private void startServers(boolean inUse) throws IOException {
        if (!inUse) {
            String arguments = Product.BOOT_GUARD + (site.isCluster() ? " " + Product.CLUSTER_MODE : "");
            for (Host host : site.servers()) {
                site.startServer(host, List.of(), List.of(arguments.split(" ", -1)));
            }
        } else if (site.isCluster()) {
            NoManager.formCluster(site, List.of(), List.of());
        } else {
            NoManager.formGroup(site);
        }
    }

    private void start(Host host, Part part, String words) {
        List<String> command = new ArrayList<>(List.of(site.product().launcher().toString()));
        command.addAll(List.of(words.split(" ", -1)));
        command.addAll(List.of("--host", site.endpoint(host), "--seeds", site.endpoint(coordinator) + ":5701"));
        site.lab().install(host, part, false, () -> {
            ProcessBuilder builder = site.product().command(command);
            if (part == Part.AGENT) {
                builder.environment().put("SLOTKEEPER_REDIS_PASSWORD", Site.PASSWORD);
            }
            return builder;
        });
        host.restore();
    }

    @Override
    public Discovery discovery() {
        return site.isCluster()
                ? new Discovery.ClusterSlots(site.servers(), Site.LOGIN)
                : new Discovery.Sentinels(List.of(coordinator), site.servers(), Login.NONE);
    }

    @Override
    public String switchOver(Host replica) {
        return Rest.post(coordinator, "/v1/shards/" + mainShard() + "/switchover", Map.of())
                .toString();
    }

    @Override
    public void moveSlot(String tag, Host from, Host to) throws IOException {
        cli("move", "--slots", Integer.toString(SlotMap.slotOf(tag)), "--to", mainShard());
    }

    @Override
    public List<String> lossReports() {
        return get("/v1/history?limit=1000").findParents("figures").stream()
                .filter(event -> event.path("figures").has("estimatedLossBytes"))
                .map(event -> event.path("text").asText())
                .filter(text -> text.matches(".*[Ww]rites .* lost.*"))
                .toList();
    }

    @Override
    public void saveStatus(Path directory) throws IOException {
        Evidence.saveStatus(directory, List.of(coordinator));
    }

    private String mainShard() {
        return SlotMap.parse(get("/v1/slots"))
                .shardOf(Layout.MAIN_TAG)
                .orElseThrow()
                .id();
    }

    private JsonNode get(String path) {
        return Rest.get(coordinator, path).json();
    }

    /** Returns true, or throws the command's output. */
    private boolean cli(String... arguments) throws IOException {
        Shell.Result result = site.product().cli(List.of(coordinator), arguments);
        if (result.code() != 0) {
            throw new IOException("slotkeeper " + arguments[0] + " failed: " + result.output());
        }
        return true;
    }
}
