package io.slotkeeper.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AclFileTest {
    private static final String HASH = AclFile.hash("s3cret");

    @Test
    void eachLineDefinesAWholeUserWithHashedPasswords() {
        AclFile file = AclFile.parse("# comment\r\n\r\n  user app  on >s3cret ~app:* +@all \r\n"
                + "user idle\n"
                + "3) \"user two on #" + HASH + " <s3cret -@all (~a +get) ( %R~b +set )\"\n");
        assertThat(file.problems()).isEmpty();
        assertThat(file.users())
                .containsExactly(
                        new AclFile.User(3, "app", "reset on #" + HASH + " ~app:* +@all"),
                        new AclFile.User(4, "idle", "reset -@all"),
                        new AclFile.User(
                                5, "two", "reset on #" + HASH + " !" + HASH + " -@all (~a +get) ( %R~b +set )"));
    }

    @Test
    void aRoleIsNoUser() {
        AclFile file = AclFile.parse("role reader ~* +@read\nuser app on role=reader\n");

        assertThat(file.problems()).isEmpty();
        assertThat(file.users()).containsExactly(new AclFile.User(2, "app", "reset on role=reader -@all"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = ';',
            value = {
                "requirepass s3cret; expected 'user NAME",
                "user >s3cret on; a user name",
                "user b on >my s3cret; word 5",
                "user b on \">s3cret\"; word 4",
                "user b (>s3cret +get); word 3",
                "user b on #s3cret; word 4",
                "user b (~a +get; no closing parenthesis",
                "user a on >s3cret; already defined in line 1"
            })
    void problemsNameTheLineAndNeverQuoteIt(String line, String problem) {
        assertThat(AclFile.parse("user a on +get\n" + line).problems())
                .singleElement()
                .asString()
                .startsWith("line 2: ")
                .contains(problem)
                .doesNotContain("s3cret");
    }
}
