package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.client.Discovery;
import io.slotkeeper.blackbox.client.Resp;
import io.slotkeeper.blackbox.differential.Incident.Setup;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Login;
import io.slotkeeper.blackbox.plan.Part;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/** Three Sentinels with their default settings, each on its own host. */
final class SentinelManager implements Manager {
    private final Site site;
    private final List<Host> sentinels;

    SentinelManager(Site site) throws IOException {
        this.site = site;
        this.sentinels = site.addManagerHosts(3);
        NoManager.formGroup(site);
        List<String> lines = new ArrayList<>();
        if (site.has(Setup.HOST_NAMES)) {
            lines.addAll(List.of("sentinel resolve-hostnames yes", "sentinel announce-hostnames yes"));
        }
        String primary = site.endpoint(site.servers().get(0));
        lines.add("sentinel monitor %s %s %d 2".formatted(Discovery.GROUP, primary, Resp.SERVER_PORT));
        lines.add("sentinel auth-pass %s %s".formatted(Discovery.GROUP, Site.PASSWORD));
        lines.add("protected-mode no");
        for (Host host : sentinels) {
            site.start(host, Part.COORDINATOR, lines, List.of("--sentinel"));
        }
        for (Host host : sentinels) {
            Site.await("the Sentinels", () -> call(host, "INFO", "sentinel").contains("slaves=1,sentinels=3"));
        }
    }

    @Override
    public Discovery discovery() {
        return new Discovery.Sentinels(sentinels, site.servers(), Login.NONE);
    }

    @Override
    public String switchOver(Host replica) throws IOException {
        return call(sentinels.get(0), "SENTINEL", "FAILOVER", Discovery.GROUP);
    }

    @Override
    public void moveSlot(String tag, Host from, Host to) {
        throw new UnsupportedOperationException("a group has no slots");
    }

    private static String call(Host host, String... command) throws IOException {
        try (Resp sentinel = new Resp(host.address(), Discovery.SENTINEL_PORT, 2_000, Login.NONE)) {
            return (String) sentinel.call(command);
        }
    }
}
