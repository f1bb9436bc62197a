package io.slotkeeper.cli.setup.doctor;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.cli.setup.doctor.CheckResult.Level;
import io.slotkeeper.cli.setup.host.LocalMachine;
import io.slotkeeper.cli.setup.inventory.Bundle;
import io.slotkeeper.cli.setup.inventory.Host;
import io.slotkeeper.cli.setup.inventory.Inventory;
import io.slotkeeper.cli.setup.inventory.Namespace;
import io.slotkeeper.cli.setup.inventory.Port;
import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import org.junit.jupiter.api.Test;

class NetworkChecksTest {
    private final Host caller = new Host("db1", "127.0.0.1", "", OptionalInt.empty());
    private final Host callee = new Host("db2", "127.0.0.1", "", OptionalInt.empty());
    private final Inventory inventory = new Inventory(
            "",
            Optional.empty(),
            Namespace.DEFAULT,
            "redis",
            List.of(caller, callee),
            List.of(),
            Optional.empty(),
            List.of(),
            false,
            List.of(),
            new Inventory.Topology(OptionalInt.empty(), OptionalInt.empty(), false),
            Map.of(),
            Optional.empty(),
            Map.of(),
            Map.of());
    private final List<Port> ports = List.of(new Port(callee, FreePorts.reserve(), "Raft", "unit", host -> true));
    private final OutboundCheck outbound =
            new OutboundCheck(new LocalMachine(), new Bundle(inventory, caller, Map.of(), List.of(), List.of()), ports);
    private final InboundCheck inbound =
            new InboundCheck(new LocalMachine(), new Bundle(inventory, callee, Map.of(), List.of(), List.of()));

    @Test
    void aClosedPortFailsOnlyIfItShouldBeOpen() {
        assertThat(outbound.check(false)).extracting(CheckResult::level).containsExactly(Level.WARN);
        assertThat(outbound.check(true)).extracting(CheckResult::level).containsExactly(Level.FAIL);
    }

    @Test
    void bothSidesSeeAConnectionToAListener() throws IOException {
        try (inbound) {
            inbound.listen(ports);
            assertThat(inbound.ofListeners()).extracting(CheckResult::level).containsExactly(Level.FAIL);

            assertThat(outbound.check(true).get(0).level()).isEqualTo(Level.OK);

            await().until(() -> !CheckResult.anyFailed(inbound.ofListeners()));
        }
    }
}
