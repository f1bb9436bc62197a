package io.slotkeeper.agent.node;

import static io.slotkeeper.proptest.Generators.MAX_SIZE;
import static io.slotkeeper.proptest.Generators.byteArrays;
import static io.slotkeeper.proptest.Generators.ints;
import static io.slotkeeper.proptest.Generators.lists;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.agent.node.RedisRequest.ReplyLimit;
import io.slotkeeper.proptest.Property;
import io.slotkeeper.resp.RespWriter;
import java.net.ProtocolException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ReplyDecoderTest {
    private static final int MAX_TEXT_BYTES = 1000;

    @Test
    void readsEveryKindOfReplyInChunksOfEverySize() throws ProtocolException {
        String plain = "+OK\r\n:-2\r\n$0\r\n\r\n$-1\r\n*-1\r\n*0\r\n-ERR größer\r\n";
        String nested = "*3\r\n$4\r\n\r\n$1\r\n*2\r\n-OOM full\r\n*1\r\n:7\r\n*1\r\n$-1\r\n";
        byte[] stream = RespWriter.bytes(plain + nested + "+end\r\n");

        for (int size = 1; size <= stream.length; size++) {
            assertThat(decode(stream, size))
                    .as("in chunks of %d", size)
                    .map(ReplyDecoderTest::describe)
                    .containsExactly(
                            "OK",
                            "-2",
                            "",
                            "nil",
                            "nil",
                            "",
                            "!ERR größer",
                            "[\r\n$1, [!OOM full, [7]], [nil]]",
                            "end");
        }
    }

    @Test
    void anyBytesRoundTripThroughARequest() {
        Property.check(200, input -> {
            List<byte[]> words = input.draw("words", lists(byteArrays(0, MAX_SIZE), 0, 20));
            int chunk = input.draw("chunk", ints(1, 300));
            RedisRequest request = RedisRequest.of("DEL");
            words.forEach(request::arg);
            RespWriter out = new RespWriter()
                    .arrayHeader(request.size())
                    .raw(request.words().toArray());

            List<NodeReply> read = decode(out.toArray(), chunk);

            assertThat(read).hasSize(1);
            assertThat(read.get(0).elements().stream().skip(1).map(NodeReply::bytes))
                    .containsExactlyElementsOf(words);
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "H",
                "\r\n",
                "+OK\n",
                "$\r\n",
                "$1x\r\n",
                "$-2\r\n",
                "* OK IMAP\r\n",
                "%1\r\n",
                "*18446744073709551617\r\n"
            })
    void rejectsMalformedReplies(String reply) {
        assertThatThrownBy(() -> decode(RespWriter.bytes(reply), 1)).isInstanceOf(ProtocolException.class);
    }

    @Test
    void rejectsOversizedReplies() {
        assertThatThrownBy(() -> decode(RespWriter.bytes("$1001\r\n"), 1))
                .hasMessage("a reply of 1001 bytes exceeds the agent's limit of 1000 bytes");
        assertThatThrownBy(() -> decode(RespWriter.bytes("+".repeat(70_000)), 1000))
                .isInstanceOf(ProtocolException.class);
    }

    private static List<NodeReply> decode(byte[] stream, int chunk) throws ProtocolException {
        List<NodeReply> replies = new ArrayList<>();
        ReplyDecoder decoder = new ReplyDecoder(MAX_TEXT_BYTES, () -> ReplyLimit.NONE, replies::add);
        for (int from = 0; from < stream.length; from += chunk) {
            decoder.read(Arrays.copyOfRange(stream, from, Math.min(stream.length, from + chunk)));
        }
        return replies;
    }

    private static String describe(NodeReply reply) {
        if (reply.isAbsent()) {
            return reply.isError() ? "!" + reply.error() : "nil";
        }
        return reply.size() == 0
                ? reply.text()
                : reply.elements().stream()
                        .map(ReplyDecoderTest::describe)
                        .toList()
                        .toString();
    }
}
