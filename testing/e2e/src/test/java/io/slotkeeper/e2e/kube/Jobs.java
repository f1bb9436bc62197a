package io.slotkeeper.e2e.kube;

import io.fabric8.kubernetes.api.model.OwnerReference;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.PodBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.CronJob;
import io.fabric8.kubernetes.api.model.batch.v1.Job;
import io.fabric8.kubernetes.api.model.batch.v1.JobConditionBuilder;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatus;
import io.fabric8.kubernetes.api.model.batch.v1.JobStatusBuilder;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The controllers of Jobs and CronJobs, as far as ours use them: one pod for each Job, whose end is the Job's, and a CronJob that
 * knows its last success. No schedule is followed: who wants a Job makes it from the CronJob. Stateless; for one thread.
 */
final class Jobs {
    private static final Logger LOG = LoggerFactory.getLogger(Jobs.class);
    private static final long GRACE_SECONDS = 30;

    private final KubernetesClient client;
    private final Function<List<Pod>, String> scheduler;

    /**
     * For a server.
     *
     * @param scheduler the machine of a new pod beside these
     */
    Jobs(KubernetesClient client, Function<List<Pod>, String> scheduler) {
        this.client = client;
        this.scheduler = scheduler;
    }

    /** Starts the pods of new Jobs, and notes which have ended. */
    void look(String namespace, List<Pod> pods) {
        for (Job job : client.batch().v1().jobs().inNamespace(namespace).list().getItems()) {
            Optional<Pod> own =
                    pods.stream().filter(pod -> pod.hasOwnerReferenceFor(job)).findFirst();
            if (own.isEmpty()) {
                start(job, pods);
            } else if (hasEnded(own.get()) && runs(job)) {
                end(job, own.get().getStatus().getPhase().equals("Succeeded"));
            }
        }
    }

    private static boolean runs(Job job) {
        return job.getStatus() != null && job.getStatus().getConditions().isEmpty();
    }

    private static boolean hasEnded(Pod pod) {
        return pod.getStatus() != null
                && List.of("Succeeded", "Failed").contains(pod.getStatus().getPhase());
    }

    private void start(Job job, List<Pod> pods) {
        String name = job.getMetadata().getName();
        String machine = scheduler.apply(pods);
        LOG.info("{} goes to {}", name, machine);
        client.resource(new PodBuilder()
                        .withMetadata(job.getSpec().getTemplate().getMetadata())
                        .withSpec(job.getSpec().getTemplate().getSpec())
                        .editMetadata()
                        .withName(name + "-pod")
                        .withNamespace(job.getMetadata().getNamespace())
                        .addToLabels("job-name", name)
                        .withFinalizers(Kubelet.FINALIZER)
                        .withOwnerReferences(owner(job))
                        .endMetadata()
                        .editSpec()
                        .withNodeName(machine)
                        .withTerminationGracePeriodSeconds(GRACE_SECONDS)
                        .endSpec()
                        .build())
                .create();
        write(job, new JobStatusBuilder().withActive(1).withStartTime(now()).build());
    }

    private void end(Job job, boolean good) {
        String time = now();
        write(
                job,
                new JobStatusBuilder()
                        .withStartTime(job.getStatus().getStartTime())
                        .withCompletionTime(good ? time : null)
                        .withConditions(new JobConditionBuilder()
                                .withType(good ? "Complete" : "Failed")
                                .withStatus("True")
                                .withReason(good ? "CompletionsReached" : "BackoffLimitExceeded")
                                .build())
                        .build());
        if (good) {
            tellSchedule(job, time);
        }
    }

    private void tellSchedule(Job job, String time) {
        client.batch().v1().cronjobs().inNamespace(job.getMetadata().getNamespace()).list().getItems().stream()
                .filter(job::hasOwnerReferenceFor)
                .forEach(schedule -> client.resource(schedule).editStatus(live -> succeeded(live, time)));
    }

    private static CronJob succeeded(CronJob live, String time) {
        return live.edit()
                .editOrNewStatus()
                .withLastSuccessfulTime(time)
                .endStatus()
                .build();
    }

    private void write(Job job, JobStatus status) {
        client.resource(job).editStatus(live -> {
            live.setStatus(status);
            return live;
        });
    }

    private static OwnerReference owner(Job job) {
        return new OwnerReferenceBuilder()
                .withApiVersion("batch/v1")
                .withKind("Job")
                .withName(job.getMetadata().getName())
                .withUid(job.getMetadata().getUid())
                .withController(true)
                .build();
    }

    private static String now() {
        return Instant.now().truncatedTo(ChronoUnit.SECONDS).toString();
    }
}
