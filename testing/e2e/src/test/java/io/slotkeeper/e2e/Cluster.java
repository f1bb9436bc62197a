package io.slotkeeper.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import java.time.Duration;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.Callable;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** A {@code RedisCluster}, or a {@code RedisGroup} if it is standalone, as its user sees it through kubectl. */
record Cluster(Namespace namespace, String name, boolean standalone) {
    /** Long enough for a rolling update on a machine whose two cores run all nodes. */
    private static final Duration TIMEOUT = Duration.ofMinutes(6);

    Cluster(Namespace namespace, String name) {
        this(namespace, name, false);
    }

    private String kind() {
        return standalone ? "RedisGroup" : "RedisCluster";
    }

    private String resource() {
        return (standalone ? "rdg " : "rdc ") + name;
    }

    private String selector() {
        return (standalone ? "slotkeeper.io/group=" : "slotkeeper.io/cluster=") + name;
    }

    /** Creates or replaces the resource. The spec is a YAML mapping without its braces. */
    void apply(String spec) {
        namespace.apply("{apiVersion: slotkeeper.io/v1alpha1, kind: " + kind() + ", metadata: {name: " + name
                + "}, spec: {" + spec + "}}");
    }

    /** Merges a YAML mapping, given without its braces, into the spec. */
    void patch(String spec) {
        namespace.kubectl("patch " + resource() + " --type merge -p", "spec: {" + spec + "}");
    }

    /** Deletes the resource, and waits until its pods are gone. */
    void delete() {
        namespace.kubectl("delete " + resource());
        await("the pods are gone", () -> namespace.list("pods -l " + selector()).isEmpty());
    }

    JsonNode status() {
        return namespace.get(resource()).path("status");
    }

    /** Returns a condition as {@code Status Reason: message}. */
    String condition(String type) {
        return condition(status(), type);
    }

    private static String condition(JsonNode status, String type) {
        return Commands.elements(status.path("conditions"))
                .filter(each -> each.path("type").asText().equals(type))
                .map(each ->
                        each.path("status").asText() + " " + each.path("reason").asText() + ": "
                                + each.path("message").asText())
                .findFirst()
                .orElse("");
    }

    /** Waits until a condition matches the regular expression from its start. */
    void awaitCondition(String type, String pattern) {
        await(
                type + " " + pattern,
                () -> Pattern.compile(pattern).matcher(condition(type)).lookingAt());
    }

    /** Waits until the cluster serves, matches its current spec and has no problem. */
    void awaitSettled() {
        await("the cluster has settled", () -> {
            JsonNode resource = namespace.get(resource());
            JsonNode status = resource.path("status");
            return status.path("observedGeneration").equals(resource.at("/metadata/generation"))
                    && condition(status, "Ready").startsWith("True")
                    && Stream.of("Progressing", "Degraded", "UpdateBlocked", "ScalingBlocked")
                            .allMatch(type -> condition(status, type).startsWith("False"))
                    && pods("redis").values().stream().allMatch(Cluster::hasJoined);
        });
    }

    private static boolean hasJoined(JsonNode pod) {
        return pod.at("/metadata/labels/slotkeeper.io~1joining").asText().equals("false")
                && pod.at("/metadata/deletionTimestamp").isMissingNode();
    }

    /** Waits until all the given pods have been replaced, and the cluster has settled. */
    void awaitReplaced(Collection<String> uids) {
        await(
                "the pods are replaced",
                () -> Stream.of("redis", "coordinator")
                        .allMatch(component -> Collections.disjoint(uids(component), uids)));
        awaitSettled();
    }

    void await(String what, Callable<Boolean> condition) {
        long start = System.nanoTime();
        try {
            Awaitility.await(what)
                    .pollInSameThread()
                    .pollDelay(Duration.ZERO)
                    .pollInterval(Duration.ofSeconds(2))
                    .atMost(TIMEOUT)
                    .until(condition);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "Timed out waiting until " + what + ". Status: "
                            + namespace.kubectl("get " + resource() + " -o jsonpath={..conditions}"),
                    e);
        }
        System.out.println(namespace.name() + ": " + what + " after "
                + Duration.ofNanos(System.nanoTime() - start).toSeconds() + " s");
    }

    /** Returns the pods of a component by name. */
    SortedMap<String, JsonNode> pods(String component) {
        return namespace.list("pods -l " + selector() + ",app.kubernetes.io/component=" + component);
    }

    Set<String> uids(String component) {
        return pods(component).values().stream().map(Cluster::uid).collect(Collectors.toSet());
    }

    static String uid(JsonNode pod) {
        return pod.at("/metadata/uid").asText();
    }

    /** Returns the pod of the first shard's primary. */
    String primary() {
        return status().at(standalone ? "/primary" : "/shards/0/primary").asText();
    }

    String nodeOf(String pod) {
        return namespace.get("pod " + pod).at("/spec/nodeName").asText();
    }

    /** Reads a path of the coordinators' API through the API server. For a while, that still picks the pod of a lost machine. */
    String api(String path) {
        return Awaitility.await(path)
                .pollInSameThread()
                .pollDelay(Duration.ZERO)
                .atMost(TIMEOUT)
                .ignoreExceptionsMatching(
                        failure -> String.valueOf(failure.getMessage()).contains("error trying to reach service"))
                .until(() -> readApi(path), Objects::nonNull);
    }

    private String readApi(String path) {
        return namespace.kubectl("get --raw /api/v1/namespaces/" + namespace.name() + "/services/" + name
                + (standalone ? "-group" : "") + "-stream:http/proxy" + path);
    }

    List<String> voters() {
        return Commands.elements(Commands.json(api("/v1/coordinators")).path("coordinators"))
                .filter(each -> each.path("votes").asBoolean())
                .map(each -> each.path("id").asText())
                .toList();
    }

    /** Runs redis-cli in a pod of a cluster without password and TLS. */
    String redisCli(String pod, String arguments) {
        return namespace
                .kubectl("exec " + pod + " -c redis -- redis-cli " + arguments)
                .strip();
    }

    /** Returns the warnings that the operator has recorded for the cluster, as {@code Reason: message}. */
    List<String> warnings() {
        return namespace.list("events --field-selector type=Warning,involvedObject.kind=" + kind()).values().stream()
                .map(event -> event.path("reason").asText() + ": "
                        + event.path("message").asText())
                .toList();
    }
}
