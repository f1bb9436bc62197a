package io.slotkeeper.blackbox.lab;

import io.slotkeeper.blackbox.plan.Layout;
import io.slotkeeper.blackbox.plan.Names;
import io.slotkeeper.blackbox.plan.Part;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three coordinators and three servers per shard, each on its own host. It lives as long as its {@link Sandbox}. */
public final class Installation {
    /** Agents run with this group ID, so that a firewall rule can tell their sockets from their servers'. */
    public static final int AGENT_GID = 4242;

    public static final Path LOGS = Sandbox.SCRATCH.resolve("logs");
    public static final Path BACKUPS = Sandbox.SCRATCH.resolve("backups");

    private static final long SUPERVISOR_MILLIS = 1_000;

    private final Product product;
    private final Layout layout;
    private final List<Host> coordinators;
    private final List<Host> servers;
    private volatile Consumer<String> restartListener = restart -> {};

    /** Builds the hosts and starts all processes. It does not wait for them. */
    public Installation(Product product, Layout layout) {
        this.product = product;
        this.layout = layout;
        Shell.run("mkdir", LOGS.toString());
        Network.createBridge();
        coordinators =
                IntStream.rangeClosed(1, 3).mapToObj(i -> new Host("c" + i, i)).toList();
        servers = IntStream.rangeClosed(1, 3 * layout.shards())
                .mapToObj(i -> new Host("n" + i, 10 + i))
                .toList();
        CommandLines lines = new CommandLines(product, layout, coordinators);
        coordinators.forEach(host -> install(host, Part.COORDINATOR, () -> lines.coordinator(host)));
        for (Host host : servers) {
            install(host, Part.SERVER, () -> lines.server(host));
            install(host, Part.AGENT, () -> lines.agent(host, "z" + servers.indexOf(host) % 3));
        }
        hosts().forEach(Host::restore);
        Thread supervisor = new Thread(this::supervise, "supervisor");
        supervisor.setDaemon(true);
        supervisor.start();
    }

    public Product product() {
        return product;
    }

    public Layout layout() {
        return layout;
    }

    public List<Host> coordinators() {
        return coordinators;
    }

    public List<Host> servers() {
        return servers;
    }

    public List<Host> hosts() {
        return Stream.concat(coordinators.stream(), servers.stream()).toList();
    }

    public Host hostAt(String address) {
        return hosts().stream()
                .filter(host -> host.address().equals(address))
                .findFirst()
                .orElseThrow();
    }

    /** The listener learns of each process that exited without the nemesis, such as a server that its agent killed. */
    public void onRestart(Consumer<String> listener) {
        restartListener = listener;
    }

    /** Runs a {@code slotkeeper} command from the clients' network. */
    public Shell.Result cli(String... arguments) {
        ProcessBuilder command =
                product.command(Stream.concat(Stream.of(product.launcher().toString()), Stream.of(arguments))
                        .toList());
        command.environment()
                .put(
                        "SLOTKEEPER_COORDINATOR",
                        coordinators.stream()
                                .map(host -> host.address() + ":8080")
                                .collect(Collectors.joining(",")));
        return Shell.attempt(command);
    }

    private void install(Host host, Part part, Supplier<List<String>> command) {
        Path log = LOGS.resolve(host.name() + "-" + Names.of(part) + ".log");
        boolean forks = part == Part.AGENT && layout.ownPids();
        host.services()
                .put(part, new Service(() -> product.command(host.network().inside(command.get())), forks, log));
    }

    private void supervise() {
        while (true) {
            Wait.millis(SUPERVISOR_MILLIS);
            for (Host host : hosts()) {
                host.services().forEach((part, service) -> {
                    if (service.supervise()) {
                        restartListener.accept("the supervisor restarts the " + Names.of(part) + " on " + host.name());
                    }
                });
            }
        }
    }
}
