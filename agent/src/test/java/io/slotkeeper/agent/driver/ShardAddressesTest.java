package io.slotkeeper.agent.driver;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.bus.HostNames;
import io.slotkeeper.core.map.Address;
import io.slotkeeper.core.protocol.ShardHosts;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ShardAddressesTest {
    private static final Address NAMED = new Address("db1", 6379);
    private static final Address NUMERIC = new Address("127.0.0.2", 6379);

    private volatile String ip = NUMERIC.host();
    private final HostNames names = new HostNames(host -> InetAddress.getAllByName(ip), Duration.ZERO);
    private final ShardAddresses addresses = new ShardAddresses(names);

    @BeforeEach
    void receiveHosts() {
        addresses.onHosts(new ShardHosts(List.of(NAMED), List.of()));
        names.lookUp(NAMED.host()).join();
    }

    @Test
    void anIpAddressIsReportedAsTheMemberThatHasIt() {
        assertThat(addresses.nameOf(NUMERIC)).isEqualTo(NAMED);
        assertThat(addresses.isOutdated(NUMERIC, false)).isFalse();
        for (Address foreign : List.of(new Address("127.0.0.2", 6380), new Address("127.0.0.3", 6379))) {
            assertThat(addresses.nameOf(foreign)).isEqualTo(foreign);
        }
    }

    @Test
    void aReplicaThatFollowsANameNeedsTheAddress() {
        assertThat(addresses.isOutdated(NAMED, true)).isTrue();
    }

    @Test
    void aMovedNameStaysThePrimaryAndIsFollowedOnceTheLinkIsLost() {
        addresses.onFollow(NUMERIC, NAMED);
        ip = "127.0.0.3";

        await().until(() -> addresses.isOutdated(NUMERIC, false));
        assertThat(addresses.isOutdated(NUMERIC, true)).isFalse();
        assertThat(addresses.nameOf(NUMERIC)).isEqualTo(NAMED);
    }
}
