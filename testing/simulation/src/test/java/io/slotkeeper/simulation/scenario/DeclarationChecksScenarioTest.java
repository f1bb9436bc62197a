package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeLocalConfig;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests declarations that depend on the state of the nodes: memory settings, and ACL users that are not managed yet.
 */
class DeclarationChecksScenarioTest {
    private static final String OLD = "#" + "ab".repeat(32);
    private static final String NEW = "#" + "cd".repeat(32);
    private static final String LIMIT = "setting:maxmemory";
    private static final String USER = "user:app";

    private final StagedCluster cluster = StagedCluster.formed(ControlOptions.of(new ClusterSettings(2, 1))
            .withPolicies(new PoliciesBuilder().with(ForeignChangePolicy.ADOPT).build()));

    @BeforeEach
    void reportInitialState() {
        for (FakeAgent agent : cluster.agents()) {
            setUsedMemory(agent, 10);
            report(agent, 0, Map.of());
        }
    }

    @Test
    void theFullestNodeDecidesAndNoNodeTriesARefusedLimit() {
        setUsedMemory(cluster.primaryOf("s2"), 200);
        assertRefused(set(LIMIT, "100mb"), cluster.primaryOf("s2").name(), "200.0 MiB", "--force");
        assertThat(cluster.sent(AgentCommand.Declare.class)).isEmpty();

        assertDone(set(LIMIT, "300mb"));
        assertDone(submit(new MaintenanceRequest.Declare(LIMIT, Optional.of("100mb"), false, true, false)));
        assertThat(declared().value(LIMIT)).contains("100mb");
    }

    @Test
    void aPrimaryThatIsDownBlocksOnlyALowerLimit() {
        assertDone(set(LIMIT, "300mb"));
        cluster.crash(cluster.replicasOf("s2").get(0));
        cluster.run(1000);
        assertDone(set(LIMIT, "200mb"));

        cluster.crash(cluster.primaryOf("s2"));
        cluster.run(1000);
        assertRefused(set(LIMIT, "100mb"), "is unknown");
        assertDone(set(LIMIT, "1gb"));
    }

    @Test
    void aMistypedLimitAtOneNodeIsNotAdopted() {
        assertDone(set(LIMIT, "300mb"));
        cluster.agents().forEach(agent -> report(agent, 1, Map.of()));
        cluster.run(5000);
        report(cluster.primaryOf("s1"), 1, Map.of(LIMIT, "4000"));
        cluster.run(5000);
        assertThat(declared().value(LIMIT)).contains("300mb");

        report(cluster.primaryOf("s1"), 1, Map.of(LIMIT, "200000000"));
        cluster.run(5000);
        assertThat(declared().value(LIMIT)).contains("200000000");
    }

    @Test
    void anUndeclaredUserKeepsWhatTheRequestOmits() {
        cluster.agents().forEach(agent -> setUserRules(agent, "off " + OLD + " alldbs -@all (~a alldbs -@all +get)"));
        assertDone(submit(new MaintenanceRequest.Declare(USER, Optional.of(NEW), true, false, false)));
        assertThat(declared().value(USER)).contains("off " + OLD + " -@all (~a -@all +get) " + NEW);
    }

    @Test
    void nodesMustAgreeAboutWhatTheRequestOmits() {
        cluster.agents().forEach(agent -> setUserRules(agent, "on " + OLD + " ~a +@all"));
        setUserRules(cluster.primaryOf("s2"), "on " + NEW + " ~a +@all");
        assertRefused(set(USER, "~b +get"), "the nodes disagree");
        cluster.primaryOf("s2").node().localConfig = new NodeLocalConfig(new TreeMap<>());
        assertRefused(set(USER, "~b +get"), "does not");
        assertThat(cluster.sent(AgentCommand.Declare.class)).isEmpty();

        assertDone(set(USER, "~b +get " + NEW));
    }

    @Test
    void aUserIsNotTakenForNewWhenANodeCannotListUsers() {
        cluster.primaryOf("s2").node().localConfigStats = Map.of(AgentCommand.ReadLocalConfig.USERS_LISTED, 0L);
        assertRefused(set(USER, "~b +get"), "refuses ACL LIST");
    }

    @Test
    void aDryRunChangesNothing() {
        MaintenanceRequest check = new MaintenanceRequest.Declare(USER, Optional.of("reset +get"), false, false, true);
        assertDone(submit(check));
        assertDone(submit(new MaintenanceRequest.Declare(LIMIT, Optional.of("1gb"), false, false, true)));

        assertThat(cluster.sent(AgentCommand.CheckUser.class)).hasSize(1);
        assertThat(cluster.sent(AgentCommand.Declare.class)).isEmpty();
        assertThat(declared()).isEqualTo(Declared.NONE);
    }

    private static void setUsedMemory(FakeAgent agent, long mebibytes) {
        agent.node().localConfigStats = Map.of(
                AgentCommand.ReadLocalConfig.USED_MEMORY,
                mebibytes << 20,
                AgentCommand.ReadLocalConfig.USERS_LISTED,
                1L);
    }

    private static void setUserRules(FakeAgent agent, String rules) {
        agent.node().localConfig = new NodeLocalConfig(new TreeMap<>(Map.of(USER, rules)));
    }

    private void report(FakeAgent agent, long revision, Map<String, String> changed) {
        NodeCondition condition = NodeCondition.of(
                agent.name(), agent.identity().instance(), Optional.empty(), Optional.empty(), Optional.empty());
        agent.reportCondition(condition.withDeclared(revision, "", changed));
    }

    private MaintenanceResult set(String name, String value) {
        return submit(new MaintenanceRequest.Declare(name, Optional.of(value), false, false, false));
    }

    private MaintenanceResult submit(MaintenanceRequest request) {
        long id = cluster.request(request);
        assertThat(cluster.runUntil(() -> cluster.maintenanceAnswer(id).isPresent(), 10_000))
                .isTrue();
        return cluster.maintenanceAnswer(id).orElseThrow();
    }

    private Declared declared() {
        return cluster.log().state().declared();
    }

    private static void assertDone(MaintenanceResult result) {
        assertThat(result).isInstanceOf(MaintenanceResult.Done.class);
    }

    private static void assertRefused(MaintenanceResult result, String... parts) {
        assertThat(result)
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.text()).contains(parts).doesNotContain("#"));
    }
}
