package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.slotkeeper.k8s.api.RedisCluster;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;

/**
 * The names and labels of the resources of one cluster. The names must never change, because pods find their volumes
 * and each other by name.
 *
 * @param namespace the namespace of all the resources
 * @param cluster the name of the {@code RedisCluster}
 */
public record ResourceNames(String namespace, String cluster) {
    /** The value of {@code app.kubernetes.io/managed-by}, and the field manager of every server-side apply. */
    public static final String MANAGER = "slotkeeper-operator";
    /** The label that names the cluster to which a resource belongs. */
    public static final String CLUSTER = "slotkeeper.io/cluster";
    /** The label that names the component: {@code redis}, {@code coordinator} or {@code backup}. */
    public static final String COMPONENT = "app.kubernetes.io/component";
    /** The label of a Redis pod that holds the number of its StatefulSet. */
    public static final String SHARD_SET = "slotkeeper.io/shard-set";
    /**
     * The label of a Redis pod that is {@code true} until the pod has been seen with the data of its shard. Readiness
     * does not show this, because a server that starts empty is ready long before it has synced.
     */
    public static final String JOINING = "slotkeeper.io/joining";
    /** The annotation that holds the hash of a rendered resource or pod template. */
    public static final String RENDERED = "slotkeeper.io/rendered";
    /**
     * The annotation of a Redis pod that holds the hash of its {@code redis.conf}. It is set only if the configuration
     * changed before the cluster was formed.
     */
    public static final String CORRECTED = "slotkeeper.io/corrected";
    /**
     * The annotation of a coordinator pod that holds the last size in the spec before the cluster was formed. The format is shards by pods per shard, and the number of coordinators, as in {@code 3x2/3}.
     */
    public static final String FIRST_SIZE = "slotkeeper.io/first-size";
    /** The annotation of a Redis pod that holds the zone of its Kubernetes node. */
    public static final String ZONE = "slotkeeper.io/zone";
    /** The annotation of a Redis pod that counts the agent restarts that the Kubernetes operator has handled. */
    public static final String AGENT_RESTARTS = "slotkeeper.io/agent-restarts";
    /** The component of Redis pods. */
    public static final String REDIS = "redis";
    /** The component of coordinator pods. */
    public static final String COORDINATOR = "coordinator";
    /** The component of backup pods. */
    public static final String BACKUP = "backup";
    /**
     * The maximum length of a cluster name. Pod names, and the labels that Kubernetes derives from StatefulSet names,
     * are limited to 63 characters.
     */
    public static final int MAX_NAME_LENGTH = 40;

    /** Returns the names for a cluster. */
    public static ResourceNames of(RedisCluster cluster) {
        return new ResourceNames(
                cluster.getMetadata().getNamespace(), cluster.getMetadata().getName());
    }

    /** Returns the name of the coordinators' StatefulSet, headless Service and ConfigMap. */
    public String coordinators() {
        return cluster + "-coordinator";
    }

    /** Returns the name of the Service for the coordinators' REST API and stream. */
    public String stream() {
        return cluster + "-stream";
    }

    /** Returns the name of the Redis pods' headless Service and ConfigMap. */
    public String nodes() {
        return cluster + "-nodes";
    }

    /** Returns the name of the backup CronJob. */
    public String backup() {
        return cluster + "-backup";
    }

    /** Returns the name of the Secret with the API tokens. */
    public String api() {
        return cluster + "-api";
    }

    /** Returns the name of the pods' ServiceAccount. */
    public String account() {
        return cluster + "-pods";
    }

    /** Returns the name of a shard's StatefulSet and PodDisruptionBudget. Numbers start at 0. */
    public String shardSet(int shard) {
        return cluster + "-shard-" + shard;
    }

    /** Returns the ID of a coordinator, which is the name of its pod. */
    public String coordinatorId(int ordinal) {
        return coordinators() + "-" + ordinal;
    }

    /** Returns the IDs of the first {@code count} coordinators. */
    public List<String> coordinatorIds(int count) {
        return IntStream.range(0, count).mapToObj(this::coordinatorId).toList();
    }

    /** Returns the DNS name that resolves to all coordinator pods. */
    public String coordinatorsHost() {
        return coordinators() + "." + namespace + ".svc";
    }

    /** Returns the stable DNS name of a coordinator pod. */
    public String coordinatorHost(String id) {
        return id + "." + coordinatorsHost();
    }

    /** Returns the metadata for a resource in the cluster's namespace. */
    ObjectMeta metadata(String name, Map<String, String> labels) {
        return new ObjectMetaBuilder()
                .withName(name)
                .withNamespace(namespace)
                .withLabels(labels)
                .build();
    }

    /** Returns the labels that every resource of the cluster has. */
    public SortedMap<String, String> labels() {
        return new TreeMap<>(Map.of(
                "app.kubernetes.io/name",
                "slotkeeper",
                "app.kubernetes.io/instance",
                cluster,
                "app.kubernetes.io/managed-by",
                MANAGER,
                CLUSTER,
                cluster));
    }

    /** Returns the labels for the pods and other resources of one component. */
    public SortedMap<String, String> labels(String component) {
        SortedMap<String, String> labels = labels();
        labels.put(COMPONENT, component);
        return labels;
    }

    /** Returns the selector for the pods of one component. */
    public SortedMap<String, String> selector(String component) {
        return new TreeMap<>(Map.of(CLUSTER, cluster, COMPONENT, component));
    }

    /** Returns the selector for the pods of one shard's StatefulSet. */
    public SortedMap<String, String> selector(int shard) {
        SortedMap<String, String> selector = selector(REDIS);
        selector.put(SHARD_SET, Integer.toString(shard));
        return selector;
    }
}
