package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests {@link WriteConfirmer#write} with a blocking client, which throws for every error reply. */
class WriteConfirmerTest {
    private final FakeShard shard = new FakeShard();
    private final Map<String, Object> replies = new HashMap<>(Map.of("PSETEX", "OK", "UNLINK", 1L, "WAIT", 2L));

    /** Runs a write, and returns the names of the commands that followed it. */
    private List<String> write(String command) {
        List<String> sent = new ArrayList<>();
        shard.confirmer.write(FakeShard.PRIMARY, command, () -> "OK", (name, arguments) -> {
            sent.add(name);
            if (replies.get(name) instanceof RuntimeException error) {
                throw error;
            }
            return replies.get(name);
        });
        return sent;
    }

    private void describe(String flag, String category) {
        replies.put("COMMAND", List.of(List.of("name", -2L, List.of(flag), 1L, 1L, 1L, List.of(category))));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            PSETEX | NOPERM this user has no permissions to access one of the keys used as arguments
            UNLINK | NOPERM User app has no permissions to run the 'unlink' command
            PSETEX | ERR unknown command 'PSETEX', with args beginning with:
            PSETEX | OOM command not allowed when used memory > 'maxmemory'.
            PSETEX | ASK 150 10.0.0.9:6379
            """)
    void aRejectedMarkerDoesNotFailLaterWrites(String command, String error) {
        shard.confirmer.onUnknownOutcome();
        replies.put(command, new IllegalStateException(error));

        assertThat(write("SET")).endsWith("WAIT");
        assertThat(write("SET")).containsExactly("WAIT");
    }

    @Test
    void aRejectionMayBeWrapped() {
        shard.confirmer.onUnknownOutcome();
        replies.put("PSETEX", new CompletionException(new IllegalStateException("NOPERM no access")));

        assertThat(write("SET")).endsWith("WAIT");
    }

    @Test
    void aBlockingWriteWithoutItsMarkerFailsAlone() {
        replies.put("PSETEX", new IllegalStateException("NOPERM no access"));

        assertThatThrownBy(() -> write("BLPOP")).isInstanceOf(UnconfirmedWriteException.class);
        assertThat(write("SET")).endsWith("WAIT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"BLMOVEM", "blmove", "BRPOPLPUSH", "BZMPOP", "XREADGROUP"})
    void theNamesOfBlockingCommandsNeedNoQuestion(String command) {
        assertThat(write(command)).containsExactly("PSETEX", "UNLINK", "WAIT");
    }

    @ParameterizedTest
    @CsvSource({"blocking, @slow", "write, @blocking"})
    void theServerRevealsABlockingCommand(String flag, String category) {
        describe(flag, category);

        assertThat(write("TAKE")).containsExactly("COMMAND", "WAIT", "PSETEX", "UNLINK", "WAIT");
        assertThat(write("take")).containsExactly("PSETEX", "UNLINK", "WAIT");
    }

    @Test
    void theServerClearsAnOrdinaryCommandOnce() {
        describe("write", "@fast");

        assertThat(write("JSON.SET")).containsExactly("COMMAND", "WAIT");
        assertThat(write("JSON.SET")).containsExactly("WAIT");
    }

    @ParameterizedTest
    @ValueSource(strings = {"NOPERM no access", "ERR unknown command 'COMMAND'"})
    void withoutAnAnswerAWriteGetsAMarkerIfPossible(String error) {
        replies.put("COMMAND", new IllegalStateException(error));
        assertThat(write("TAKE")).containsExactly("COMMAND", "WAIT", "PSETEX", "UNLINK", "WAIT");
        assertThat(write("TAKE")).containsExactly("PSETEX", "UNLINK", "WAIT");

        replies.put("PSETEX", new IllegalStateException("NOPERM no access"));
        assertThat(write("TAKE")).endsWith("WAIT");
    }
}
