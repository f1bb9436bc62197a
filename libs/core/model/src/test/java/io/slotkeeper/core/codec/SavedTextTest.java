package io.slotkeeper.core.codec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class SavedTextTest {
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void stripsTheByteOrderMark(String charset) {
        assertThat(SavedText.decode("\uFEFFpässword\r\n".getBytes(Charset.forName(charset))))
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
        assertThatThrownBy(() -> SavedText.decode("password".getBytes(StandardCharsets.UTF_16LE)))
                .hasMessageContaining("NUL bytes")
                .hasMessageNotContaining("password");
    }
}
