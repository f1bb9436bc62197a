package io.slotkeeper.agent;

import io.slotkeeper.agent.node.AgentTiming;
import io.slotkeeper.agent.node.Announce;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.RedisAddress;
import io.slotkeeper.agent.node.RedisTls;
import io.slotkeeper.agent.node.RenamedCommands;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.core.protocol.DrillPermission;
import java.util.Optional;
import java.util.OptionalInt;

/** Builds the options of an agent that listens on the loopback address, and has the defaults of the flags. */
public final class AgentOptionsBuilder {
    private final String name;
    private final RedisAddress redis;
    private Optional<Credentials> credentials = Optional.empty();
    private Optional<RedisTls> tls = Optional.empty();
    private int healthPort;
    private AgentTiming timing = AgentTiming.defaults();
    private DrillPermission drills = DrillPermission.NONE;
    private Optional<String> group = Optional.empty();
    private Optional<RoleHook> roleHook = Optional.empty();
    private OptionalInt priority = OptionalInt.empty();
    private RenamedCommands renamed = RenamedCommands.NONE;
    private Optional<Announce> announce = Optional.empty();

    public AgentOptionsBuilder(String name, RedisAddress redis) {
        this.name = name;
        this.redis = redis;
    }

    public AgentOptionsBuilder withCredentials(Credentials value) {
        credentials = Optional.of(value);
        return this;
    }

    public AgentOptionsBuilder withTls(RedisTls value) {
        tls = Optional.of(value);
        return this;
    }

    public AgentOptionsBuilder withHealthPort(int value) {
        healthPort = value;
        return this;
    }

    public AgentOptionsBuilder withTiming(AgentTiming value) {
        timing = value;
        return this;
    }

    public AgentOptionsBuilder withDrills(DrillPermission value) {
        drills = value;
        return this;
    }

    public AgentOptionsBuilder withGroup(String value) {
        group = Optional.of(value);
        return this;
    }

    public AgentOptionsBuilder withRoleHook(RoleHook value) {
        roleHook = Optional.of(value);
        return this;
    }

    public AgentOptionsBuilder withPriority(int value) {
        priority = OptionalInt.of(value);
        return this;
    }

    public AgentOptionsBuilder withRenamed(RenamedCommands value) {
        renamed = value;
        return this;
    }

    public AgentOptionsBuilder withAnnounce(Announce value) {
        announce = Optional.of(value);
        return this;
    }

    public AgentOptions build() {
        return new AgentOptions(
                name,
                redis,
                announce,
                OutsideAddress.NONE,
                "",
                credentials,
                tls,
                timing,
                new AgentEndpoints("127.0.0.1", healthPort, 0, 0, AccessOptions.OPEN, Optional.empty()),
                drills,
                group,
                roleHook,
                priority,
                renamed,
                LostWritesOptions.DEFAULTS);
    }
}
