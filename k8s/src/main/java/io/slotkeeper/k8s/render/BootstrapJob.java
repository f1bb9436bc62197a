package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.PodTemplateSpec;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobBuilder;
import io.slotkeeper.k8s.api.BootstrapSpec;
import java.util.ArrayList;
import java.util.List;

/** Renders the Job that runs {@code slotkeeper restore} or {@code slotkeeper import}. Both refuse a cluster that has other keys than those of their own interrupted run. */
final class BootstrapJob {
    private final RenderRequest request;
    private final BootstrapSpec bootstrap;

    /** Creates the renderer. The spec must have a {@code bootstrap} section. */
    BootstrapJob(RenderRequest request) {
        this.request = request;
        this.bootstrap = request.spec().bootstrap();
    }

    Job render() {
        ResourceNames names = request.names();
        return new JobBuilder()
                .withMetadata(names.metadata(names.bootstrap(), names.labels(ResourceNames.BOOTSTRAP)))
                .withNewSpec()
                // A failure needs the operator, but a pod that is evicted or preempted is replaced.
                .withBackoffLimit(0)
                .withNewPodFailurePolicy()
                .addNewRule()
                .withAction("Ignore")
                .addNewOnPodCondition("True", "DisruptionTarget")
                .endRule()
                .endPodFailurePolicy()
                .withTemplate(new PodTemplates(request, "bootstrap").merge(template(), bootstrap.podTemplate()))
                .endSpec()
                .build();
    }

    private PodTemplateSpec template() {
        JobTarget source = JobTarget.of(bootstrap);
        boolean imports = bootstrap.server() != null;
        List<String> command = new ArrayList<>(List.of(imports ? "import" : "restore", source.location()));
        if (imports && bootstrap.server().cutOver()) {
            command.add("--cut-over");
        }
        if (imports && !bootstrap.args().contains("--resume")) {
            command.add("--resume");
        }
        command.addAll(bootstrap.args());
        PodTemplateSpec template = new JobPods(request, source).template(ResourceNames.BOOTSTRAP, command, List.of());
        if (imports) {
            // The user confirms the cutover with kubectl attach.
            template.getSpec().getContainers().get(0).setStdin(true);
        }
        return template;
    }
}
