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
    private final List<String> events = new ArrayList<>();
    private final StringBuilder argument = new StringBuilder();
    private final CommandScanner scanner = new CommandScanner(new CommandScanner.Listener() {
        @Override
        public void onArgumentStart(int index, long length) {
            argument.setLength(0);
            argument.append(index).append(':');
        }

        @Override
        public void onArgumentBytes(byte[] bytes, int from, int count) {
            argument.append(new String(bytes, from, count, StandardCharsets.ISO_8859_1));
        }

        @Override
        public void onArgumentEnd() {
            events.add(argument.toString());
        }

        @Override
        public void onCommandEnd() {
            events.add(".");
        }
    });

    private static byte[] bytes(String text) {
        return text.replace("|", "\r\n").getBytes(StandardCharsets.ISO_8859_1);
    }

    @Test
    void stopsAfterEachCommand() {
        byte[] two = bytes("*2|$3|GET|$0||*1|$4|PING|");
        int end = scanner.scan(two, 0);
        assertThat(events).containsExactly("0:GET", "1:", ".");
        assertThat(scanner.isBetweenCommands()).isTrue();
        assertThat(scanner.scan(two, end)).isEqualTo(two.length);
        assertThat(events).endsWith("0:PING", ".");
    }

    @Test
    void argumentsMayContainLineBreaksAndArriveInPieces() {
        for (byte next : bytes("*2|$3|SET|$4|a|b|")) {
            scanner.scan(new byte[] {next}, 0);
        }
        assertThat(events).containsExactly("0:SET", "1:a\r\nb", ".");
    }

    @ParameterizedTest
    @ValueSource(strings = {"PING|", "$3|abc|", "*1|$-1|", "*1|:5|", "*1|$1|ab|", "*9999999999|", "*1|$1234567890123|"})
    void rejectsMalformedRequests(String stream) {
        assertThatThrownBy(() -> {
                    byte[] all = bytes(stream);
                    for (int at = 0; at < all.length; ) {
                        at = scanner.scan(all, at);
                    }
                })
                .isInstanceOf(IllegalArgumentException.class);
    }
}
