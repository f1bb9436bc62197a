package io.slotkeeper.procedures.roll;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.slotkeeper.commandline.CommandFailure;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests which values reach the user's command, and how. */
class CommandTemplateTest {
    private static RollNode node(String name) {
        return new RollNode(FakeCluster.healthyNode(name, "s1", "replica").put("host", "::1"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
                    ssh {host} restart redis@{port}    | ssh ::1 restart redis@6379
                    sh -c "a && b" _ '{name}' >> log   | sh -c "a && b" _ 'a1' >> log
                    up {zone} {shard}{name}            | up none s1a1
                    echo ${HOME} ${host} {} {a,b}      | echo ${HOME} ${host} {} {a,b}
                    awk '{ print }'; { a; }            | awk '{ print }'; { a; }
                    """)
    void placeholdersAreReplacedAndShellSyntaxIsKept(String template, String command) {
        assertThat(new CommandTemplate(template).render(node("a1"))).isEqualTo(command);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " ", "ssh {hostname}", "ssh {HOST}", "ssh {{host}}", "awk '{print}'"})
    void unknownPlaceholdersAreRefused(String template) {
        assertThatThrownBy(() -> CommandTemplate.check(template)).isInstanceOf(CommandFailure.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {"a;b", "$(b)", "`b`", "-oX", "a b", "a\nb", "a'b", "a=b", "*", "~", "..", "a/b", "{port}"})
    void aValueThatIsNotPlainNeverReachesTheCommand(String name) {
        RollNode node = node(name);

        assertThatThrownBy(() -> new CommandTemplate("up '{name}'").render(node))
                .hasMessageContaining("a shell could misread");
        assertThatThrownBy(() -> new CommandTemplate("up $SLOTKEEPER_NODE_NAME").render(node))
                .hasMessageContaining("a shell could misread");
        assertThat(new CommandTemplate("up {port}").render(node)).isEqualTo("up 6379");
        assertThat(CommandTemplate.environment(Map.of(), node, false)).doesNotContainKey("SLOTKEEPER_NODE_NAME");
    }

    @Test
    void theEnvironmentHasTheNodeAndNoSecrets() {
        Map<String, String> inherited =
                Map.of("PATH", "/bin", "SLOTKEEPER_API_TOKEN", "secret", "SLOTKEEPER_REDIS_PASSWORD", "secret");

        assertThat(CommandTemplate.environment(inherited, node("a1"), false))
                .isEqualTo(Map.of(
                        "PATH", "/bin",
                        "SLOTKEEPER_NODE_HOST", "::1",
                        "SLOTKEEPER_NODE_PORT", "6379",
                        "SLOTKEEPER_NODE_NAME", "a1",
                        "SLOTKEEPER_NODE_ZONE", "none",
                        "SLOTKEEPER_NODE_SHARD", "s1"));
    }
}
