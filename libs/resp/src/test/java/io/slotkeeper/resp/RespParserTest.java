package io.slotkeeper.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RespParserTest {
    @Test
    void readsTheSameTokensFromChunksOfEverySize() {
        String stream = ">2|$4|a|b|$0||\n|$-1|:-2|:9223372036854775807|_|-ERR no|";
        for (int size = 1; size <= 2 * stream.length(); size++) {
            assertThat(tokens(stream, size))
                    .as("in chunks of %d", size)
                    .isEqualTo("[>2][$4]a\r\nb;[$0];__[$-1]<-2><9223372036854775807>[_][-ERR no]");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"+OK\n", "$|", "$-|", "$-2|", "$1x|", "$1|ab|", "$1|a\n", ":9223372036854775808|"})
    void rejectsMalformedInput(String stream) {
        assertThatIllegalArgumentException().isThrownBy(() -> tokens(stream, 1));
    }

    @Test
    void limitsTheLengthOfALine() {
        assertThatIllegalArgumentException().isThrownBy(() -> tokens("+".repeat(70_000), 1000));
    }

    /** Returns the tokens of a stream in which {@code |} stands for CRLF. */
    private static String tokens(String stream, int chunkSize) {
        byte[] all = RespWriter.bytes(stream.replace("|", "\r\n"));
        RespParser parser = new RespParser();
        StringBuilder tokens = new StringBuilder();
        for (int start = 0; start < all.length; start += chunkSize) {
            byte[] chunk = Arrays.copyOfRange(all, start, Math.min(all.length, start + chunkSize));
            int at = 0;
            while (at < chunk.length) {
                int from = at;
                at = parser.parse(chunk, from);
                tokens.append(
                        switch (parser.token()) {
                            case NONE -> "";
                            case BLANK -> "_";
                            case LINE ->
                                parser.kind() == ':'
                                        ? "<" + parser.number() + ">"
                                        : "[" + parser.kind() + parser.text() + "]";
                            case BULK_PART -> new String(chunk, from, at - from, StandardCharsets.UTF_8);
                            case BULK_END -> ";";
                        });
            }
        }
        return tokens.toString();
    }
}
