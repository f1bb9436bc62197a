package io.slotkeeper.system;

import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisServerOptions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/** The configuration of a {@link SystemCluster}. Immutable. */
final class SystemOptions implements Cloneable {
    private final String name;
    private final int shards;
    private final int replicas;
    private List<String> groups = List.of();
    private RedisBinary binary = RedisBinary.find();
    private Optional<Security> security = Optional.empty();
    private boolean overSockets;
    private boolean appendOnly;
    private Optional<String> appendFsync = Optional.empty();
    private boolean plainConf;
    private int coordinators = 1;
    private HostLayout hostLayout = HostLayout.LOOPBACK;
    private boolean separateAgents;
    private boolean oneJvm;
    private Release release = Release.THIS;
    private List<String> coordinatorFlags = List.of();
    private List<String> agentFlags = List.of();
    private Map<String, List<String>> flagsByAgent = Map.of();
    private List<String> zones = List.of("z0", "z1");
    private IntFunction<String> agentJvms = index -> "agents";

    private SystemOptions(String name, int shards, int replicas) {
        this.name = name;
        this.shards = shards;
        this.replicas = replicas;
    }

    /**
     * Returns the options for a cluster with one coordinator on the loopback address.
     *
     * @param name the name of the cluster's log directory
     */
    static SystemOptions of(String name, int shards, int replicas) {
        return new SystemOptions(name, shards, replicas);
    }

    /** Returns the options for groups of servers without cluster mode. Consecutive agents share a group. */
    static SystemOptions ofGroups(String name, List<String> groups, int replicas) {
        return of(name, groups.size(), replicas).with(copy -> copy.groups = List.copyOf(groups));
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

    /** Replaces the default, which is {@link Security#production}. */
    SystemOptions withSecurity(Security other) {
        return with(copy -> copy.security = Optional.of(other));
    }

    /** Sets whether the nodes keep AOFs. */
    SystemOptions withAppendOnly(boolean yes) {
        return with(copy -> copy.appendOnly = yes);
    }

    /** Lets the nodes keep AOFs with this {@code appendfsync} policy. */
    SystemOptions withAppendFsync(String policy) {
        return withAppendOnly(true).with(copy -> copy.appendFsync = Optional.of(policy));
    }

    /** Sets whether redis.conf has the Redis defaults and none of Slotkeeper's settings, as in an adopted cluster. */
    SystemOptions withPlainConf(boolean yes) {
        return with(copy -> copy.plainConf = yes);
    }

    /** Makes the agents connect to their nodes over Unix sockets. */
    SystemOptions withUnixSockets() {
        return with(copy -> copy.overSockets = true);
    }

    /** Sets the hosts that the processes run on. */
    SystemOptions withHostLayout(HostLayout others) {
        return with(copy -> copy.hostLayout = others);
    }

    /** Gives every agent its own process, as in production. Needed by tests that kill or freeze an agent. */
    SystemOptions withSeparateAgents() {
        return with(copy -> copy.separateAgents = true);
    }

    /**
     * Runs coordinators and agents in one process on the loopback address. Suits tests that kill or freeze none of
     * them.
     */
    SystemOptions inOneJvm() {
        return with(copy -> copy.oneJvm = true);
    }

    /** Sets the release that the cluster starts with. This also gives every agent its own process. */
    SystemOptions withRelease(Release first) {
        return with(copy -> {
            copy.release = first;
            copy.separateAgents = true;
        });
    }

    /** Sets additional arguments for each coordinator. */
    SystemOptions withCoordinatorFlags(String... flags) {
        return with(copy -> copy.coordinatorFlags = List.of(flags));
    }

    /** Sets additional arguments for each agent. */
    SystemOptions withAgentFlags(String... flags) {
        return with(copy -> copy.agentFlags = List.of(flags));
    }

    /** Sets additional arguments for one agent. */
    SystemOptions withFlagsOf(String agent, String... flags) {
        Map<String, List<String>> all = new HashMap<>(flagsByAgent);
        all.put(agent, List.of(flags));
        return with(copy -> copy.flagsByAgent = Map.copyOf(all));
    }

    /** Sets the zones that the agents get in turn. */
    SystemOptions withZones(String... names) {
        return with(copy -> copy.zones = List.of(names));
    }

    /** Names the JVM of each agent by its index, from 0. Agents that share a JVM are killed or frozen together. */
    SystemOptions withAgentJvms(IntFunction<String> names) {
        return with(copy -> copy.agentJvms = names);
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

    boolean standalone() {
        return !groups.isEmpty();
    }

    /** Returns the group of the node with this index, from 0; empty in cluster mode. */
    Optional<String> groupOf(int node) {
        return standalone() ? Optional.of(groups.get(node / (1 + replicas))) : Optional.empty();
    }

    RedisBinary binary() {
        return binary;
    }

    Security security() {
        return security.orElseGet(() -> Security.production(binary));
    }

    boolean overSockets() {
        return overSockets;
    }

    int coordinators() {
        return coordinators;
    }

    HostLayout hostLayout() {
        return hostLayout;
    }

    /** Returns whether every agent has its own process, which separate hosts require. */
    boolean separateAgents() {
        return separateAgents || hostLayout.network().isPresent();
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

    List<String> agentFlags(String agent) {
        return Stream.concat(agentFlags.stream(), flagsByAgent.getOrDefault(agent, List.of()).stream())
                .toList();
    }

    String zoneOf(int node) {
        return zones.get(node % zones.size());
    }

    String agentJvmOf(int node) {
        return agentJvms.apply(node);
    }

    /**
     * Returns a function to apply to the nodes in order. The first node gets the host of the first agent, and so on.
     */
    UnaryOperator<RedisServerOptions> redisOptions() {
        AtomicInteger agents = new AtomicInteger();
        return inClusterMode -> {
            RedisServerOptions defaults = standalone() ? inClusterMode.withoutClusterMode() : inClusterMode;
            RedisServerOptions options = hostLayout
                    .host("a" + agents.incrementAndGet())
                    .map(defaults::withHost)
                    .orElse(defaults)
                    .withLine(binary.debugLine())
                    .withPersistence(appendOnly || defaults.persistent());
            RedisServerOptions synced = appendFsync
                    .map(policy -> options.withLine("appendfsync " + policy))
                    .orElse(options);
            RedisServerOptions configured = plainConf ? synced.withRedisDefaults() : synced.withBootGuard(true);
            RedisServerOptions secured = security().protect(configured, binary);
            return overSockets ? secured.withUnixSocket(options.directory().resolve("redis.sock")) : secured;
        };
    }

    @Override
    public String toString() {
        return name + " (" + shards + (standalone() ? " groups" : " shards") + " with " + replicas + " replicas, Redis "
                + binary.version() + ")";
    }
}
