package io.slotkeeper.coordinator.membership;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.slotkeeper.bus.BusMember;
import io.slotkeeper.bus.MemberRegistry;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The membership state of agents and coordinators as this coordinator sees it, for REST and the metrics. Thread-safe. */
public final class MemberStates {
    /** The state of one member. */
    public enum State {
        JOINED,
        /** The process was a member, and has stopped or become unreachable. */
        LEFT,
        /** The process has not been a member since this coordinator started. */
        UNKNOWN
    }

    private record Key(BusMember.Role role, String name) {}

    /** Counts processes, because a restarted one may join before its predecessor has left. */
    private record Entry(AtomicInteger processes, Gauge gauge) {}

    private final MeterRegistry registry;
    private final Map<Key, Entry> entries = new ConcurrentHashMap<>();

    private final Map<String, String> memberByAgent = new ConcurrentHashMap<>();

    public MemberStates(MeterRegistry registry) {
        this.registry = registry;
    }

    /** Tracks the members from now on, including this coordinator. */
    public void follow(MemberRegistry membership, BusMember self) {
        joined(self);
        membership.onLeft(this::left);
        membership.onJoined(this::joined);
    }

    /** Returns the state of the agent with this name. */
    public State ofAgent(String name) {
        Entry entry = entries.get(new Key(BusMember.Role.AGENT, memberOf(name)));
        if (entry == null) {
            return State.UNKNOWN;
        }
        return entry.processes().get() > 0 ? State.JOINED : State.LEFT;
    }

    /** Records in which member an agent runs. */
    public void onAgentIn(String agent, String member) {
        memberByAgent.put(agent, member);
    }

    /** Returns the agents that last ran in a member. */
    public List<String> agentsIn(String member) {
        return Stream.concat(Stream.of(member), memberByAgent.keySet().stream())
                .distinct()
                .filter(agent -> memberOf(agent).equals(member))
                .toList();
    }

    private String memberOf(String agent) {
        return memberByAgent.getOrDefault(agent, agent);
    }

    /** Drops the members that have left and are no longer part of the cluster, so that their metrics raise no alert. */
    public synchronized void retain(Set<String> agents, Set<String> coordinators) {
        memberByAgent.keySet().retainAll(agents);
        Set<String> members = agents.stream().map(this::memberOf).collect(Collectors.toSet());
        entries.forEach((key, entry) -> {
            Set<String> expected = key.role() == BusMember.Role.AGENT ? members : coordinators;
            if (entry.processes().get() == 0 && !expected.contains(key.name())) {
                entries.remove(key);
                registry.remove(entry.gauge());
            }
        });
    }

    private synchronized void joined(BusMember member) {
        // Applications often have a new name at each start.
        if (member.role() != BusMember.Role.APPLICATION) {
            entries.computeIfAbsent(new Key(member.role(), member.name()), this::register)
                    .processes()
                    .incrementAndGet();
        }
    }

    private synchronized void left(BusMember member) {
        Entry entry = entries.get(new Key(member.role(), member.name()));
        if (entry != null) {
            entry.processes().decrementAndGet();
        }
    }

    private Entry register(Key key) {
        AtomicInteger processes = new AtomicInteger();
        Gauge gauge = Gauge.builder("slotkeeper.member.up", processes, count -> Math.min(1, count.get()))
                .description("1 while an agent or coordinator is a member, 0 after it has left")
                .tag("member", key.name())
                .tag("role", key.role().name().toLowerCase(Locale.ROOT))
                .register(registry);
        return new Entry(processes, gauge);
    }
}
