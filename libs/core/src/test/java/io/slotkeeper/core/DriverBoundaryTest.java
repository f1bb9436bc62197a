package io.slotkeeper.core;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import org.junit.jupiter.api.Test;

/** Failover logic reaches slots, config epochs and gossip only through {@code ShardDriver}. */
class DriverBoundaryTest {
    private static final JavaClasses FAILOVER = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .importPackages("io.slotkeeper.core.failover");

    @Test
    void onlyTheChooserNamesADriver() {
        noClasses()
                .that()
                .doNotHaveSimpleName("ShardDrivers")
                .should()
                .dependOnClassesThat()
                .resideInAnyPackage("io.slotkeeper.core.driver.*..", "io.slotkeeper.core.slot")
                .check(FAILOVER);
    }

    @Test
    void failoverLogicBuildsNoCommandOfADriver() {
        noClasses()
                .should()
                .dependOnClassesThat()
                .haveNameMatching(".*\\.(SlotOrder.*|Order\\$(Promote|Follow|Fence|Forget|Meet|BumpEpoch))")
                .check(FAILOVER);
    }

    @Test
    void failoverLogicReadsNoClusterState() {
        noClasses()
                .should()
                .accessTargetWhere(target(nameMatching(
                        "slots|ownsSlotsOf|isPrimaryOf|configEpochs?|clusterOk|knownNodes|looseEnds|isBanned")))
                .check(FAILOVER);
    }
}
