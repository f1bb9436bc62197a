package io.slotkeeper.k8s.api;

import io.fabric8.crd.generator.annotation.AdditionalPrinterColumn;
import io.fabric8.kubernetes.api.model.Namespaced;
import io.fabric8.kubernetes.client.CustomResource;
import io.fabric8.kubernetes.model.annotation.Group;
import io.fabric8.kubernetes.model.annotation.ShortNames;
import io.fabric8.kubernetes.model.annotation.Version;
import java.util.Optional;

/** The custom resource that describes coordinators which many {@link RedisGroup}s share. */
@Group(RedisCluster.GROUP)
@Version(RedisCluster.VERSION)
@ShortNames("rdcs")
@AdditionalPrinterColumn(name = "Leader", type = AdditionalPrinterColumn.Type.STRING, jsonPath = ".status.leader")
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
        name = "Age",
        type = AdditionalPrinterColumn.Type.DATE,
        jsonPath = ".metadata.creationTimestamp")
public final class RedisCoordinatorSet extends CustomResource<RedisCoordinatorSetSpec, RedisCoordinatorSetStatus>
        implements Namespaced, RedisResource {
    private static final long serialVersionUID = 1L;

    /** Creates a resource without a name, spec or status. */
    public RedisCoordinatorSet() {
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
        setStatus(new RedisCoordinatorSetStatus(
                newStatus.observedGeneration(), newStatus.mapVersion(), newStatus.leader(), newStatus.conditions()));
    }

    @Override
    public RedisResource statusOnly() {
        RedisCoordinatorSet patch = new RedisCoordinatorSet();
        patch.setStatus(getStatus());
        return patch;
    }

    @Override
    public Optional<String> masterName() {
        return Optional.empty();
    }
}
