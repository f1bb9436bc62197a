package io.slotkeeper.blackbox.lab;

import io.slotkeeper.blackbox.plan.Part;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Two groups on three hosts and in a standby site of one host. Each host has a coordinator, a host agent and a server of each group. */
public final class Fleet {
    /** The servers' port for each group. */
    public static final Map<String, Integer> GROUPS = Map.of("jobs", 6379, "pages", 6380);

    private final Lab lab = new Lab();
    private final Product product;
    private final Security security;
    private final List<Host> mainSite;
    private final Host standby;

    /** Builds the hosts and starts all processes. It does not wait for them. */
    public Fleet(Product product) {
        this.product = product;
        this.security = new Security(product);
        mainSite = IntStream.rangeClosed(1, 3)
                .mapToObj(i -> lab.addHost("db" + i, i))
                .toList();
        standby = lab.addHost("remote", 4);
        for (Host host : hosts()) {
            install(host, Part.COORDINATOR, coordinator(host));
            install(host, Part.AGENT, hostAgent(host));
            lab.install(host, Part.SERVER, true, () -> new ProcessBuilder("sh", "-c", servers(host)));
        }
        hosts().forEach(Host::restore);
    }

    public List<Host> mainSite() {
        return mainSite;
    }

    /** Returns the host of the standby site. Each host's zone is its name. */
    public Host standby() {
        return standby;
    }

    public List<Host> hosts() {
        return lab.hosts();
    }

    public Login login() {
        return security.login();
    }

    private void install(Host host, Part part, String arguments) {
        List<String> command = Stream.concat(
                        Stream.of(product.launcher().toString()), Stream.of(arguments.split(" ", -1)))
                .toList();
        lab.install(host, part, false, () -> product.command(command));
    }

    private String membership(Host host) {
        return "--host %s --seeds %s"
                .formatted(
                        host.address(),
                        hosts().stream().map(it -> it.address() + ":5701").collect(Collectors.joining(",")));
    }

    private String coordinator(Host host) {
        String site = host.equals(standby)
                ? "--standby-site " + host.name()
                : "--peers "
                        + mainSite.stream()
                                .map(it -> "c-" + it.name() + "=" + it.address() + ":6701")
                                .collect(Collectors.joining(","));
        return "coordinator --id c-%s --data-dir %s/coordinator --replicas 3 %s %s %s"
                .formatted(host.name(), host.data(), site, membership(host), security.coordinatorFlags());
    }

    private String hostAgent(Host host) {
        Path directory = Lab.CONFIGURATION.resolve(host.name());
        String login = security.agentFlags().replaceAll("--(\\S+) (\\S+) ?", "$1: $2\n");
        try {
            Files.createDirectories(directory);
            for (Map.Entry<String, Integer> group : GROUPS.entrySet()) {
                Files.writeString(
                        directory.resolve(host.name() + "-" + group.getKey() + ".yaml"),
                        login
                                + "group: %s\nredis: %s:%d\n"
                                        .formatted(group.getKey(), host.address(), group.getValue())
                                + (host.equals(standby) ? "priority: 0\n" : ""));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return "host-agent --name %s --zone %s --servers %s %s"
                .formatted(host.name(), host.name(), directory, membership(host));
    }

    private String servers(Host host) {
        return GROUPS.values().stream()
                .map(port ->
                        "mkdir -p %s/%d; %s --port %d --dir %s/%d --protected-mode no %s --replicaof 127.0.0.1 0 %s & "
                                .formatted(
                                        host.data(),
                                        port,
                                        product.server(),
                                        port,
                                        host.data(),
                                        port,
                                        Product.BOOT_GUARD,
                                        security.serverArguments()))
                .collect(Collectors.joining("", "", "wait"));
    }
}
