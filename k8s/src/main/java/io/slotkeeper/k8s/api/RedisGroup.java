package io.slotkeeper.k8s.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;

/** The custom resource that describes a primary with replicas, without cluster mode, and its coordinators. */
@Group(RedisCluster.GROUP)
@Version(RedisCluster.VERSION)
@ShortNames("rdg")
@AdditionalPrinterColumn(name = "Replicas", type = AdditionalPrinterColumn.Type.INTEGER, jsonPath = ".spec.replicas")
@AdditionalPrinterColumn(name = "Primary", type = AdditionalPrinterColumn.Type.STRING, jsonPath = ".status.primary")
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
public final class RedisGroup extends CustomResource<RedisGroupSpec, RedisGroupStatus>
        implements Namespaced, RedisResource {
    private static final long serialVersionUID = 1L;

    /** Creates a resource without a name, spec or status. */
    public RedisGroup() {
        super();
    }

    @Override
    public RedisClusterSpec clusterSpec() {
        return getSpec().asCluster();
    }

    @Override
    public RedisClusterStatus clusterStatus() {
        return getStatus() == null ? RedisClusterStatus.empty() : getStatus().asCluster();
    }

    @Override
    public void replaceStatus(RedisClusterStatus newStatus) {
        setStatus(RedisGroupStatus.of(newStatus));
    }

    @Override
    public RedisResource statusOnly() {
        RedisGroup patch = new RedisGroup();
        patch.setStatus(getStatus());
        return patch;
    }

    @Override
    public Optional<String> masterName() {
        return Optional.of(
                clusterSpec().coordinators().shared() == null
                        ? getSpec().masterName()
                        : getMetadata().getName());
    }
}
