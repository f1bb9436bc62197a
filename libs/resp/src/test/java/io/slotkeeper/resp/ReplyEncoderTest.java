package io.slotkeeper.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Checks the encoding of replies against the RESP specification. */
class ReplyEncoderTest {
    static Stream<Arguments> replies() {
        Reply bulkString = Reply.text("é\n");
        return Stream.of(
                arguments(Reply.OK, "+OK|", "+OK|"),
                arguments(Reply.error("ERR no\r\n+OK"), "-ERR no  +OK|", "-ERR no  +OK|"),
                arguments(Reply.number(-5), ":-5|", ":-5|"),
                arguments(bulkString, "$2|é\n|", "$2|é\n|"),
                arguments(Reply.NIL, "$-1|", "_|"),
                arguments(Reply.items(), "*0|", "*0|"),
                arguments(Reply.items(Reply.number(1), Reply.texts(List.of("a"))), "*2|:1|*1|$1|a|", "*2|:1|*1|$1|a|"),
                arguments(Reply.fields("a", "1", "b", ""), "*4|$1|a|$1|1|$1|b|$0||", "%2|$1|a|$1|1|$1|b|$0||"),
                arguments(new Reply.PushReply(List.of(Reply.text("m"))), "*1|$1|m|", ">1|$1|m|"));
    }

    @ParameterizedTest
    @MethodSource("replies")
    void encodesResp2AndResp3(Reply reply, String resp2, String resp3) {
        assertThat(written(reply, 2)).isEqualTo(resp2);
        assertThat(written(reply, 3)).isEqualTo(resp3);
    }

    private static String written(Reply reply, int protocol) {
        return new String(ReplyEncoder.encode(reply, protocol), StandardCharsets.ISO_8859_1).replace("\r\n", "|");
    }
}
