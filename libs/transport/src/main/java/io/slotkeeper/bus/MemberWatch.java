package io.slotkeeper.bus;

import com.hazelcast.cluster.Cluster;
import com.hazelcast.cluster.Member;
import com.hazelcast.cluster.MembershipEvent;
import com.hazelcast.cluster.MembershipListener;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.core.LifecycleEvent.LifecycleState;
import io.slotkeeper.core.protocol.AddressNames;
import io.vertx.core.net.SocketAddress;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Translates Hazelcast's membership events into join and leave notifications.
 *
 * <p>The class compares member lists instead of relying on single events. A merge of two clusters replaces the whole
 * list and gives the local member a new ID, and listeners must not see that as a change. Listeners are called one at a
 * time, on Hazelcast threads.
 */
final class MemberWatch implements MemberRegistry, MembershipListener {
    private final List<Consumer<BusMember>> joined = new CopyOnWriteArrayList<>();
    private final List<Consumer<BusMember>> left = new CopyOnWriteArrayList<>();
    private Map<UUID, BusMember> known = new HashMap<>();

    private volatile Optional<Cluster> cluster = Optional.empty();
    private volatile CachedAddresses cachedAddresses = new CachedAddresses(Set.of(), Set.of());

    /**
     * Caches the control addresses for a member list. They are requested constantly, and a large cluster has a thousand
     * members.
     */
    private record CachedAddresses(Set<Member> members, Set<SocketAddress> controlAddresses) {}

    /** Starts tracking the cluster of this Hazelcast instance. */
    void track(HazelcastInstance hazelcast) {
        cluster = Optional.of(hazelcast.getCluster());
        hazelcast.getCluster().addMembershipListener(this);
        hazelcast.getLifecycleService().addLifecycleListener(event -> {
            if (event.getState() == LifecycleState.MERGED) {
                update();
            }
        });
        update();
    }

    @Override
    public synchronized void onJoined(Consumer<BusMember> listener) {
        joined.add(listener);
        known.values().forEach(listener);
    }

    @Override
    public void onLeft(Consumer<BusMember> listener) {
        left.add(listener);
    }

    @Override
    public List<BusMember> members() {
        return current().stream().map(MemberWatch::describe).toList();
    }

    /** Returns the control addresses of the coordinators among the members. */
    Set<SocketAddress> controlAddresses() {
        Set<Member> members = current();
        CachedAddresses last = cachedAddresses;
        if (!last.members().equals(members)) {
            last = new CachedAddresses(members, controlAddressesOf(members));
            cachedAddresses = last;
        }
        return last.controlAddresses();
    }

    private static Set<SocketAddress> controlAddressesOf(Set<Member> members) {
        return members.stream()
                .map(member -> member.getAttribute(AddressNames.MEMBER_CONNECT_ADDRESS))
                .filter(Objects::nonNull)
                .map(HostAddress::parse)
                .map(controlAddresses ->
                        SocketAddress.inetSocketAddress(controlAddresses.getPort(), controlAddresses.getHostString()))
                .collect(Collectors.toUnmodifiableSet());
    }

    @Override
    public Set<String> seeds() {
        return current().stream()
                .filter(member -> member.getAttribute(AddressNames.MEMBER_CONNECT_ADDRESS) != null)
                .map(MemberWatch::addressOf)
                .collect(Collectors.toSet());
    }

    static String addressOf(Member member) {
        return member.getAddress().getHost() + ":" + member.getAddress().getPort();
    }

    private Set<Member> current() {
        return cluster.map(Cluster::getMembers).orElse(Set.of());
    }

    @Override
    public void memberAdded(MembershipEvent event) {
        update();
    }

    @Override
    public void memberRemoved(MembershipEvent event) {
        update();
    }

    private synchronized void update() {
        Map<UUID, BusMember> now = new HashMap<>();
        current().stream()
                .filter(member -> !member.localMember())
                .forEach(member -> now.put(member.getUuid(), describe(member)));
        Map<UUID, BusMember> before = known;
        known = now;
        before.forEach((id, member) -> {
            if (!now.containsKey(id)) {
                left.forEach(listener -> listener.accept(member));
            }
        });
        now.forEach((id, member) -> {
            if (!before.containsKey(id)) {
                joined.forEach(listener -> listener.accept(member));
            }
        });
    }

    /**
     * Describes a member. A member without Slotkeeper's attributes is an application with its own Hazelcast
     * configuration.
     */
    private static BusMember describe(Member member) {
        String name = member.getAttribute(AddressNames.MEMBER_NAME);
        String role = member.getAttribute(AddressNames.MEMBER_ROLE);
        String zone = member.getAttribute(AddressNames.MEMBER_ZONE);
        return new BusMember(
                name == null ? member.getUuid().toString() : name,
                role == null ? BusMember.Role.APPLICATION : BusMember.Role.valueOf(role.toUpperCase(Locale.ROOT)),
                zone == null ? "" : zone);
    }
}
