package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.e2e.kube.Registry;
import io.slotkeeper.e2e.kube.SmallKubernetes;
import io.slotkeeper.testkit.WriteLoad;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.temporal.ChronoUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Whoever creates a cluster with a mistake corrects the resource, and nothing else, and no maintenance window is open meanwhile. Each cluster
 * is created as soon as the one before it, of the same name, was deleted with its volumes.
 */
class FirstMistakeIT {
    private static final Duration SOON = Duration.ofMinutes(2);
    private static final Duration SOME_MINUTES = Duration.ofMinutes(4);

    private static SmallKubernetes kubernetes;
    private static OperatorRun operator;

    /** What was written first, which condition says so, and what corrects it. */
    private enum Mistake {
        IMAGE(
                "redis: {image: 'redis:7.22'}\ncoordinators: {count: 3, image: 'coordinator:latest'}",
                "ImagePullBackOff"),
        PULL_SECRET(fromPrivateRegistry("wrong-pull-secret"), "ImagePullBackOff") {
            @Override
            String corrected() {
                return fromPrivateRegistry(Registry.PULL_SECRET);
            }
        },
        MISSING_SECRET("coordinators: {count: 3}", User.SECRET) {
            @Override
            void correct(User user) {
                user.setPasswords("pass", "");
            }
        },
        SETTING_THAT_REDIS_REFUSES(
                "redis: {config: {maxmemory: plenty}}\ncoordinators: {count: 3}", "CrashLoopBackOff"),
        SETTING_THAT_LETS_NOBODY_IN("redis: {config: {maxclients: 1}}\ncoordinators: {count: 3}", "ready");

        private final String spec;
        private final String symptom;

        Mistake(String spec, String symptom) {
            this.spec = spec;
            this.symptom = symptom;
        }

        String corrected() {
            return "coordinators: {count: 3}";
        }

        void correct(User user) {
            user.apply(spec(corrected()));
        }

        private static String fromPrivateRegistry(String secret) {
            return "imagePullSecrets: [{name: " + secret + "}]\nredis: {image: " + Registry.PRIVATE
                    + "redis:7.2}\ncoordinators: {count: 3}";
        }
    }

    @BeforeAll
    static void start() {
        kubernetes = new SmallKubernetes(Path.of("target", "first-mistakes"), 3);
        operator = OperatorRun.start(kubernetes);
    }

    @AfterAll
    static void stop() {
        operator.close();
        kubernetes.close();
    }

    @ParameterizedTest
    @EnumSource
    void aNewClusterIsWholeSomeMinutesAfterItsResourceIsCorrected(Mistake mistake) {
        User user = new User(kubernetes);
        user.setCertificates();
        user.setPullSecret(Registry.PULL_SECRET);
        if (mistake == Mistake.MISSING_SECRET) {
            user.deleteSecret(User.SECRET);
        } else {
            user.setPasswords("pass", "");
        }
        user.apply(spec(mistake.spec));
        user.await(SOON, "the status says " + mistake.symptom, now -> now.conditions().values().stream()
                .anyMatch(condition -> condition.getStatus().equals("True")
                        && condition.getMessage().contains(mistake.symptom)));

        mistake.correct(user);
        user.awaitSettled(SOME_MINUTES);
        try (WriteLoad load = user.load()) {
            load.awaitMore(100, SOON);
            assertThat(load.stop().errors()).isEmpty();
        }
        user.deleteCluster();
    }

    private static String spec(String rest) {
        // Half a day from now.
        LocalTime start = LocalTime.now(ZoneOffset.UTC).plusHours(12).truncatedTo(ChronoUnit.MINUTES);
        return """
                shards: 1
                replicasPerShard: 1
                storage: {size: 1Gi}
                whenDeleted: Delete
                maintenanceWindows: [{start: '%s', minutes: 1}]
                auth: {secretName: %s}
                tls: {secretName: %s}
                """.formatted(start, User.SECRET, User.CERTIFICATES) + rest;
    }
}
