package io.slotkeeper.system;

import io.slotkeeper.testkit.net.Host;
import io.slotkeeper.testkit.net.TestNetwork;
import java.util.List;
import java.util.Optional;

/**
 * Describes where the processes of a {@link SystemCluster} run. Either all use the loopback address, or each
 * coordinator and each agent with its node has a test host of the same name.
 *
 * @param network the test hosts; empty for the loopback address
 */
record HostLayout(Optional<TestNetwork> network) {
    static final HostLayout LOOPBACK = new HostLayout(Optional.empty());

    static HostLayout on(TestNetwork network) {
        return new HostLayout(Optional.of(network));
    }

    String address(String member) {
        return network.map(hosts -> hosts.host(member).address()).orElse("127.0.0.1");
    }

    /** Returns the prefix that runs a command on the host of a coordinator or agent. */
    List<String> enter(String member) {
        return network.map(hosts -> hosts.host(member).enter()).orElse(List.of());
    }

    Optional<Host> host(String member) {
        return network.map(hosts -> hosts.host(member));
    }
}
