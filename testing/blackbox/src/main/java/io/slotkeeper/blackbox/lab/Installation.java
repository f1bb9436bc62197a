package io.slotkeeper.blackbox.lab;

import io.slotkeeper.blackbox.plan.Layout;
import io.slotkeeper.blackbox.plan.Names;
import io.slotkeeper.blackbox.plan.Part;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Three coordinators and three servers per shard, each on its own host. It lives as long as its {@link Sandbox}. */
public final class Installation {
    /** Agents run with this group ID, so that a firewall rule can tell their sockets from their servers'. */
    public static final int AGENT_GID = 4242;

    public static final Path BACKUPS = Sandbox.SCRATCH.resolve("backups");

    private final Lab lab = new Lab();
    private final Product product;
    private final Layout layout;
    private final Security security;
    private final List<Host> coordinators;
    private final List<Host> servers;

    /** Builds the hosts and starts all processes. It does not wait for them. */
    public Installation(Product product, Layout layout) {
        this.product = product;
        this.layout = layout;
        this.security = new Security(product);
        coordinators = IntStream.rangeClosed(1, 3)
                .mapToObj(i -> lab.addHost("c" + i, i))
                .toList();
        servers = IntStream.rangeClosed(1, 3 * layout.shards())
                .mapToObj(i -> lab.addHost("n" + i, 10 + i))
                .toList();
        CommandLines lines = new CommandLines(product, layout, security, coordinators);
        coordinators.forEach(host -> install(host, Part.COORDINATOR, () -> lines.coordinator(host)));
        for (Host host : servers) {
            install(host, Part.SERVER, () -> lines.server(host));
            install(host, Part.AGENT, () -> lines.agent(host, "z" + servers.indexOf(host) % 3));
        }
        hosts().forEach(Host::restore);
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
        lab.onRestart((host, part) ->
                listener.accept("the supervisor restarts the " + Names.of(part) + " on " + host.name()));
    }

    /** Runs a {@code slotkeeper} command from the clients' network. */
    public Shell.Result cli(String... arguments) {
        return product.cli(coordinators, arguments);
    }

    public Shell.Result backUp(String directory) {
        return cli(("backup --to " + directory + " " + security.commandFlags()).split(" ", -1));
    }

    /** Returns how clients log in to the servers and to the topology ports. */
    public Login login() {
        return security.login();
    }

    private void install(Host host, Part part, Supplier<List<String>> command) {
        boolean forks = part == Part.AGENT && layout.ownPids();
        lab.install(host, part, forks, () -> product.command(command.get()));
    }
}
