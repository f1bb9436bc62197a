package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.slotkeeper.k8s.api.RedisCoordinatorSet;
import io.slotkeeper.k8s.api.RedisGroup;
import io.slotkeeper.k8s.api.RedisResource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The names and labels of the resources of one cluster or group. The names must never change, because pods find their
 * volumes and each other by name.
 *
 * <p>A cluster and a group with the same name share no resource name and no selector.
 *
 * @param namespace the namespace of all the resources
 * @param cluster the name of the custom resource
 */
public record ResourceNames(String namespace, String cluster, Kind kind) {
    /** The kinds of custom resources. */
    public enum Kind {
        CLUSTER(ResourceNames.CLUSTER, "", "data"),
        GROUP(ResourceNames.GROUP, "-group", "store"),
        COORDINATOR_SET(ResourceNames.COORDINATOR_SET, "-shared", "log");

        private final String label;
        private final String suffix;
        private final String dataVolume;

        Kind(String label, String suffix, String dataVolume) {
            this.label = label;
            this.suffix = suffix;
            this.dataVolume = dataVolume;
        }

        /** Returns the kind of a custom resource's class. */
        public static Kind of(Class<?> type) {
            return type == RedisGroup.class ? GROUP : type == RedisCoordinatorSet.class ? COORDINATOR_SET : CLUSTER;
        }

        /** Returns the label whose value is the name of the resource. */
        public String ownerLabel() {
            return label;
        }

        /** Returns the maximum length of a resource's name. */
        public int maxNameLength() {
            return MAX_PREFIX_LENGTH - suffix.length();
        }
    }

    /** The label that the resources of shared coordinators have instead of {@link #CLUSTER}. */
    public static final String COORDINATOR_SET = "slotkeeper.io/coordinator-set";

    /** The label of a group's Redis pods and read-write Service that names its shared coordinators. */
    public static final String MEMBER_OF = "slotkeeper.io/member-of";

    /** The value of {@code app.kubernetes.io/managed-by}, and the field manager of every server-side apply. */
    public static final String MANAGER = "slotkeeper-operator";
    /** The label that names the cluster to which a resource belongs. */
    public static final String CLUSTER = "slotkeeper.io/cluster";
    /** The label that the resources of a group have instead of {@link #CLUSTER}. */
    public static final String GROUP = "slotkeeper.io/group";
    /** The label of a group's Redis pod that is {@code primary}, {@link #REPLICA} or {@code none}. */
    public static final String ROLE = "slotkeeper.io/role";
    /** The {@link #ROLE} of a replica that is in sync. */
    public static final String REPLICA = "replica";
    /** The label that names the component: {@code redis}, {@code coordinator}, {@code backup} or {@code bootstrap}. */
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

    /** The component of the pod that loads the initial data. */
    public static final String BOOTSTRAP = "bootstrap";

    /** The annotation of a Redis pod that holds the address of its own Service. The agent reads it. */
    public static final String OUTSIDE = "slotkeeper.io/outside";
    /**
     * The maximum length of the {@link #prefix}. Pod names, and the labels that Kubernetes derives from StatefulSet
     * names, are limited to 63 characters.
     */
    private static final int MAX_PREFIX_LENGTH = 40;

    /** Returns the names for a cluster or group. */
    public static ResourceNames of(RedisResource cluster) {
        return new ResourceNames(
                cluster.getMetadata().getNamespace(), cluster.getMetadata().getName(), Kind.of(cluster.getClass()));
    }

    /** Returns whether these are the names of a {@code RedisGroup}. */
    public boolean standalone() {
        return kind == Kind.GROUP;
    }

    /** Returns whether the resource has Redis pods. */
    public boolean hasNodes() {
        return kind != Kind.COORDINATOR_SET;
    }

    /** Returns the name of the Secret with the CA that the Kubernetes operator has created. */
    public String authority() {
        return prefix() + "-slotkeeper-ca";
    }

    /** Returns the name of the Secret with the coordinators' certificate. */
    public String coordinatorCertificate() {
        return prefix() + "-coordinator-cert";
    }

    /** Returns the name of the Secret with the agents' certificate. */
    public String agentCertificate() {
        return prefix() + "-agent-cert";
    }

    /** Returns the label whose value is the name of the cluster or group. */
    public String ownerLabel() {
        return kind.label;
    }

    /** Returns the beginning of the resource names, which also identifies the backups and the metrics. */
    public String prefix() {
        return cluster + kind.suffix;
    }

    /**
     * Returns the name of the data volume in the pods, with which the names of the claims begin. A StatefulSet uses any
     * claim that has the right name, so a group must not get those of a deleted cluster whose name ends in "-group".
     */
    public String dataVolume() {
        return kind.dataVolume;
    }

    /** Returns the name of a group's Service for the primary. */
    public String readWrite() {
        return cluster + "-rw";
    }

    /** Returns the name of a group's Service for the replicas. */
    public String readOnly() {
        return cluster + "-ro";
    }

    /** Returns the name of a group's Service for Sentinel clients. */
    public String sentinel() {
        return cluster + "-sentinel";
    }

    /** Returns the name of the coordinators' StatefulSet, headless Service and ConfigMap. */
    public String coordinators() {
        return prefix() + "-coordinator";
    }

    /** Returns the name of the Service for the coordinators' REST API and stream. */
    public String stream() {
        return prefix() + "-stream";
    }

    /** Returns the name of the Redis pods' headless Service and ConfigMap. */
    public String nodes() {
        return prefix() + "-nodes";
    }

    /** Returns the name of the backup CronJob. */
    public String backup() {
        return prefix() + "-backup";
    }

    /** Returns the name of the Job that loads the initial data. */
    public String bootstrap() {
        return prefix() + "-bootstrap";
    }

    /** Returns the name of the Service for clients outside Kubernetes, of a Redis pod or of the {@link #coordinators}. */
    public static String outside(String name) {
        return name + "-outside";
    }

    /** Returns the name of the Secret with the API tokens. */
    public String api() {
        return prefix() + "-api";
    }

    /** Returns the name of the pods' ServiceAccount. */
    public String account() {
        return prefix() + "-pods";
    }

    /** Returns the name of a shard's StatefulSet and PodDisruptionBudget. Numbers start at 0. */
    public String shardSet(int shard) {
        return standalone() ? prefix() : cluster + "-shard-" + shard;
    }

    /** Reverses {@link #shardSet}. Returns empty for the name of any other StatefulSet. */
    public Optional<Integer> shardOfSet(String set) {
        if (standalone()) {
            return set.equals(prefix()) ? Optional.of(0) : Optional.empty();
        }
        Matcher name =
                Pattern.compile(Pattern.quote(cluster) + "-shard-([0-9]{1,4})").matcher(set);
        return name.matches() ? Optional.of(Integer.parseInt(name.group(1))) : Optional.empty();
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

    /** Returns the metadata for a resource of one component. */
    ObjectMeta metadata(String name, String component) {
        return metadata(name, labels(component));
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
                ownerLabel(),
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
        return new TreeMap<>(Map.of(ownerLabel(), cluster, COMPONENT, component));
    }

    /** Returns the selector for the pods of one shard's StatefulSet. */
    public SortedMap<String, String> selector(int shard) {
        SortedMap<String, String> selector = selector(REDIS);
        selector.put(SHARD_SET, Integer.toString(shard));
        return selector;
    }
}
