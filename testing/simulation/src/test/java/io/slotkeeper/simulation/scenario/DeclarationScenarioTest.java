package io.slotkeeper.simulation.scenario;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.core.options.ControlOptions;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.plan.ClusterSettings;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandType;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeLocalConfig;
import io.slotkeeper.core.raftlog.HistoryEntry;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.ManagementAction;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.simulation.cluster.FakeAgent;
import io.slotkeeper.simulation.cluster.Reaction;
import io.slotkeeper.simulation.cluster.StagedCluster;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Managed users, settings and functions reach all nodes. A declaration that the nodes reject is not stored. */
class DeclarationScenarioTest {
    private static final MaintenanceRequest CLIENTS =
            new MaintenanceRequest.Declare("setting:maxclients", Optional.of("5000"), false, false, false);

    private final StagedCluster cluster = StagedCluster.formed(1, 1);

    private Stream<FakeAgent> agents() {
        return Stream.concat(Stream.of(cluster.primaryOf("s1")), cluster.replicasOf("s1").stream());
    }

    private static NodeCondition condition(FakeAgent agent) {
        return NodeCondition.of(
                agent.name(), agent.identity().instance(), Optional.empty(), Optional.empty(), Optional.empty());
    }

    private void reportRevision(FakeAgent agent, long revision, Map<String, String> changed) {
        agent.reportCondition(condition(agent).withDeclared(revision, "", changed));
    }

    private MaintenanceResult submit(MaintenanceRequest request) {
        long id = cluster.request(request);
        assertThat(cluster.runUntil(() -> cluster.maintenanceAnswer(id).isPresent(), 10_000))
                .isTrue();
        return cluster.maintenanceAnswer(id).orElseThrow();
    }

    private Declared declared() {
        return declaredIn(cluster);
    }

    @Test
    void aSettingThatIsSetInPartsKeepsItsEarlierParts() {
        String name = "setting:client-output-buffer-limit";
        agents().forEach(agent -> reportRevision(agent, 0, Map.of()));
        submit(new MaintenanceRequest.Declare(name, Optional.of("replica 2gb 1gb 120"), false, false, false));

        assertThat(submit(
                        new MaintenanceRequest.Declare(name, Optional.of("pubsub 64mb 16mb 60"), false, false, false)))
                .isInstanceOfSatisfying(
                        MaintenanceResult.Done.class,
                        done -> assertThat(done.text())
                                .endsWith("The managed value is now 'replica 2gb 1gb 120 pubsub 64mb 16mb 60'."));
        assertThat(declared().value(name)).contains("replica 2gb 1gb 120 pubsub 64mb 16mb 60");

        submit(new MaintenanceRequest.Declare(name, Optional.empty(), false, false, false));
        assertThat(declared().value(name)).isEmpty();
    }

    @Test
    void aSettingReachesAllNodesAndIsReappliedToOutdatedOrChangedOnes() {
        agents().forEach(agent -> reportRevision(agent, 0, Map.of()));
        assertThat(submit(CLIENTS))
                .isInstanceOfSatisfying(
                        MaintenanceResult.Done.class,
                        done -> assertThat(done.text()).isEqualTo("Setting maxclients is applied on 2 nodes."));
        assertThat(declared().value("setting:maxclients")).contains("5000");
        assertThat(cluster.sent(AgentCommand.Declare.class))
                .as("one trial, and one command per node")
                .hasSize(3);

        agents().forEach(agent -> reportRevision(agent, 1, Map.of()));
        cluster.run(10_000);
        assertThat(cluster.sent(AgentCommand.Declare.class))
                .as("all nodes are up to date")
                .hasSize(3);

        FakeAgent replica = cluster.replicasOf("s1").get(0);
        reportRevision(replica, 0, Map.of());
        cluster.run(1000);
        assertThat(cluster.sent(AgentCommand.Declare.class))
                .as("the replica has restarted")
                .hasSize(4);
        reportRevision(replica, 1, Map.of("setting:maxclients", "4000"));
        cluster.run(5000);
        assertThat(cluster.sent(AgentCommand.Declare.class)).hasSizeGreaterThan(4);
        assertThat(cluster.log().state().history())
                .extracting(HistoryEntry::code)
                .contains("DECLARED", "CHANGED_BY_HAND");
    }

    @ParameterizedTest
    @CsvSource({
        "maxmemory,  10mb, 104857600, 104857600",
        "maxmemory,  10mb, 0,         0",
        "maxclients, 5000, 6000,      6000",
        "maxmemory,  10mb, 10000000,  10mb",
        "maxmemory,  0,    104857600, 0",
        "timeout,    10,   20,        10"
    })
    void onlyARaisedLimitIsKeptByDefault(String setting, String managed, String manual, String expected) {
        String name = Declared.SETTING + setting;
        agents().forEach(agent -> reportRevision(agent, 0, Map.of()));
        submit(new MaintenanceRequest.Declare(name, Optional.of(managed), false, true, false));
        agents().forEach(agent -> reportRevision(agent, 1, Map.of()));
        cluster.run(5000);
        int earlier = cluster.sent(AgentCommand.Declare.class).size();

        reportRevision(cluster.primaryOf("s1"), 1, Map.of(name, manual));
        cluster.run(2000);

        assertThat(declared().value(name)).contains(expected);
        assertThat(sentValues(name).skip(earlier)).containsOnly(expected);
        assertThat(cluster.log().state().history())
                .filteredOn(entry -> entry.code().equals("CHANGED_BY_HAND"))
                .hasSize(1);
    }

    @Test
    void theHighestOfTwoRaisedLimitsWinsAndOtherChangesAreReverted() {
        agents().forEach(agent -> reportRevision(agent, 0, Map.of()));
        submit(CLIENTS);
        submit(new MaintenanceRequest.Declare("setting:timeout", Optional.of("10"), false, false, false));
        agents().forEach(agent -> reportRevision(agent, 2, Map.of()));
        cluster.run(5000);

        reportRevision(cluster.primaryOf("s1"), 2, Map.of("setting:maxclients", "9000", "setting:timeout", "20"));
        reportRevision(cluster.replicasOf("s1").get(0), 2, Map.of("setting:maxclients", "6000"));
        cluster.run(6000);

        assertThat(declared().value("setting:maxclients")).contains("9000");
        assertThat(declared().value("setting:timeout")).contains("10");
    }

    private Stream<String> sentValues(String name) {
        return cluster.sent(AgentCommand.Declare.class).stream()
                .map(sent -> (AgentCommand.Declare) sent.command().command())
                .map(declare -> declare.declared().value(name).orElseThrow());
    }

    @Test
    void theAdoptPolicySpreadsAChangeFromOneNodeToAll() {
        StagedCluster adopting = StagedCluster.formed(ControlOptions.of(new ClusterSettings(1, 1))
                .withPolicies(
                        new PoliciesBuilder().with(ForeignChangePolicy.ADOPT).build()));
        FakeAgent primary = adopting.primaryOf("s1");
        FakeAgent replica = adopting.replicasOf("s1").get(0);
        Stream.of(primary, replica)
                .forEach(agent -> agent.reportCondition(condition(agent).withDeclared(0, "", Map.of())));
        for (MaintenanceRequest request : List.of(
                CLIENTS, new MaintenanceRequest.Declare("user:app", Optional.of("~* +@all"), false, false, false))) {
            long id = adopting.request(request);
            assertThat(adopting.runUntil(() -> adopting.maintenanceAnswer(id).isPresent(), 10_000))
                    .isTrue();
        }
        adopting.run(5000);
        replica.reportCondition(condition(replica)
                .withDeclared(2, "", Map.of("setting:maxclients", "4000", "user:app", "on ~app:* +get")));
        adopting.run(5000);
        Declared declared = adopting.log().state().declared();
        assertThat(declared.value("setting:maxclients")).contains("4000");
        assertThat(declared.value("user:app")).contains("on ~app:* +get");
    }

    @Test
    void aFunctionLibraryIsTriedOnAPrimary() {
        agents().forEach(agent -> reportRevision(agent, 0, Map.of()));
        String code = "#!lua name=mylib\nredis.register_function('f', function() return 1 end)";
        assertThat(submit(new MaintenanceRequest.Declare("function:other", Optional.of(code), false, false, false)))
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.text()).contains("#!lua name=other"));
        assertThat(submit(new MaintenanceRequest.Declare("function:mylib", Optional.of(code), false, false, false)))
                .isInstanceOfSatisfying(
                        MaintenanceResult.Done.class,
                        done -> assertThat(done.text()).isEqualTo("Function library 'mylib' is applied on 2 nodes."));
        assertThat(submit(new MaintenanceRequest.Declare("function:mylib", Optional.empty(), false, false, false)))
                .isInstanceOf(MaintenanceResult.Done.class);
        assertThat(declared().value("function:mylib")).contains("");
        assertThat(declared().of(Declared.FUNCTION)).isEmpty();
    }

    @Test
    void aSettingThatANodeRejectsIsNotDeclared() {
        agents().forEach(agent -> {
            reportRevision(agent, 0, Map.of());
            agent.scheduleReaction(CommandType.DECLARE, Reaction.FAIL);
        });
        assertThat(submit(CLIENTS))
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.code()).isEqualTo(RefusalCode.DECLARATION_REFUSED));
        assertThat(declared()).isEqualTo(Declared.NONE);
    }

    @Test
    void aDeclarationIsRefusedUntilEveryAgentHasReportedItsRevision() {
        reportRevision(cluster.primaryOf("s1"), 0, Map.of());
        assertRefusedForAStartingAgent();
        agents().forEach(agent -> agent.reportCondition(condition(agent)));
        assertRefusedForAStartingAgent();
        assertThat(cluster.sent(AgentCommand.Declare.class)).isEmpty();
    }

    private void assertRefusedForAStartingAgent() {
        assertThat(submit(CLIENTS))
                .isInstanceOfSatisfying(
                        Result.Refused.class,
                        refused -> assertThat(refused.text()).contains("has just started"));
    }

    @Test
    void aNodeThatIsDownGetsTheSettingWhenItReturns() {
        agents().forEach(agent -> reportRevision(agent, 0, Map.of()));
        FakeAgent replica = cluster.replicasOf("s1").get(0);
        cluster.crash(replica);
        cluster.run(1000);
        assertThat(submit(CLIENTS))
                .isInstanceOfSatisfying(
                        MaintenanceResult.Done.class,
                        done -> assertThat(done.text()).contains("applied on 1 nodes. Pending: " + replica.name()));
        int before = cluster.sent(AgentCommand.Declare.class).size();
        cluster.start(replica, false);
        cluster.run(5000);
        reportRevision(replica, 0, Map.of());
        cluster.run(1000);
        assertThat(cluster.sent(AgentCommand.Declare.class)).hasSizeGreaterThan(before);
    }

    @Test
    void settingsThatSlotkeeperNeedsAreRefusedWithTheReason() {
        agents().forEach(agent -> reportRevision(agent, 0, Map.of()));
        for (String name : Set.of(
                "min-replicas-to-write",
                "repl-diskless-sync",
                "cluster-node-timeout",
                "port",
                "primaryauth",
                "slave-announce-ip")) {
            MaintenanceRequest request =
                    new MaintenanceRequest.Declare("setting:" + name, Optional.of("1"), false, false, false);
            assertThat(submit(request))
                    .isInstanceOfSatisfying(
                            Result.Refused.class,
                            refused -> assertThat(refused.text()).contains(name, "cannot be managed: "));
        }
    }

    /** Nodes that join later need the same users and settings. */
    @Test
    void adoptionDeclaresWhatAllNodesHaveInCommon() {
        StagedCluster running = StagedCluster.unmanaged(1, 1);
        for (FakeAgent agent : running.agents()) {
            agent.node().localConfig = new NodeLocalConfig(
                    new TreeMap<>(Map.of("user:app", "on ~* +@all", "setting:maxmemory", agent.name())));
            agent.reportCondition(condition(agent).withDeclared(0, "", Map.of()));
        }
        long id = running.requestManagement(ManagementAction.ADOPT, false);

        assertThat(running.runUntil(() -> declaredIn(running).value("user:app").isPresent(), 5000))
                .isTrue();
        assertThat(running.managementAnswer(id))
                .hasValueSatisfying(answer -> assertThat(answer.toString())
                        .contains(
                                "managed for all current and future nodes: ACL user 'app'",
                                "Left unmanaged (different between nodes, or not manageable): setting maxmemory"));
        running.run(5000);
        assertThat(declaredIn(running).values()).containsOnlyKeys("user:app");
    }

    @Test
    void anAdoptionIsCheckedAgainIfTheMapChangesWhileTheSettingsAreRead() {
        StagedCluster running = StagedCluster.unmanaged(1, 1);
        running.agents().forEach(agent -> agent.reportCondition(condition(agent).withDeclared(0, "", Map.of())));
        running.requestManagement(ManagementAction.OBSERVE, false);
        running.run(2000);
        FakeAgent replica = running.replicasOf("s1").get(0);
        long version = running.map().version();

        running.primaryOf("s1").scheduleReaction(CommandType.DISCLOSE, Reaction.LOST);
        long id = running.requestManagement(ManagementAction.ADOPT, false);
        running.run(100);
        running.stopProcess(replica);
        assertThat(running.runUntil(() -> running.map().version() > version, 1500))
                .isTrue();
        running.hang(replica, false);
        assertThat(running.managementAnswer(id)).isEmpty();
        running.run(5000);

        assertThat(running.managementAnswer(id)).containsInstanceOf(ManagementResult.Accepted.class);
    }

    /** An adoption right after startup cannot list the users yet. They become managed users later. */
    @Test
    void nodesThatReportLateAreQueriedAgain() {
        StagedCluster running = StagedCluster.unmanaged(1, 1);
        running.agents()
                .forEach(agent ->
                        agent.node().localConfig = new NodeLocalConfig(new TreeMap<>(Map.of("user:app", "on +get"))));
        running.requestManagement(ManagementAction.ADOPT, false);
        running.run(8000);
        assertThat(declaredIn(running)).isEqualTo(Declared.NONE);
        running.agents().forEach(agent -> agent.reportCondition(condition(agent).withDeclared(0, "", Map.of())));
        assertThat(running.runUntil(() -> declaredIn(running).value("user:app").isPresent(), 10_000))
                .isTrue();
    }

    private static Declared declaredIn(StagedCluster cluster) {
        return cluster.log().state().declared();
    }
}
