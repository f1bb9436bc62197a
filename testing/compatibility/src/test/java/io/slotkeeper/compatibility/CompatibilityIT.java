package io.slotkeeper.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs the examples, and the adapters with the oldest and newest supported libraries, against a cluster and a group. Each
 * program has the class path that Maven gives an application. The logs are in {@code target/compatibility}.
 */
class CompatibilityIT {
    private static final List<Project> LETTUCE =
            List.of(Project.lettuce("6.6.0.RELEASE"), Project.lettuce("7.9.0.RELEASE"));
    private static final List<Project> JEDIS = List.of(Project.jedis("5.2.0"), Project.jedis("8.0.2"));
    private static final List<Project> SPRING = List.of(Project.example("spring-boot"), Project.springBoot("4.2.1"));
    private static final Project EVENT_BUS = Project.example("event-bus");
    private static final Project SUBSCRIBER = Project.example("websocket-subscriber");
    private static final Project OLD_LETTUCE = Project.lettuce("6.5.5.RELEASE");
    private static final Project OLD_JEDIS = Project.jedis("5.1.5");
    /** The version that vertx-hazelcast 5.0 depends on. */
    private static final Project OLD_HAZELCAST = Project.eventBusWithHazelcast("5.3.8");

    private static final List<Program> PROGRAMS = new ArrayList<>();
    private static Quickstart cluster;

    @BeforeAll
    static void buildAndStart() throws IOException {
        List<Project> others = List.of(EVENT_BUS, SUBSCRIBER, OLD_LETTUCE, OLD_JEDIS, OLD_HAZELCAST);
        ProjectBuilder.build(
                Stream.of(LETTUCE, JEDIS, SPRING, others).flatMap(List::stream).toList());
        cluster = new Quickstart("cluster", "--shards=2");
    }

    @AfterAll
    static void stop() {
        PROGRAMS.forEach(Program::close);
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    @Tag("long")
    void allProgramsFollowASwitchoverAndACrash() throws Exception {
        List<Program> writers = new ArrayList<>();
        for (Project project : LETTUCE) {
            writers.add(startWriter(project, "LettuceWriter"));
        }
        for (Project project : JEDIS) {
            writers.add(startWriter(project, "JedisWriter"));
        }
        List<SpringApp> apps = new ArrayList<>();
        for (Project project : SPRING) {
            SpringApp app = SpringApp.start(project, cluster);
            PROGRAMS.add(app.program());
            apps.add(app);
        }
        Program subscriber = start(SUBSCRIBER, "WatchSlots", cluster.url());
        apps.forEach(app -> app.program().awaitOutput("Started CounterApplication"));
        assertWorking(writers, apps);

        switchOver("BridgeSwitchOver", cluster.bridgeAddress());
        assertWorking(writers, apps);

        cluster.awaitReplica("s2");
        int crashed = cluster.primaryPort("s2");
        cluster.killPrimary("s2");
        assertHealthyFor(Duration.ofSeconds(3), apps);
        await().atMost(Program.TIMEOUT).until(() -> cluster.primaryPort("s2") != crashed);
        assertWorking(writers, apps);
        subscriber.awaitOutput("s2 is active at 127.0.0.1:" + cluster.primaryPort("s2"));
        PROGRAMS.forEach(Program::close);
    }

    /** The system tests cover the newest Jedis and Lettuce. Spring Boot 3.5 has the oldest Lettuce. */
    @Test
    @Tag("long")
    void theStarterAndTheOldestJedisConfirmTheWritesOfAGroup() throws Exception {
        try (Quickstart group = new Quickstart("group", "--standalone", "--replicas=1", "--write-safety=confirmed")) {
            Program jedis = start(JEDIS.get(0), "JedisGroupWriter", group.url());
            List<SpringApp> apps = new ArrayList<>();
            for (Project project : SPRING) {
                SpringApp app = SpringApp.start(
                        project,
                        group,
                        "--spring.data.redis.sentinel.master=mymaster",
                        "--slotkeeper.confirmed-writes=true");
                PROGRAMS.add(app.program());
                apps.add(app);
            }
            apps.forEach(app -> app.program().awaitOutput("Started CounterApplication"));
            assertWorking(List.of(jedis), apps);

            group.killReplica("mymaster");

            for (SpringApp app : apps) {
                app.assertWriteIsNotConfirmed();
            }
            jedis.awaitOutput("OutcomeUnknownException: the write was not confirmed");
        } finally {
            PROGRAMS.forEach(Program::close);
        }
    }

    @Test
    void withTheBomAnApplicationJoinsTheEventBus() {
        switchOver("SwitchOver", cluster.memberAddress());
    }

    @Test
    void anotherHazelcastVersionIsRefusedInOneLine() throws IOException {
        int logged = cluster.log().length();
        Program member = start(OLD_HAZELCAST, "SwitchOver", cluster.memberAddress());
        String reason = "runs Hazelcast 5.3.8, but Slotkeeper runs 5.";
        member.awaitOutput(reason);
        assertThat(member.awaitExit(Program.TIMEOUT)).isNotZero();
        assertThat(cluster.log().substring(logged)).containsOnlyOnce(reason).doesNotContain("\tat ");
    }

    @Test
    void unsupportedLibrariesFailAtStartWithASentence() throws IOException {
        Program lettuce = startWriter(OLD_LETTUCE, "LettuceWriter");
        Program jedis = startWriter(OLD_JEDIS, "JedisWriter");
        assertRefused(lettuce, "Lettuce 6.6");
        assertRefused(jedis, "Jedis 5.2");
    }

    private static void assertRefused(Program writer, String oldestSupported) {
        assertThat(writer.awaitExit(Program.TIMEOUT)).isNotZero();
        assertThat(writer.output()).contains(oldestSupported).doesNotContain("ok\n", "NoSuchMethod", "NoClassDef");
    }

    /** A writer exits on its first error, so two more rounds show that one whole round has succeeded since now. */
    private static void assertWorking(List<Program> writers, List<SpringApp> apps) throws Exception {
        writers.forEach(writer -> writer.awaitNewOutput("ok\nok\n"));
        for (SpringApp app : apps) {
            app.assertWrites();
            app.assertHealthy();
        }
    }

    private static void assertHealthyFor(Duration time, List<SpringApp> apps) throws Exception {
        long end = System.nanoTime() + time.toNanos();
        while (System.nanoTime() - end < 0) {
            for (SpringApp app : apps) {
                app.assertHealthy();
            }
        }
    }

    /** Runs an event bus example. On a busy machine a switchover may be refused or rolled back, so it is retried. */
    private static void switchOver(String mainClass, String address) {
        await().atMost(Program.TIMEOUT).pollInSameThread().untilAsserted(() -> {
            cluster.awaitReplica("s1");
            int before = cluster.primaryPort("s1");
            try (Program program = Program.java(mainClass, ProjectBuilder.classPath(EVENT_BUS), mainClass, address)) {
                assertThat(program.awaitExit(Program.TIMEOUT))
                        .as(program::output)
                        .isZero();
            }
            assertThat(cluster.primaryPort("s1")).isNotEqualTo(before);
        });
    }

    /** Seeds the writer with a node of the shard that does not crash. */
    private static Program startWriter(Project project, String mainClass) throws IOException {
        return start(project, mainClass, cluster.url(), Integer.toString(cluster.primaryPort("s1")));
    }

    private static Program start(Project project, String... arguments) throws IOException {
        Program program = Program.java(project.name(), ProjectBuilder.classPath(project), arguments);
        PROGRAMS.add(program);
        return program;
    }
}
