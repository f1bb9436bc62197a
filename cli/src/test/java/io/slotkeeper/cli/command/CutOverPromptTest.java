package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.StringReader;
import org.junit.jupiter.api.Test;

/** Tests which input confirms the cutover of an import. */
class CutOverPromptTest {
    private static boolean confirms(String input, boolean terminal) {
        return new CutOverPrompt(new BufferedReader(new StringReader(input)), terminal, message -> {})
                .awaitConfirmation();
    }

    @Test
    void aTerminalRequiresYes() {
        assertThat(confirms("\nls\n", true)).isFalse();
        assertThat(confirms("\n yes\n", true)).isTrue();
    }

    @Test
    void aPipeAcceptsAnyLine() {
        assertThat(confirms("", false)).isFalse();
        assertThat(confirms("\n", false)).isTrue();
    }
}
