package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply;
import io.slotkeeper.local.RedisBinary;
import io.slotkeeper.testkit.RedisProbe;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class DisconnectClientsIT {
    private static final AgentCommand DISCONNECT = new AgentCommand.DisconnectClients();

    @Test
    void closesOnlyTheOrdinaryConnectionsOfAReplica() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 2)) {
            harness.formPair();
            harness.expectDone(1, new AgentCommand.ReadLocalConfig());
            try (RedisProbe ordinary = new RedisProbe(harness.redis.addresses().get(1));
                    RedisProbe subscriber =
                            new RedisProbe(harness.redis.addresses().get(1));
                    RedisProbe reader = new RedisProbe(harness.redis.addresses().get(1))) {
                String ordinaryId = "id=" + ordinary.command("CLIENT", "ID");
                subscriber.command("SUBSCRIBE", "news");
                reader.command("READONLY");
                // The agents also open short-lived connections, so only the oldest of each kind is compared.
                List<String> others = Stream.of("name=slotkeeper-agent", "flags=M", "flags=P", "flags=r")
                        .map(kind -> clients(reader, " " + kind + " ").get(0))
                        .toList();

                assertThat(harness.execute(0, DISCONNECT).result()).isEqualTo(CommandReply.Result.FAILED);
                harness.expectDone(1, DISCONNECT);
                harness.expectDone(1, DISCONNECT);

                assertThat(clients(reader, "")).doesNotContain(ordinaryId).containsAll(others);
            }
        }
    }

    @Test
    void givesUpWithoutThePermission() {
        try (AgentHarness harness = AgentHarness.of(RedisBinary.find(), 2)) {
            harness.formPair();
            try (RedisProbe ordinary = new RedisProbe(harness.redis.addresses().get(1))) {
                ordinary.command("ACL", "SETUSER", "default", "-client");

                harness.expectDone(1, DISCONNECT);

                assertThat(ordinary.command("PING")).isEqualTo("PONG");
            }
        }
    }

    /** Returns the IDs of the clients whose description contains the text, oldest first. */
    private static List<String> clients(RedisProbe probe, String text) {
        return ((String) probe.command("CLIENT", "LIST"))
                .lines()
                .filter(line -> line.contains(text))
                .map(line -> line.substring(0, line.indexOf(' ')))
                .toList();
    }
}
