package io.slotkeeper.k8s.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;

/** The custom resource that describes a sharded Redis cluster and its coordinators. */
@Group(RedisCluster.GROUP)
@Version(RedisCluster.VERSION)
@ShortNames("rdc")
@AdditionalPrinterColumn(name = "Shards", type = AdditionalPrinterColumn.Type.INTEGER, jsonPath = ".spec.shards")
@AdditionalPrinterColumn(
        name = "Replicas",
        type = AdditionalPrinterColumn.Type.INTEGER,
        jsonPath = ".spec.replicasPerShard")
@AdditionalPrinterColumn(
        name = "Ready",
        type = AdditionalPrinterColumn.Type.STRING,
        jsonPath = ".status.conditions[?(@.type==\"Ready\")].status")
@AdditionalPrinterColumn(
        name = "Reason",
        type = AdditionalPrinterColumn.Type.STRING,
        jsonPath = ".status.conditions[?(@.type==\"Ready\")].reason")
@AdditionalPrinterColumn(
        name = "Progress",
        type = AdditionalPrinterColumn.Type.STRING,
        jsonPath = ".status.conditions[?(@.type==\"Progressing\")].reason")
@AdditionalPrinterColumn(
        name = "Details",
        type = AdditionalPrinterColumn.Type.STRING,
        jsonPath = ".status.conditions[?(@.type==\"Progressing\")].message",
        priority = 1)
@AdditionalPrinterColumn(
        name = "Map",
        type = AdditionalPrinterColumn.Type.INTEGER,
        jsonPath = ".status.mapVersion",
        priority = 1)
@AdditionalPrinterColumn(
        name = "Age",
        type = AdditionalPrinterColumn.Type.DATE,
        jsonPath = ".metadata.creationTimestamp")
public final class RedisCluster extends CustomResource<RedisClusterSpec, RedisClusterStatus>
        implements Namespaced, RedisResource {
    /** The API group. */
    public static final String GROUP = "slotkeeper.io";
    /** The API version. */
    public static final String VERSION = "v1alpha1";

    private static final long serialVersionUID = 1L;

    @Override
    public RedisClusterSpec clusterSpec() {
        return getSpec();
    }

    @Override
    public RedisClusterStatus clusterStatus() {
        return getStatus() == null ? RedisClusterStatus.empty() : getStatus();
    }

    @Override
    public void replaceStatus(RedisClusterStatus newStatus) {
        setStatus(newStatus);
    }
}
