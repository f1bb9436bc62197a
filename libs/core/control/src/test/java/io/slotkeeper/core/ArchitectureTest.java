package io.slotkeeper.core;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.base.DescribedPredicate.not;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.belongToAnyOf;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaModifier.SYNCHRONIZED;
import static com.tngtech.archunit.core.domain.JavaModifier.VOLATILE;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noFields;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noMethods;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaAccess;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchRule;
import io.slotkeeper.core.failover.Promotions;
import io.slotkeeper.core.lease.Leases;
import io.slotkeeper.core.loop.LoopContext;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.PermittedCommand;
import io.slotkeeper.core.protocol.SlotCommand;
import io.slotkeeper.core.repair.LostShards;
import io.slotkeeper.core.safety.Facts;
import java.net.URI;
import java.time.Instant;
import java.util.Collection;
import java.util.Random;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.stream.BaseStream;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Checks that {@code core} stays pure: {@code (state, event, now) → effects}, in production and in the simulator alike.
 * Any use of a clock, a random number, a thread or I/O fails the build. Each rule is also tested against a class that
 * violates it.
 *
 * <p>This test cannot detect {@code synchronized} blocks. It also cannot detect a dependency on the iteration order of
 * hash sets, {@code Set.of} or {@code Map.of}, which differs between JVM runs. Iterate over sorted or insertion-ordered
 * collections wherever the order affects a decision.
 */
class ArchitectureTest {

    private static final JavaClasses CORE = new ClassFileImporter()
            .withImportOption(new ImportOption.DoNotIncludeTests())
            .withImportOption(location -> !location.contains("-tests.jar"))
            .importPackages("io.slotkeeper.core");

    /** Types in the allowed packages that give access to time, randomness, threads, processes, files or the network. */
    private static final Set<String> FORBIDDEN_TYPES = Set.of(
            "java.lang.ClassLoader",
            "java.lang.InheritableThreadLocal",
            "java.lang.Process",
            "java.lang.ProcessBuilder",
            "java.lang.ProcessHandle",
            "java.lang.Runtime",
            "java.lang.Thread",
            "java.lang.ThreadGroup",
            "java.lang.ThreadLocal",
            "java.io.Console",
            "java.io.File",
            "java.io.FileDescriptor",
            "java.io.FileInputStream",
            "java.io.FileOutputStream",
            "java.io.FileReader",
            "java.io.FileWriter",
            "java.io.ObjectInputStream",
            "java.io.ObjectOutputStream",
            "java.io.PrintStream",
            "java.io.RandomAccessFile",
            "java.security.SecureRandom",
            "java.time.Clock",
            "java.time.InstantSource",
            "java.util.Random",
            "java.util.SplittableRandom",
            "java.util.Timer",
            "java.util.TimerTask");

    /**
     * Methods of otherwise allowed classes that read a clock, a random source or the environment, or that block or
     * fork.
     */
    private static final Set<String> FORBIDDEN_METHODS = Set.of(
            "java.lang.Math.random",
            "java.lang.StrictMath.random",
            "java.lang.Object.notify",
            "java.lang.Object.notifyAll",
            "java.lang.Object.wait",
            "java.util.Collections.shuffle",
            "java.util.UUID.randomUUID");

    private static final ArchRule JDK_ONLY = classes()
            .should()
            .onlyDependOnClassesThat()
            .resideInAnyPackage(
                    "io.slotkeeper.core..",
                    "java.io",
                    "java.lang",
                    "java.lang.annotation",
                    "java.lang.invoke",
                    "java.lang.reflect",
                    "java.lang.runtime",
                    "java.math",
                    "java.nio",
                    "java.nio.charset",
                    "java.security",
                    "java.time",
                    "java.util",
                    "java.util.function",
                    "java.util.regex",
                    "java.util.stream",
                    "java.util.zip")
            .because("core only makes decisions and uses no I/O, threads or libraries");

    private static final ArchRule REFLECTION_FOR_CODECS_ONLY = noClasses()
            .that()
            .resideOutsideOfPackage("io.slotkeeper.core.codec")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("java.lang.reflect")
            .because("reflective calls bypass the other rules");

    private static final ArchRule NO_HIDDEN_INPUT_TYPES = noClasses()
            .should()
            .dependOnClassesThat(describe(
                    "access a clock, random source, thread, process or file",
                    c -> FORBIDDEN_TYPES.contains(c.getName())))
            .because("core takes `now` and every random choice as an argument");

    private static final ArchRule NO_HIDDEN_INPUT_CALLS = noClasses()
            .should()
            .accessTargetWhere(hiddenInput())
            .because("core takes `now` and every random choice as an argument");

    private static final ArchRule NO_SYNCHRONIZED =
            noMethods().should().haveModifier(SYNCHRONIZED).because("core runs only on its caller's thread");

    private static final ArchRule NO_VOLATILE =
            noFields().should().haveModifier(VOLATILE).because("core runs only on its caller's thread");

    private static final ArchRule NO_CYCLES = slices().matching("io.slotkeeper.core.(*)..")
            .should()
            .beFreeOfCycles()
            .allowEmptyShould(true);

    @Test
    void classesOfCoreAreFound() {
        assertThat(CORE).as("classes imported from target/classes").isNotEmpty();
        assertThat(CORE.contain(ArchitectureTest.class)).isFalse();
    }

    @Test
    void coreDependsOnTheJdkOnly() {
        JDK_ONLY.check(CORE);
        REFLECTION_FOR_CODECS_ONLY.check(CORE);
    }

    @Test
    void coreReadsNoClockRandomThreadOrFile() {
        NO_HIDDEN_INPUT_TYPES.check(CORE);
        NO_HIDDEN_INPUT_CALLS.check(CORE);
    }

    @Test
    void coreDoesNotSynchronize() {
        NO_SYNCHRONIZED.check(CORE);
        NO_VOLATILE.allowEmptyShould(true).check(CORE);
    }

    @Test
    void packagesOfCoreFormNoCycle() {
        NO_CYCLES.check(CORE);
    }

    @Test
    void whatOnlyJudgesTheClusterCannotActOnIt() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..core.observation",
                        "..core.detect",
                        "..core.diagnosis",
                        "..core.candidate",
                        "..core.driver..")
                .should()
                .dependOnClassesThat()
                .belongToAnyOf(LoopContext.class)
                .check(CORE);
    }

    @Test
    void otherModulesUseOnlyTheEntryPointsOfFailoverAndRepair() {
        noClasses()
                .that()
                .resideInAnyPackage(
                        "..core.membership",
                        "..core.reshard",
                        "..core.migrate",
                        "..core.adopt",
                        "..core.group",
                        "..core.declare",
                        "..core.maintenance",
                        "..core.drill")
                .should()
                .dependOnClassesThat(resideInAnyPackage(
                                "..core.failover",
                                "..core.lease",
                                "..core.repair",
                                "..core.replication",
                                "..core.driver..",
                                "..core.agent")
                        .and(not(belongToAnyOf(Promotions.class, Leases.class, LostShards.class))))
                .check(CORE);
    }

    @Test
    void theSafetyKernelHasNoDependencies() {
        classes()
                .that()
                .resideInAPackage("..core.safety")
                .should()
                .onlyDependOnClassesThat()
                .resideInAnyPackage("..core.safety", "java..")
                .check(CORE);
    }

    @Test
    void dangerousCommandsAreBuiltOnlyWithAPermit() {
        assertThat(constructorsOf(
                        AgentCommand.Promote.class,
                        AgentCommand.ResumeWrites.class,
                        AgentCommand.Unfence.class,
                        AgentCommand.AllowSync.class,
                        AgentCommand.LiftBar.class,
                        AgentCommand.Release.class,
                        AgentCommand.Replicate.class,
                        AgentCommand.Follow.class,
                        AgentCommand.Yield.class,
                        AgentCommand.Retire.class,
                        SlotCommand.PurgeSlots.class,
                        PermittedCommand.class))
                .containsOnly("PermittedCommands");
    }

    @Test
    void factsAreDerivedOnlyFromEvidence() {
        assertThat(constructorsOf(Facts.class.getPermittedSubclasses())).containsOnly("Evidence", "LocalEvidence");
    }

    /** Returns the simple names of the other classes that construct any of these. */
    private static Stream<String> constructorsOf(Class<?>... types) {
        Set<String> names = Stream.of(types).map(Class::getName).collect(Collectors.toSet());
        return CORE.stream()
                .flatMap(type -> type.getAccessesFromSelf().stream())
                .filter(access -> access.getName().equals("<init>")
                        && names.contains(access.getTargetOwner().getName()))
                .map(access -> access.getOriginOwner())
                .filter(caller -> !names.contains(caller.getName()))
                .map(caller -> caller.getSimpleName());
    }

    @Test
    void everyRuleDetectsAViolation() {
        assertViolates(JDK_ONLY, UsesThreads.class);
        assertViolates(JDK_ONLY, UsesNetwork.class);
        assertViolates(NO_HIDDEN_INPUT_TYPES, UsesRandom.class);
        assertViolates(NO_HIDDEN_INPUT_CALLS, ReadsNanoTime.class);
        assertViolates(NO_HIDDEN_INPUT_CALLS, ReadsInstant.class);
        assertViolates(NO_HIDDEN_INPUT_CALLS, ReadsClockByReference.class);
        assertViolates(NO_HIDDEN_INPUT_CALLS, GeneratesUuid.class);
        assertViolates(NO_SYNCHRONIZED, Synchronizes.class);
        assertViolates(NO_VOLATILE, Synchronizes.class);
    }

    /**
     * Matches accesses to hidden inputs. All of {@code System} except {@code arraycopy} is forbidden, because it
     * exposes clocks, streams, properties and the environment.
     */
    private static DescribedPredicate<JavaAccess<?>> hiddenInput() {
        return describe("reads a clock, a random source or the environment", access -> {
            JavaClass owner = access.getTargetOwner();
            String method = access.getName();
            boolean system = owner.isEquivalentTo(System.class) && !method.equals("arraycopy");
            boolean now = owner.getPackageName().equals("java.time") && method.equals("now");
            return system || now || isForbiddenMethod(owner, method);
        });
    }

    private static boolean isForbiddenMethod(JavaClass owner, String method) {
        return FORBIDDEN_METHODS.contains(owner.getName() + "." + method)
                || (owner.isAssignableTo(Collection.class) && method.equals("parallelStream"))
                || (owner.isAssignableTo(BaseStream.class) && method.equals("parallel"));
    }

    private static void assertViolates(ArchRule rule, Class<?> offender) {
        JavaClasses imported = new ClassFileImporter().importClasses(offender);
        assertThat(rule.evaluate(imported).hasViolation())
                .as("%s violates: %s", offender.getSimpleName(), rule.getDescription())
                .isTrue();
    }

    static final class UsesThreads {
        final AtomicLong counter = new AtomicLong();
    }

    record UsesNetwork(URI address) {}

    record UsesRandom(Random random) {}

    static final class ReadsNanoTime {
        static long now() {
            return System.nanoTime();
        }
    }

    static final class ReadsInstant {
        static Instant now() {
            return Instant.now();
        }
    }

    static final class ReadsClockByReference {
        static final LongSupplier CLOCK = System::currentTimeMillis;
    }

    static final class GeneratesUuid {
        static UUID draw() {
            return UUID.randomUUID();
        }
    }

    static final class Synchronizes {
        volatile int value;

        synchronized void increment() {
            value++;
        }
    }
}
