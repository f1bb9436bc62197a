package io.slotkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.cli.process.DefaultLauncher;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import picocli.CommandLine;

class LoginHintTest {

    @ParameterizedTest
    @ValueSource(strings = {"backup", "restore", "import", "drill"})
    void loginErrorsNameThePasswordFlag(String command) {
        assertThat(report(command, "a1 refuses PING: NOAUTH Authentication required."))
                .contains("--redis-password-file");
        assertThat(report(command, "a1 refuses AUTH: WRONGPASS invalid")).contains("--redis-password-file");
        assertThat(report(command, "a1 is out of memory")).doesNotContain("password");
    }

    @Test
    void onlyImportNamesTheSourceFlag() {
        assertThat(report("import", "NOAUTH")).contains("--source-password-file");
        assertThat(report("backup", "NOAUTH")).doesNotContain("--source-password-file");
        assertThat(report("status", "NOAUTH")).doesNotContain("password");
    }

    private static String report(String name, String message) {
        StringWriter err = new StringWriter();
        CommandLine command = Cli.of(Map.of(), new DefaultLauncher(), new String[] {name})
                .commandLine()
                .getSubcommands()
                .get(name)
                .setErr(new PrintWriter(err));
        Errors.report(command, new CommandFailure(ExitCode.FAILED, message));
        return err.toString();
    }
}
