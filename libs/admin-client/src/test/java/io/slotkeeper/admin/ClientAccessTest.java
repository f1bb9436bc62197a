package io.slotkeeper.admin;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.commandline.CommandFailure;
import org.junit.jupiter.api.Test;

class ClientAccessTest {
    @Test
    void aTrailingLineBreakIsStrippedFromAToken() {
        assertThat(ClientAccess.read(null, "0123456789abcdef\r\n", null).token())
                .hasValue("0123456789abcdef");
    }

    @Test
    void twoTokensAreRefusedAndNotShown() {
        assertThatThrownBy(() -> ClientAccess.read(null, "0123456789abcdefOLD\n0123456789abcdefNEW", null))
                .isInstanceOf(CommandFailure.class)
                .hasMessageContaining(ClientAccess.VARIABLE)
                .hasMessageNotContaining("abcdef");
    }
}
