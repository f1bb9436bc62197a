package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.fabric8.kubernetes.api.model.Condition;
import io.fabric8.kubernetes.api.model.Container;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.PersistentVolumeClaimBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.SecretBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.dsl.base.PatchContext;
import io.fabric8.kubernetes.client.dsl.base.PatchType;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.slotkeeper.e2e.kube.SmallKubernetes;
import io.slotkeeper.k8s.api.RedisCluster;
import io.slotkeeper.k8s.api.RedisClusterSpec;
import io.slotkeeper.testkit.Certificates;
import io.slotkeeper.testkit.HistoryChecker;
import io.slotkeeper.testkit.Login;
import io.slotkeeper.testkit.RedisProbe;
import io.slotkeeper.testkit.WriteLoad;
import io.slotkeeper.testkit.WriteLoadOptions;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import org.awaitility.Awaitility;
import redis.clients.jedis.HostAndPort;

/** What a user of the cluster {@code demo} does and sees: its resource, its pods, its keys. */
final class User {
    /** With the passwords. */
    static final String SECRET = "demo-redis";

    /** With the certificates of the servers. */
    static final String CERTIFICATES = "demo-tls";

    private static final String NAME = "demo";
    private static final int REDIS = 6379;

    private final SmallKubernetes kubernetes;
    private Certificates certificates;
    private Optional<String> password = Optional.empty();

    User(SmallKubernetes kubernetes) {
        this.kubernetes = kubernetes;
        this.certificates = Certificates.in(kubernetes.logs());
    }

    /** Writes the Secret with the certificates. */
    void setCertificates() {
        writeCertificates(text(certificates.authority()), certificates);
    }

    /**
     * Goes over to certificates of another authority, as docs/kubernetes.md says: both are trusted, the new certificate is shown,
     * the old authority is trusted no more. Returns when all servers know.
     */
    void changeAuthority() {
        Certificates next = Certificates.in(newDirectory("next"));
        String both = text(certificates.authority()) + text(next.authority());
        awaitRead(() -> writeCertificates(both, certificates));
        awaitRead(() -> writeCertificates(both, next));
        awaitRead(() -> writeCertificates(text(next.authority()), next));
        certificates = next;
    }

    private void awaitRead(Runnable change) {
        Map<String, Long> before = readings();
        change.run();
        await(Duration.ofMinutes(1), "all servers have read their certificates", now -> readings().entrySet().stream()
                .allMatch(pod -> pod.getValue() > before.get(pod.getKey())));
    }

    /** How often the server of each pod has read its certificate, by its agent's log. */
    private Map<String, Long> readings() {
        return redisPods().stream()
                .map(pod -> pod.getMetadata().getName())
                .collect(Collectors.toMap(
                        name -> name, name -> text(kubernetes.logs().resolve(name + ".agent.log"))
                                .lines()
                                .filter(line -> line.contains("has reloaded its certificate"))
                                .count()));
    }

    /** Every server closes its connections to clients, agents and replicas. */
    void breakConnections() {
        for (HostAndPort server : servers()) {
            try (RedisProbe probe = new RedisProbe(server, login())) {
                probe.command("CLIENT", "KILL", "TYPE", "replica");
                probe.command("CLIENT", "KILL", "TYPE", "normal", "SKIPME", "yes");
            }
        }
    }

    private void writeCertificates(String authorities, Certificates shown) {
        client().resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(CERTIFICATES)
                        .withNamespace(SmallKubernetes.NAMESPACE)
                        .endMetadata()
                        .addToData("ca.crt", base64(authorities))
                        .addToData("tls.crt", base64(text(shown.certificate())))
                        .addToData("tls.key", base64(text(shown.key())))
                        .build())
                .createOr(resource -> resource.update());
    }

    private Path newDirectory(String name) {
        try {
            return Files.createDirectories(kubernetes.logs().resolve(name));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String text(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private KubernetesClient client() {
        return kubernetes.client();
    }

    /** Creates the cluster, or changes its spec. */
    void apply(String spec) {
        RedisClusterSpec wanted = Serialization.unmarshal(spec, RedisClusterSpec.class);
        RedisCluster there = cluster();
        if (there == null) {
            RedisCluster made = new RedisCluster();
            made.getMetadata().setName(NAME);
            made.getMetadata().setNamespace(SmallKubernetes.NAMESPACE);
            made.setSpec(wanted);
            client().resource(made).create();
        } else {
            // Whatever the operator writes into the status meanwhile.
            String replaced =
                    "[{\"op\": \"replace\", \"path\": \"/spec\", \"value\": " + Serialization.asJson(wanted) + "}]";
            client().resource(there).patch(PatchContext.of(PatchType.JSON), replaced);
        }
    }

    /** Writes the Secret; loads that begin from now on log in with the first. */
    void setPasswords(String wanted, String alsoAccepted) {
        client().resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(SECRET)
                        .withNamespace(SmallKubernetes.NAMESPACE)
                        .endMetadata()
                        .addToData("password", base64(wanted))
                        .addToData("also-accepted", base64(alsoAccepted))
                        .build())
                .createOr(resource -> resource.update());
        password = Optional.of(wanted);
    }

    /** For {@link io.slotkeeper.e2e.kube.Registry}, which asks for no content. */
    void setPullSecret(String name) {
        client().resource(new SecretBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(SmallKubernetes.NAMESPACE)
                        .endMetadata()
                        .withType("kubernetes.io/dockerconfigjson")
                        .addToData(".dockerconfigjson", base64("{\"auths\": {}}"))
                        .build())
                .createOr(resource -> resource.update());
    }

    void deleteSecret(String name) {
        client().secrets().inNamespace(SmallKubernetes.NAMESPACE).withName(name).delete();
    }

    private static String base64(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    /** As {@code kubectl scale} does. */
    void scale(int shards) {
        client().resource(cluster())
                .patch(PatchContext.of(PatchType.JSON_MERGE), "{\"spec\":{\"shards\":" + shards + "}}");
    }

    void deleteCluster() {
        client().resource(cluster()).delete();
    }

    /** A volume of the user's own. */
    void claimVolume(String name) {
        client().resource(new PersistentVolumeClaimBuilder()
                        .withNewMetadata()
                        .withName(name)
                        .withNamespace(SmallKubernetes.NAMESPACE)
                        .endMetadata()
                        .withNewSpec()
                        .withAccessModes("ReadWriteMany")
                        .endSpec()
                        .build())
                .create();
    }

    /** As {@code kubectl create job NAME --from=cronjob/demo-backup}, with other arguments. Returns when it has succeeded. */
    void runBackupJob(String name, UnaryOperator<List<String>> arguments, Duration timeout) {
        CronJob schedule = client().batch()
                .v1()
                .cronjobs()
                .inNamespace(SmallKubernetes.NAMESPACE)
                .withName(NAME + "-backup")
                .require();
        Job job = new JobBuilder()
                .withMetadata(schedule.getSpec().getJobTemplate().getMetadata())
                .withSpec(schedule.getSpec().getJobTemplate().getSpec())
                .editMetadata()
                .withName(name)
                .withNamespace(SmallKubernetes.NAMESPACE)
                .withOwnerReferences(new OwnerReferenceBuilder()
                        .withApiVersion("batch/v1")
                        .withKind("CronJob")
                        .withName(schedule.getMetadata().getName())
                        .withUid(schedule.getMetadata().getUid())
                        .withController(true)
                        .build())
                .endMetadata()
                .build();
        Container container =
                job.getSpec().getTemplate().getSpec().getContainers().get(0);
        container.setArgs(arguments.apply(container.getArgs()));
        client().resource(job).create();
        await(timeout, name + " has ended", now -> conditionOf(job).isPresent());
        assertThat(conditionOf(job)).contains("Complete");
    }

    private Optional<String> conditionOf(Job job) {
        return Optional.ofNullable(client().resource(job).require().getStatus()).stream()
                .flatMap(status -> status.getConditions().stream())
                .map(condition -> condition.getType())
                .findFirst();
    }

    void delete(Pod pod) {
        client().resource(pod).delete();
    }

    RedisCluster cluster() {
        return client().resources(RedisCluster.class)
                .inNamespace(SmallKubernetes.NAMESPACE)
                .withName(NAME)
                .get();
    }

    /** Conditions by their type. */
    Map<String, Condition> conditions() {
        RedisCluster there = cluster();
        return there == null || there.getStatus() == null
                ? Map.of()
                : there.getStatus().conditions().stream()
                        .collect(Collectors.toMap(Condition::getType, condition -> condition));
    }

    /** All is well with the newest spec, and nothing is under way. */
    boolean isSettled() {
        Map<String, Condition> conditions = conditions();
        return !conditions.isEmpty()
                && Objects.equals(
                        conditions.get("Ready").getObservedGeneration(),
                        cluster().getMetadata().getGeneration())
                && is("Ready", "True", conditions)
                && is("Progressing", "False", conditions)
                && is("Degraded", "False", conditions);
    }

    private static boolean is(String type, String status, Map<String, Condition> conditions) {
        return conditions.get(type).getStatus().equals(status);
    }

    /** Waits until it is so; says what is there when it does not come. */
    void awaitSettled(Duration timeout) {
        await(timeout, "all is settled", user -> user.isSettled());
    }

    void await(Duration timeout, String what, Predicate<User> condition) {
        Awaitility.await(what)
                .atMost(timeout)
                .pollInterval(Duration.ofMillis(200))
                .ignoreExceptionsInstanceOf(KubernetesClientException.class)
                .conditionEvaluationListener(evaluated -> {
                    if (!evaluated.isSatisfied() && evaluated.getRemainingTimeInMS() < 500) {
                        System.out.println("conditions: " + conditions());
                    }
                })
                .until(() -> condition.test(this));
    }

    /** Slots by shard, in the eyes of the status. */
    Map<String, Integer> shards() {
        return cluster().getStatus().shards().stream()
                .collect(Collectors.toMap(shard -> shard.id(), shard -> shard.slots()));
    }

    /** The pod that leads a shard, in the eyes of the status. */
    String primary(String shard) {
        return cluster().getStatus().shards().stream()
                .filter(each -> each.id().equals(shard))
                .map(each -> each.primary())
                .findFirst()
                .orElseThrow();
    }

    List<Pod> redisPods() {
        return kubernetes.pods().stream()
                .filter(pod -> pod.getMetadata().getName().contains("-shard-"))
                .toList();
    }

    Pod pod(String name) {
        return client().pods()
                .inNamespace(SmallKubernetes.NAMESPACE)
                .withName(name)
                .get();
    }

    List<HostAndPort> servers() {
        return redisPods().stream()
                .map(pod -> new HostAndPort(pod.getStatus().getPodIP(), REDIS))
                .toList();
    }

    /** Writers on all shards. */
    WriteLoad load() {
        return WriteLoad.start(WriteLoadOptions.to(servers())
                .withLogin(login())
                .withWriters(2)
                .withPacing(Duration.ofMillis(1))
                .withTimeout(Duration.ofSeconds(5)));
    }

    HistoryChecker checker() {
        return new HistoryChecker(servers(), login());
    }

    private Login login() {
        return new Login(Optional.empty(), password, Optional.of(certificates.client()));
    }
}
