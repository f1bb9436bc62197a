package io.slotkeeper.agent;

import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.protocol.DrillPermission;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * What an agent is to be. Start from {@link #of(String, RedisAddress)} and change what differs.
 *
 * @param name stable name, unique in the cluster: 1 to 63 letters, digits, dots, dashes or underscores
 * @param redis where its node listens
 * @param announce how clients and nodes reach the node; absent: as the agent does, which needs a TCP address
 * @param outside how clients outside reach it, when they do not do so as all others; absent: by the name that the node announces, if
 *     it has one
 * @param zone failure domain, empty when unknown
 * @param credentials how to log in; absent for a node without a password
 * @param tls how connections to all nodes are encrypted; absent when they are not
 * @param timing the rhythm
 * @param serving where it listens
 * @param drills which faults it makes on purpose when the leader orders so
 */
public record AgentOptions(
        String name,
        RedisAddress redis,
        Optional<Announce> announce,
        Optional<Address> outside,
        String zone,
        Optional<Credentials> credentials,
        Optional<RedisTls> tls,
        AgentTiming timing,
        AgentEndpoints serving,
        DrillPermission drills) {
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9._-]{1,63}");

    /**
     * How clients and other nodes reach a node.
     *
     * @param host host name or address
     * @param port client port, 1 to 65535
     * @param busPort cluster bus port, 1 to 65535; 0: what the node says, and {@code port + 10000} until it has said it
     */
    public record Announce(String host, int port, int busPort) {
        public Announce {
            if (host.isBlank() || port < 1 || port > 65_535 || busPort < 0 || busPort > 65_535) {
                throw new IllegalArgumentException("the announced address '" + host + ":" + port + "' with bus port "
                        + busPort + " does not exist; give a host and ports from 1 to 65535");
            }
        }
    }

    public AgentOptions {
        if (!NAME.matcher(name).matches()) {
            throw new IllegalArgumentException(
                    "'" + name + "' is not an agent name; use 1 to 63 letters, digits, dots, dashes and underscores");
        }
        Objects.requireNonNull(redis);
        if (announce.isEmpty() && redis.isUnix()) {
            throw new IllegalArgumentException("the node at " + redis
                    + " has no TCP address that others could use; set the announced host and port");
        }
        Objects.requireNonNull(outside);
        Objects.requireNonNull(zone);
        Objects.requireNonNull(credentials);
        Objects.requireNonNull(tls);
        Objects.requireNonNull(timing);
        Objects.requireNonNull(serving);
        Objects.requireNonNull(drills);
    }

    /**
     * No zone, no password, default rhythm, no HTTP server; others reach the node as the agent does.
     *
     * @throws IllegalArgumentException for a unix socket, which others cannot use
     */
    public static AgentOptions of(String name, RedisAddress redis) {
        return new AgentOptions(
                name,
                redis,
                Optional.empty(),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty(),
                AgentTiming.defaults(),
                AgentEndpoints.LOCAL,
                DrillPermission.NONE);
    }

    /** As {@link #of(String, RedisAddress)}, but others reach the node elsewhere. */
    public static AgentOptions of(String name, RedisAddress redis, Announce announce) {
        return new AgentOptions(
                name,
                redis,
                Optional.of(announce),
                Optional.empty(),
                "",
                Optional.empty(),
                Optional.empty(),
                AgentTiming.defaults(),
                AgentEndpoints.LOCAL,
                DrillPermission.NONE);
    }

    /** The address that others use. */
    public Announce announced() {
        return announce.orElseGet(() -> new Announce(redis.host(), redis.port(), 0));
    }

    /** Address to bind to. */
    public String host() {
        return serving.host();
    }

    /** A copy that logs in. */
    public AgentOptions withCredentials(Credentials other) {
        return new AgentOptions(name, redis, announce, outside, zone, Optional.of(other), tls, timing, serving, drills);
    }

    /** A copy whose connections to nodes are encrypted. */
    public AgentOptions withTls(RedisTls other) {
        return new AgentOptions(
                name, redis, announce, outside, zone, credentials, Optional.of(other), timing, serving, drills);
    }

    /** A copy with an HTTP server. */
    public AgentOptions withHealthPort(int other) {
        return new AgentOptions(
                name, redis, announce, outside, zone, credentials, tls, timing, serving.withHealthPort(other), drills);
    }

    /** A copy with another rhythm. */
    public AgentOptions withTiming(AgentTiming other) {
        return new AgentOptions(name, redis, announce, outside, zone, credentials, tls, other, serving, drills);
    }

    /** A copy that takes part in drills. */
    public AgentOptions withDrills(DrillPermission other) {
        return new AgentOptions(name, redis, announce, outside, zone, credentials, tls, timing, serving, other);
    }
}
