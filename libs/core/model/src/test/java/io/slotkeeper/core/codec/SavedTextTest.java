package io.slotkeeper.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class SavedTextTest {
    @Test
    void stripsTheByteOrderMark() {
        assertThat(SavedText.decode("\uFEFFpässword\r\n".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("pässword\r\n");
    }

    @Test
    void textWithoutAByteOrderMarkIsUtf8() {
        assertThat(SavedText.decode("pässword".getBytes(StandardCharsets.UTF_8)))
                .isEqualTo("pässword");
        assertThat(SavedText.decode(new byte[0])).isEmpty();
        assertThat(SavedText.decode(new byte[] {'x'})).isEqualTo("x");
    }

    @Test
    void rejectsOtherEncodingsWithoutQuotingTheContent() {
        assertThatThrownBy(() -> SavedText.decode("pässword".getBytes(StandardCharsets.ISO_8859_1)))
                .isInstanceOf(MalformedEncodingException.class)
                .hasMessage("it is not valid UTF-8 text; save it as UTF-8 text");
        assertThatThrownBy(() -> SavedText.decode("password".getBytes(StandardCharsets.UTF_16)))
                .hasMessageContaining("save it as UTF-8");
        assertThatThrownBy(() -> SavedText.decode("password".getBytes(StandardCharsets.UTF_16LE)))
                .hasMessageContaining("NUL bytes")
                .hasMessageNotContaining("password");
    }
}
