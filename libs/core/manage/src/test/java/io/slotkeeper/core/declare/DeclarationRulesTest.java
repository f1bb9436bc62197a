package io.slotkeeper.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.Declared;
import org.junit.jupiter.api.Test;

class DeclarationRulesTest {
    @Test
    void anInvalidNameIsExplainedWithAllAllowedCharactersAndTheLength() {
        assertThat(DeclarationRules.nameError(Declared.USER + "a_b.c@d:e-f", Declared.NONE))
                .isEmpty();
        assertThat(DeclarationRules.nameError(Declared.USER + "a b", Declared.NONE))
                .contains("'a b' is not a valid user name: use 1 to 64 letters, digits and _ . @ : -");
        assertThat(DeclarationRules.nameError(Declared.FUNCTION + "f".repeat(65), Declared.NONE)
                        .orElseThrow())
                .endsWith("use 1 to 64 letters, digits and _");
    }
}
