package io.slotkeeper.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CommandScannerTest {
    private final List<String> heard = new ArrayList<>();
    private final StringBuilder word = new StringBuilder();
    private final CommandScanner scanner = new CommandScanner(new CommandScanner.Listener() {
        @Override
        public void onArgumentStart(int index, long length) {
            word.setLength(0);
            word.append(index).append(':');
        }

        @Override
        public void onArgumentBytes(byte[] bytes, int from, int count) {
            word.append(new String(bytes, from, count, StandardCharsets.ISO_8859_1));
        }

        @Override
        public void onArgumentEnd() {
            heard.add(word.toString());
        }

        @Override
        public void onCommandEnd() {
            heard.add(".");
        }
    });

    private static byte[] bytes(String text) {
        return text.replace("|", "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void stopsBehindEachCommand() {
        byte[] two = bytes("*2|$3|GET|$0||*1|$4|PING|");
        int end = scanner.scan(two, 0);
        assertThat(heard).containsExactly("0:GET", "1:", ".");
        assertThat(scanner.isBetweenCommands()).isTrue();
        assertThat(scanner.scan(two, end)).isEqualTo(two.length);
        assertThat(heard).endsWith("0:PING", ".");
    }

    @Test
    void wordsMayHoldLineBreaksAndComeInPieces() {
        for (byte next : bytes("*2|$3|SET|$4|a|b|")) {
            scanner.scan(new byte[] {next}, 0);
        }
        assertThat(heard).containsExactly("0:SET", "1:a\r\nb", ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PING|", "$3|abc|", "*1|$-1|", "*1|:5|", "*1|$1|ab|", "*9999999999|", "*1|$1234567890123|"})
    void refusesWhatIsNoRequest(String stream) {
        assertThatThrownBy(() -> {
                    byte[] all = bytes(stream);
                    for (int at = 0; at < all.length; ) {
                        at = scanner.scan(all, at);
                    }
                })
                .isInstanceOf(IllegalArgumentException.class);
    }
}
