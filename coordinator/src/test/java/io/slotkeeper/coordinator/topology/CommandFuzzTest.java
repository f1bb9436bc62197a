package io.slotkeeper.coordinator.topology;

import static io.slotkeeper.proptest.Generators.byteArrays;
import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.lists;
import static io.slotkeeper.proptest.Generators.oneOf;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.ThreadMXBean;
import io.slotkeeper.coordinator.topology.emulation.ClientSession;
import io.slotkeeper.coordinator.topology.emulation.CommandTable;
import io.slotkeeper.coordinator.topology.emulation.FakeBackend;
import io.slotkeeper.coordinator.topology.emulation.TopologyCommand;
import io.slotkeeper.coordinator.topology.emulation.TopologyView;
import io.slotkeeper.core.slot.KeySlot;
import io.slotkeeper.proptest.Generator;
import io.slotkeeper.proptest.Property;
import io.slotkeeper.resp.ReplyEncoder;
import java.io.IOException;
import java.io.InputStream;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Feeds generated input to a {@link CommandReader} with a session behind it. */
class CommandFuzzTest {
    private static final TopologyView TOPOLOGY = FakeBackend.topology();
    private static final String PROTOCOL_ERROR = "protocol error";

    private static final Generator<String> NAMES = oneOf(words("sentinel sentinel sentinel cluster client command hello"
            + " auth info config ping echo time role acl module select reset subscribe psubscribe unsubscribe"
            + " punsubscribe get mset blpop eval xread zunionstore migrate object unknown"));

    private static final Generator<String> ARGUMENTS = oneOf(words("s1 s1 x 0 1 2 3 -1 999999999 99999999999 * [ \\ {a}"
            + " \r\n é on get getkeys info list count setname tracking auth streams keyslot slots shards nodes replicas"
            + " master masters sentinels failover reset myid config help info-cache ckquorum get-master-addr-by-name"
            + " is-master-down-by-addr eval xread mset "));

    private static CommandTable commands;

    @BeforeAll
    static void loadCommands() throws IOException {
        try (InputStream in = TopologyVerticle.class.getResourceAsStream("commands.txt")) {
            commands = CommandTable.parse(new String(in.readAllBytes(), ISO_8859_1));
        }
    }

    private static List<String> words(String text) {
        return List.of(text.split(" ", -1));
    }

    private static String encode(List<String> words) {
        return words.stream()
                .map(word -> "$" + word.length() + "\r\n" + word + "\r\n")
                .collect(Collectors.joining("", "*" + words.size() + "\r\n", ""));
    }

    private static List<String> command(String name, List<String> arguments) {
        List<String> words = new ArrayList<>(arguments);
        words.add(0, name);
        return words;
    }

    /** Returns the encoded replies to each command. A protocol error ends the list, as it ends a connection. */
    private static List<String> answers(String input, int chunkSize) {
        FakeBackend backend = new FakeBackend();
        ClientSession session = new ClientSession(1, "192.0.2.1", commands, backend, backend);
        CommandReader reader = new CommandReader();
        List<String> answers = new ArrayList<>();
        byte[] bytes = input.getBytes(ISO_8859_1);
        for (int from = 0; from < bytes.length; from += chunkSize) {
            byte[] chunk = Arrays.copyOfRange(bytes, from, Math.min(bytes.length, from + chunkSize));
            int at = 0;
            while (at < chunk.length) {
                try {
                    int next = reader.read(chunk, at);
                    assertThat(next).isGreaterThan(at);
                    at = next;
                } catch (IllegalArgumentException e) {
                    assertThat(e).hasMessageMatching("(?s).+");
                    answers.add(PROTOCOL_ERROR);
                    return answers;
                }
                reader.command().ifPresent(command -> answers.add(answer(session, command)));
            }
        }
        return answers;
    }

    private static String answer(ClientSession session, TopologyCommand command) {
        assertThat(command.words().stream().mapToInt(word -> word.length() + 1).sum())
                .isLessThanOrEqualTo(TopologyCommand.MAX_COMMAND_BYTES + TopologyCommand.MAX_WORD_BYTES);
        return session.answer(command, TOPOLOGY).result().stream()
                .map(reply -> new String(ReplyEncoder.encode(reply, session.protocol()), ISO_8859_1))
                .collect(Collectors.joining());
    }

    @Test
    void everyWellFormedCommandIsAnswered() {
        Property.check(2000, input -> {
            int count = input.draw("commands", ints(1, 5));
            StringBuilder stream = new StringBuilder();
            for (int i = 0; i < count; i++) {
                stream.append(
                        encode(command(input.draw("name", NAMES), input.draw("arguments", lists(ARGUMENTS, 0, 5)))));
            }
            assertThat(answers(stream.toString(), input.draw("chunk", ints(1, 200))))
                    .hasSize(count)
                    .allMatch(answer -> answer.endsWith("\r\n"));
        });
    }

    @Test
    void damagedInputHasTheSameOutcomeHoweverItIsSplit() {
        Property.check(2000, input -> {
            StringBuilder stream = new StringBuilder(encode(
                            command(input.draw("name", NAMES), input.draw("arguments", lists(ARGUMENTS, 0, 3))))
                    + "ping\r\n");
            for (int left = input.draw("changes", ints(1, 3)); left > 0; left--) {
                int at = input.draw("position", ints(0, stream.length()));
                String noise = new String(input.draw("noise", byteArrays(0, 2)), ISO_8859_1);
                String token = input.draw("token", oneOf(words(" * $ - 0 \r \n *0\r\n $-1\r\n 99999999999")));
                stream.replace(at, at + input.draw("removed", ints(0, 2)), token + noise);
            }
            assertThat(answers(stream.toString(), input.draw("chunk", ints(1, 20))))
                    .isEqualTo(answers(stream.toString(), stream.length() + 1));
        });
    }

    @Test
    void longCommandsAreRedirectedToTheRightSlotOrRefused() {
        Property.check(40, input -> {
            String key =
                    "k".repeat(input.draw("length", ints(0, 40_000))) + input.draw("end", oneOf(words(" {tag} {} {")));
            List<String> rest = Collections.nCopies(input.draw("more", ints(0, 2000)), "v".repeat(40));
            int slot = KeySlot.of(key);
            List<String> answers = answers(
                    encode(command("mget", command(key, rest)))
                            + encode(List.of("eval", "s".repeat(50_000), "1", key))
                            + encode(List.of("cluster", "keyslot", key))
                            + encode(List.of("echo", key)),
                    input.draw("chunk", ints(100, 70_000)));

            assertThat(answers).hasSize(4);
            assertThat(answers.subList(0, 2)).allMatch(answer -> answer.startsWith("-MOVED " + slot + " "));
            assertThat(answers.get(2)).isEqualTo(":" + slot + "\r\n");
            assertThat(answers.get(3))
                    .startsWith(
                            key.length() > TopologyCommand.MAX_WORD_BYTES
                                    ? "-ERR command too long"
                                    : "$" + key.length());
        });
    }

    @Test
    void anEndlessCommandNeedsLittleMemory() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        CommandReader reader = new CommandReader();
        reader.read("*2000000000\r\n".getBytes(ISO_8859_1), 0);
        byte[] arguments = ("$0\r\n\r\n".repeat(100) + "$20000\r\n" + "x".repeat(20_000) + "\r\n").getBytes(ISO_8859_1);

        long before = threads.getCurrentThreadAllocatedBytes();
        for (int i = 0; i < 2000; i++) {
            reader.read(arguments, 0);
        }

        assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(2L << 20);
    }
}
