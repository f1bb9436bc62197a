package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.slot.SlotSet;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Tests what an agent reports before a slot migration. {@code TIME} stands in for a search module's index list, because
 * it also returns a list of two strings.
 */
@Tag("quick")
class MigrationTraitsIT {
    @Test
    void indexesAndRefusedCommandsAreReported() {
        RedisBinary binary = RedisBinary.find();
        try (AgentHarness harness = AgentHarness.of(
                        binary,
                        1,
                        options ->
                                options.withLine("rename-command TIME FT._LIST").withLine("rename-command DUMP \"\""));
                RedisProbe node = new RedisProbe(harness.redis.addresses().get(0))) {
            harness.awaitState(0, state -> true);
            assertThat(traits(harness).indexes()).hasSize(2);
            assertThat(traits(harness).indexesHidden()).isFalse();
            assertThat(traits(harness).refusedCommands()).containsExactly("DUMP");

            if (binary.major() >= 7) {
                Set<String> all = new TreeSet<>(MigrationTraits.SOURCE_COMMANDS);
                all.addAll(MigrationTraits.TARGET_COMMANDS);
                all.stream()
                        .filter(command -> !command.equals("DUMP"))
                        .forEach(command -> node.command("ACL", "SETUSER", "default", "-" + command.replace(' ', '|')));
                assertThat(traits(harness).refusedCommands()).isEqualTo(all);
            }
        }
    }

    private static MigrationTraits traits(AgentHarness harness) {
        CommandReply reply = harness.expectDone(0, new SlotCommand.CountKeys(SlotSet.empty()));
        return MigrationTraits.of(reply.stats()).orElseThrow();
    }
}
