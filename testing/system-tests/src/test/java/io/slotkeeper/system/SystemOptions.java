package io.slotkeeper.system;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.local.RedisServerOptions;
import io.slotkeeper.testkit.Certificates;
import io.slotkeeper.testkit.Login;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/** What a {@link SystemCluster} is to be. Immutable. */
final class SystemOptions implements Cloneable {
    private final String name;
    private final int shards;
    private final int replicas;
    private RedisBinary binary = RedisBinary.find();
    private Optional<String> password = Optional.empty();
    private Optional<Certificates> tls = Optional.empty();
    private boolean overSockets;
    private boolean appendOnly;
    private boolean plainConf;
    private int coordinators = 1;
    private Places places = Places.LOOPBACK;
    private boolean agentsApart;
    private boolean oneJvm;
    private Release release = Release.THIS;
    private List<String> coordinatorFlags = List.of();
    private List<String> agentFlags = List.of();

    private SystemOptions(String name, int shards, int replicas) {
        this.name = name;
        this.shards = shards;
        this.replicas = replicas;
    }

    /**
     * A cluster with one coordinator, on loopback.
     *
     * @param name of the directory with its logs
     */
    static SystemOptions of(String name, int shards, int replicas) {
        return new SystemOptions(name, shards, replicas);
    }

    private SystemOptions with(Consumer<SystemOptions> change) {
        try {
            SystemOptions copy = (SystemOptions) clone();
            change.accept(copy);
            return copy;
        } catch (CloneNotSupportedException e) {
            throw new AssertionError(e);
        }
    }

    SystemOptions withCoordinators(int count) {
        return with(copy -> copy.coordinators = count);
    }

    SystemOptions withBinary(RedisBinary other) {
        return with(copy -> copy.binary = other);
    }

    /** The nodes have this password. */
    SystemOptions withPassword(String secret) {
        return with(copy -> copy.password = Optional.of(secret));
    }

    /** The nodes speak TLS only. */
    SystemOptions withTls(Certificates certificates) {
        return with(copy -> copy.tls = Optional.of(certificates));
    }

    /** Whether the nodes keep append-only files. */
    SystemOptions withAppendOnly(boolean yes) {
        return with(copy -> copy.appendOnly = yes);
    }

    /** Whether redis.conf has Redis' defaults and none of Slotkeeper's settings, as that of a cluster that was adopted. */
    SystemOptions withPlainConf(boolean yes) {
        return with(copy -> copy.plainConf = yes);
    }

    /** Agents talk to their nodes over unix sockets. */
    SystemOptions withUnixSockets() {
        return with(copy -> copy.overSockets = true);
    }

    /** Where everything runs. */
    SystemOptions withPlaces(Places others) {
        return with(copy -> copy.places = others);
    }

    /** Every agent has a process of its own, as in production: for tests that kill or stop one. */
    SystemOptions withAgentsApart() {
        return with(copy -> copy.agentsApart = true);
    }

    /** Coordinators and agents share a process on loopback: for tests that kill or stop none of them. */
    SystemOptions inOneJvm() {
        return with(copy -> copy.oneJvm = true);
    }

    /** Whose processes it begins with; also those of the agents are apart then. */
    SystemOptions withRelease(Release first) {
        return with(copy -> {
            copy.release = first;
            copy.agentsApart = true;
        });
    }

    /** More words for each coordinator. */
    SystemOptions withCoordinatorFlags(String... flags) {
        return with(copy -> copy.coordinatorFlags = List.of(flags));
    }

    /** More words for each agent. */
    SystemOptions withAgentFlags(String... flags) {
        return with(copy -> copy.agentFlags = List.of(flags));
    }

    String name() {
        return name;
    }

    int shards() {
        return shards;
    }

    int replicas() {
        return replicas;
    }

    int nodes() {
        return shards * (1 + replicas);
    }

    RedisBinary binary() {
        return binary;
    }

    Optional<String> password() {
        return password;
    }

    Optional<Certificates> tls() {
        return tls;
    }

    boolean overSockets() {
        return overSockets;
    }

    int coordinators() {
        return coordinators;
    }

    Places places() {
        return places;
    }

    /** Hosts of their own need processes of their own. */
    boolean agentsApart() {
        return agentsApart || places.network().isPresent();
    }

    boolean oneJvm() {
        return oneJvm;
    }

    Release release() {
        return release;
    }

    List<String> coordinatorFlags() {
        return coordinatorFlags;
    }

    List<String> agentFlags() {
        return agentFlags;
    }

    /** How clients log in to the nodes. */
    Login login() {
        return new Login(Optional.empty(), password, tls.map(Certificates::client));
    }

    /** To be applied to one node after the other: the first goes to the place of the first agent, and so on. */
    UnaryOperator<RedisServerOptions> redisOptions() {
        AtomicInteger agents = new AtomicInteger();
        // Release 0.2.0 does not form a cluster from fenced nodes.
        boolean bootGuard = release.launcher().isEmpty();
        return defaults -> {
            RedisServerOptions options = places.host("a" + agents.incrementAndGet())
                    .map(defaults::withHost)
                    .orElse(defaults)
                    .withLine(binary.debugLine())
                    .withPersistence(appendOnly || defaults.persistent());
            RedisServerOptions configured = plainConf ? options.withRedisDefaults() : options.withBootGuard(bootGuard);
            RedisServerOptions encrypted = tls.map(configured::withTls).orElse(configured);
            RedisServerOptions secured = password.map(encrypted::withPassword).orElse(encrypted);
            return overSockets ? secured.withUnixSocket(options.directory().resolve("redis.sock")) : secured;
        };
    }

    @Override
    public String toString() {
        return name + " (" + shards + " shards with " + replicas + " replicas, Redis " + binary.version() + ")";
    }
}
