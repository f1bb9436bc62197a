package io.slotkeeper.core;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that failover logic accesses slots, config epochs and gossip only through {@code ShardDriver}. */
class DriverBoundaryTest {
    private static final JavaClasses FAILOVER = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.slotkeeper.core.failover");

    /** Patterns for the names of the commands that only a driver may build. */
    private static final List<String> DRIVER_COMMANDS = List.of(
            "SlotCommand.*",
            "AgentCommand\\$Promote",
            "AgentCommand\\$Follow",
            "AgentCommand\\$Forget",
            "AgentCommand\\$Meet",
            "AgentCommand\\$BumpEpoch");

    /** The names of the methods that expose Redis Cluster state. */
    private static final List<String> CLUSTER_STATE = List.of(
            "slots",
            "ownsSlotsOf",
            "isPrimaryOf",
            "configEpoch",
            "configEpochs",
            "clusterOk",
            "knownNodes",
            "anomalies",
            "isBlacklisted");

    @Test
    void onlyShardDriversDependsOnAConcreteDriver() {
        noClasses()
                .that()
                .doNotHaveSimpleName("ShardDrivers")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.slotkeeper.core.driver.*..", "io.slotkeeper.core.slot")
                .check(FAILOVER);
    }

    @Test
    void failoverLogicBuildsNoDriverSpecificCommand() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.(" + String.join("|", DRIVER_COMMANDS) + ")")
                .check(FAILOVER);
    }

    @Test
    void failoverLogicReadsNoClusterState() {
        noClasses()
                .should()
                .accessTargetWhere(target(nameMatching(String.join("|", CLUSTER_STATE))))
                .check(FAILOVER);
    }

    /** After a rename, a rule with an outdated name would pass without checking anything. */
    @Test
    void everyForbiddenNameExists() {
        JavaClasses core = new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("io.slotkeeper.core");
        assertThat(DRIVER_COMMANDS)
                .allMatch(
                        pattern -> core.stream().anyMatch(type -> type.getName().matches(".*\\." + pattern)));
        assertThat(CLUSTER_STATE)
                .allMatch(name -> core.stream()
                        .flatMap(type -> type.getMethods().stream())
                        .anyMatch(method -> method.getName().equals(name)));
    }
}
