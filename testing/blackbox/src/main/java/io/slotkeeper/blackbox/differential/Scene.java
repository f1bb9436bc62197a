package io.slotkeeper.blackbox.differential;

import io.slotkeeper.blackbox.history.Recorder;
import io.slotkeeper.blackbox.lab.Host;
import io.slotkeeper.blackbox.lab.Service;
import io.slotkeeper.blackbox.plan.Part;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** What an {@link Action} works on. */
record Scene(Site site, Manager manager, Application application, Recorder recorder, Host primary, Host replica) {
    /** A process, by the role that it had when the incident began. */
    enum Role {
        PRIMARY,
        REPLICA,
        PRIMARY_AGENT,
        REPLICA_AGENT,
        /** The coordinator, all Sentinels, or all voting primaries of a Redis Cluster. */
        MANAGERS
    }

    Host host(Role role) {
        return switch (role) {
            case PRIMARY, PRIMARY_AGENT -> primary;
            case REPLICA, REPLICA_AGENT -> replica;
            case MANAGERS -> throw new IllegalArgumentException("the managers have no single host");
        };
    }

    List<Service> services(Role... roles) {
        return Stream.of(roles)
                .flatMap(this::servicesOf)
                .filter(Objects::nonNull)
                .toList();
    }

    private Stream<Service> servicesOf(Role role) {
        return switch (role) {
            case PRIMARY, REPLICA -> Stream.of(host(role).service(Part.SERVER));
            case PRIMARY_AGENT, REPLICA_AGENT -> Stream.of(host(role).service(Part.AGENT));
            case MANAGERS -> site.hosts().stream().map(host -> host.service(Part.COORDINATOR));
        };
    }
}
