package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.client.Resp;
import io.slotkeeper.blackbox.differential.Incident.Mode;
import io.slotkeeper.blackbox.differential.Incident.Setup;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Lab;
import io.slotkeeper.blackbox.lab.Login;
import io.slotkeeper.blackbox.lab.NameServer;
import io.slotkeeper.blackbox.lab.Product;
import io.slotkeeper.blackbox.lab.Wait;
import io.slotkeeper.blackbox.plan.Part;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The hosts and servers of one run: two servers for each shard. A {@link Manager} starts them, and adds its own hosts. */
final class Site {
    static final String PASSWORD = "differential";
    static final Login LOGIN = Login.withPassword(PASSWORD);
    /** A hash tag of the second shard. */
    static final String SECOND_TAG = "a";

    private static final long FORMATION_MILLIS = 180_000;
    private static final int TIMEOUT_MILLIS = 2_000;

    private final Lab lab = new Lab();
    private final Product product;
    private final Incident incident;
    private final Mode mode;
    private final List<Host> servers;
    private final Optional<NameServer> nameServer;

    /** Something to wait for. It does not hold yet if it throws. */
    interface Condition {
        boolean holds() throws IOException;
    }

    Site(Product product, Incident incident, Mode mode) throws IOException {
        this.product = product;
        this.incident = incident;
        this.mode = mode;
        this.servers = IntStream.rangeClosed(1, incident.has(Setup.TWO_SHARDS) ? 4 : 2)
                .mapToObj(i -> lab.addHost("n" + i, 10 + i))
                .toList();
        this.nameServer = incident.has(Setup.HOST_NAMES) ? Optional.of(new NameServer(lab)) : Optional.empty();
    }

    Lab lab() {
        return lab;
    }

    Product product() {
        return product;
    }

    boolean has(Setup setup) {
        return incident.has(setup);
    }

    boolean isCluster() {
        return mode == Mode.CLUSTER;
    }

    int shards() {
        return servers.size() / 2;
    }

    List<Host> servers() {
        return servers;
    }

    List<Host> hosts() {
        return lab.hosts();
    }

    NameServer nameServer() {
        return nameServer.orElseThrow();
    }

    List<Host> addManagerHosts(int count) {
        return IntStream.rangeClosed(1, count)
                .mapToObj(i -> lab.addHost("c" + i, i))
                .toList();
    }

    /** The name or address that configuration files use for a host. */
    String endpoint(Host host) {
        return nameServer.isPresent() ? host.dnsName() : host.address();
    }

    /** Starts a server with the incident's settings, further lines of {@code redis.conf}, and arguments. */
    void startServer(Host host, List<String> lines, List<String> arguments) throws IOException {
        List<String> all = new ArrayList<>(incident.settings());
        all.addAll(lines);
        start(host, Part.SERVER, withLogin(all), arguments);
    }

    List<String> withLogin(List<String> lines) {
        List<String> all = new ArrayList<>(List.of("requirepass " + PASSWORD, "masterauth " + PASSWORD));
        all.addAll(lines);
        return all;
    }

    /** Starts the server's binary with a configuration file of these lines. */
    void start(Host host, Part part, List<String> lines, List<String> arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of("dir " + host.data(), "logfile " + Lab.log(host, part)));
        all.addAll(lines);
        Path file = Files.write(Lab.CONFIGURATION.resolve(host.name() + ".conf"), all);
        List<String> command = new ArrayList<>(List.of(product.server(), file.toString()));
        command.addAll(arguments);
        lab.install(host, part, false, () -> new ProcessBuilder(command));
        host.restore();
    }

    Resp connect(Host host, int timeoutMillis) {
        return new Resp(host.address(), Resp.SERVER_PORT, timeoutMillis, LOGIN);
    }

    Object call(Host host, String... command) throws IOException {
        try (Resp server = connect(host, TIMEOUT_MILLIS)) {
            return server.call(command);
        }
    }

    /** The fields of {@code INFO replication}; none if the server does not answer. */
    Map<String, String> replication(Host host) {
        try {
            return ((String) call(host, "INFO", "replication"))
                    .lines()
                    .map(line -> line.split(":", 2))
                    .filter(field -> field.length == 2)
                    .collect(Collectors.toMap(field -> field[0], field -> field[1]));
        } catch (IOException down) {
            return Map.of();
        }
    }

    boolean isLinked(Host replica) {
        return "up".equals(replication(replica).get("master_link_status"));
    }

    void awaitReplicas() throws IOException {
        await("the replicas", () -> servers.stream().filter(this::isLinked).count() == shards());
    }

    /** Waits for a step of the set-up. */
    static void await(String what, Condition condition) throws IOException {
        List<IOException> failures = new ArrayList<>();
        boolean holds = Wait.until(FORMATION_MILLIS, () -> {
            try {
                return condition.holds();
            } catch (IOException e) {
                failures.add(0, e);
                return false;
            }
        });
        if (!holds) {
            throw new IOException("waited in vain for " + what + (failures.isEmpty() ? "" : ": " + failures.get(0)));
        }
    }
}
