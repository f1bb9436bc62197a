package io.slotkeeper.resp;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class RespReaderTest {
    private static RespReader reading(String bytes) {
        return new RespReader(new ByteArrayInputStream(bytes.getBytes(StandardCharsets.UTF_8)), "the server");
    }

    @Test
    void readsEveryReplyType() throws IOException {
        RespReader reader = reading("+OK\r\n-NOPERM no\r\n:7\r\n$4\r\na\r\nb\r\n$-1\r\n*2\r\n$1\r\na\r\n*0\r\n");

        assertThat(reader.read()).hasToString("+OK");
        assertThat(reader.read().errorCode()).isEqualTo("NOPERM");
        assertThat(reader.read().integer()).isEqualTo(7);
        assertThat(reader.read().text()).isEqualTo("a\r\nb");
        assertThat(reader.read().isNil()).isTrue();
        assertThat(reader.read().elements()).extracting(ServerReply::toString).containsExactly("$a", "*0");
        assertThatThrownBy(reader::read)
                .isInstanceOf(EOFException.class)
                .hasMessage("the server closed the connection");
    }

    @Test
    void rejectsMalformedReplies() {
        assertThatThrownBy(reading("\r\n")::read).hasMessageContaining("empty line");
        assertThatThrownBy(reading("$many\r\n")::read).hasMessageContaining("invalid length");
        assertThatThrownBy(reading("$5\r\nabc")::read).isInstanceOf(EOFException.class);
    }
}
