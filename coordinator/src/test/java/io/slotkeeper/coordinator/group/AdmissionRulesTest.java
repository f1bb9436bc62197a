package io.slotkeeper.coordinator.group;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatRuntimeException;

import io.slotkeeper.coordinator.consensus.Admission.DirectoryState;
import io.slotkeeper.coordinator.group.AdmissionRules.Step;
import io.slotkeeper.coordinator.group.AdmissionRules.Verdict;
import io.vertx.core.json.JsonObject;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests each row of the table in {@link AdmissionRules}, and cases that must not match a row. */
class AdmissionRulesTest {
    private static final TreeMap<String, String> PEERS =
            new TreeMap<>(Map.of("c1", "h1:6701", "c2", "h2:6701", "c3", "h3:6701"));
    private static final TreeMap<String, String> NAMES = new TreeMap<>(Map.of("c1", "c1", "c2", "c2@h2_6701"));

    /** A {@code -} stands for a coordinator that does not respond. */
    @ParameterizedTest
    @CsvSource({
        // coordinator, its directory state, --replace, the states of the other two, expected step
        "c1, MEMBER, false, -, -, ADMIT",
        "c1, MEMBER, false, EMPTY, MEMBER, ADMIT",
        "c1, EMPTY, false, -, -, WAIT",
        "c1, EMPTY, false, EMPTY, -, WAIT",
        "c1, EMPTY, false, EMPTY, EMPTY, ENTER",
        "c2, EMPTY, false, EMPTY, EMPTY, WAIT",
        "c2, EMPTY, false, READY, EMPTY, ENTER",
        "c2, EMPTY, false, READY, -, WAIT",
        "c3, EMPTY, false, READY, READY, ENTER",
        "c1, EMPTY, false, MEMBER, MEMBER, REFUSE",
        "c1, EMPTY, false, MEMBER, -, REFUSE",
        "c1, EMPTY, true, MEMBER, MEMBER, REPLACE",
        "c1, EMPTY, true, -, -, WAIT",
        "c1, REPLACING, true, MEMBER, MEMBER, ADMIT",
        "c1, REPLACING, false, MEMBER, -, ADMIT",
        "c1, REPLACING, false, -, -, WAIT",
        "c1, READY, false, EMPTY, READY, WAIT",
        "c1, READY, false, -, READY, WAIT",
        "c1, READY, false, READY, READY, ADMIT",
        "c1, READY, false, MEMBER, MEMBER, ADMIT",
    })
    void decidesAsInTheTable(String id, DirectoryState state, boolean replace, String second, String third, Step step) {
        Map<String, CoordinatorInfo> others = new TreeMap<>();
        String[] rest = PEERS.keySet().stream().filter(each -> !each.equals(id)).toArray(String[]::new);
        add(others, rest[0], second);
        add(others, rest[1], third);
        assertThat(AdmissionRules.decide(of(id, state), replace, others).step()).isEqualTo(step);
    }

    private static void add(Map<String, CoordinatorInfo> others, String id, String state) {
        if (!state.equals("-")) {
            others.put(id, of(id, DirectoryState.valueOf(state)));
        }
    }

    private static CoordinatorInfo of(String id, DirectoryState state) {
        return new CoordinatorInfo(
                id, CoordinatorInfo.PROTOCOL, PEERS, NAMES, state, state == DirectoryState.EMPTY ? "" : "g", "");
    }

    @Test
    void aWaitingCoordinatorNamesTheMissingPeers() {
        Verdict verdict = AdmissionRules.decide(
                of("c1", DirectoryState.EMPTY), false, Map.of("c2", of("c2", DirectoryState.EMPTY)));
        assertThat(verdict.text()).contains("c3 (h3:6701)").doesNotContain("c2 (");
    }

    @Test
    void anEnteringCoordinatorUsesTheGroupIdOfTheFirst() {
        Map<String, CoordinatorInfo> others =
                Map.of("c1", of("c1", DirectoryState.READY), "c3", of("c3", DirectoryState.EMPTY));
        assertThat(AdmissionRules.decide(of("c2", DirectoryState.EMPTY), false, others)
                        .group())
                .contains("g");
    }

    @Test
    void aGroupThatExistsIsNotEnteredWithALostDisk() {
        Verdict verdict = AdmissionRules.decide(
                of("c2", DirectoryState.EMPTY), false, Map.of("c1", of("c1", DirectoryState.MEMBER)));
        assertThat(verdict.text()).contains("--replace").contains("--data-dir").contains("c1");
    }

    @Test
    void aNewGroupAgreesOnItsPeers() {
        CoordinatorInfo other = of("c2", DirectoryState.EMPTY).withPeerAddress("c3", "elsewhere:6701");
        Verdict verdict = AdmissionRules.decide(of("c1", DirectoryState.EMPTY), false, Map.of("c2", other));
        assertThat(verdict.step()).isEqualTo(Step.REFUSE);
        assertThat(verdict.text())
                .contains("c3=elsewhere:6701")
                .contains("c3=h3:6701")
                .contains("must list the same");
    }

    /** Once a group exists, its log defines the members, and the leader's member list is authoritative. */
    @ParameterizedTest
    @CsvSource({
        // directory state, --replace, its address according to the group, whether the peer is the leader, expected step
        "EMPTY, false, -, true, JOIN",
        "EMPTY, false, -, false, JOIN",
        "EMPTY, true, -, true, JOIN",
        "EMPTY, false, h9:6701, true, JOIN",
        "EMPTY, true, h9:6701, true, REPLACE",
        "EMPTY, false, h3:6701, true, REFUSE",
        "MEMBER, false, -, true, REFUSE",
        "MEMBER, false, -, false, ADMIT",
        "MEMBER, false, h9:6701, true, JOIN",
        "MEMBER, false, h9:6701, false, ADMIT",
        "MEMBER, false, h3:6701, true, ADMIT",
    })
    void decidesAfterMembershipChanges(DirectoryState state, boolean replace, String known, boolean leads, Step step) {
        TreeMap<String, String> group = new TreeMap<>(Map.of("c1", "h1:6701", "c4", "h4:6701"));
        if (!known.equals("-")) {
            group.put("c3", known);
        }
        CoordinatorInfo member = new CoordinatorInfo(
                "c1", CoordinatorInfo.PROTOCOL, group, NAMES, DirectoryState.MEMBER, "g", leads ? "c1" : "c4");
        Verdict verdict = AdmissionRules.decide(of("c3", state), replace, Map.of("c1", member));
        assertThat(verdict.step()).as(verdict.text()).isEqualTo(step);
        if (step == Step.JOIN) {
            assertThat(verdict.text()).contains("`slotkeeper coordinator add c3=h3:6701`");
            assertThat(verdict.group()).contains("g");
        }
    }

    /**
     * The columns are the address that c1 has for c3, the coordinators that respond, the address that c2 reports for
     * itself, and the expected step.
     */
    @ParameterizedTest
    @CsvSource({
        "h9:6701, c1 c2, h2:6701, WAIT",
        "h9:6701, c1, h2:6701, ADMIT",
        "h9:6701, c1 c2, h8:6701, ADMIT",
        "h3:6701, c1 c2, h2:6701, ADMIT",
    })
    void aMovedCoordinatorWaitsForTheOthersToElectALeader(String known, String responding, String second, Step step) {
        Map<String, CoordinatorInfo> others = new TreeMap<>();
        for (String id : responding.split(" ", -1)) {
            others.put(id, of(id, DirectoryState.MEMBER).withPeerAddress("c3", known));
        }
        others.computeIfPresent("c2", (id, other) -> other.withPeerAddress("c2", second));
        Verdict verdict = AdmissionRules.decide(of("c3", DirectoryState.MEMBER), false, others);
        assertThat(verdict.step()).as(verdict.text()).isEqualTo(step);
    }

    @Test
    void anotherProtocolIsRefused() {
        CoordinatorInfo other =
                new CoordinatorInfo("c2", CoordinatorInfo.PROTOCOL + 1, PEERS, NAMES, DirectoryState.MEMBER, "g", "");
        Verdict verdict = AdmissionRules.decide(of("c1", DirectoryState.MEMBER), false, Map.of("c2", other));
        assertThat(verdict.step()).isEqualTo(Step.REFUSE);
        assertThat(verdict.text()).contains("protocol version 2").contains("run the same release on all coordinators");
    }

    @Test
    void theDirectoryOfAnotherClusterIsRefused() {
        CoordinatorInfo other =
                new CoordinatorInfo("c2", CoordinatorInfo.PROTOCOL, PEERS, NAMES, DirectoryState.MEMBER, "h", "");
        Verdict verdict = AdmissionRules.decide(of("c1", DirectoryState.MEMBER), false, Map.of("c2", other));
        assertThat(verdict.step()).isEqualTo(Step.REFUSE);
        assertThat(verdict.text()).contains("from another cluster");
    }

    @Test
    void coordinatorInfoRoundTrips() {
        CoordinatorInfo info = new CoordinatorInfo("c2", 1, PEERS, NAMES, DirectoryState.READY, "g", "c1");
        assertThat(CoordinatorInfo.of(info.toJson())).isEqualTo(info);
        assertThatRuntimeException().isThrownBy(() -> CoordinatorInfo.of(new JsonObject().put("id", "c2")));
        assertThatRuntimeException()
                .isThrownBy(() -> CoordinatorInfo.of(info.toJson().put("standing", "LATER")));
    }
}
