package io.slotkeeper.core.declare;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.protocol.Belongings;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

class AgreementTest {
    private static Belongings node(Map<String, String> values) {
        return Belongings.ofText(new Belongings(new TreeMap<>(values)).toText());
    }

    @Test
    void onlyWhatEveryNodeHasAlikeIsDeclared() {
        Agreement agreement = Agreement.of(
                List.of(
                        node(Map.of(
                                "user:app",
                                "on #1 #2 +get",
                                "setting:notify-keyspace-events",
                                "",
                                "user:old",
                                "on +get")),
                        node(Map.of(
                                "user:app",
                                "on #2 #1 +get",
                                "setting:notify-keyspace-events",
                                "",
                                "setting:timeout",
                                "9"))),
                (name, value) -> true);
        assertThat(agreement.alike())
                .containsOnlyKeys("user:app", "setting:notify-keyspace-events")
                .containsEntry("setting:notify-keyspace-events", "");
        assertThat(agreement.text())
                .isEqualTo(
                        " All nodes have this alike, and it is declared for later ones too: setting notify-keyspace-events, ACL user 'app'."
                                + " Not alike on all nodes, and left as it is: setting timeout, ACL user 'old'.");
    }

    @Test
    void whatCannotBeDeclaredIsNamedAndLeft() {
        List<Belongings> nodes = List.of(node(Map.of("user:app", "on (+get)")), node(Map.of("user:app", "on (+get)")));
        assertThat(Agreement.of(nodes, (name, value) -> !value.contains("(")))
                .satisfies(agreement -> assertThat(agreement.alike()).isEmpty())
                .satisfies(agreement -> assertThat(agreement.others()).containsExactly("user:app"));
    }
}
