package io.slotkeeper.procedures.drill;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Health;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.local.HashTags;
import io.slotkeeper.procedures.drill.DrillReport.DrillOutcome;
import io.slotkeeper.procedures.redis.NodeAddress;
import io.slotkeeper.procedures.redis.RedisCallException;
import io.slotkeeper.procedures.redis.RedisSession;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Injects faults one at a time, and measures each under its own write load:
 *
 * <ol>
 *   <li>Write to the shard until the writers are warmed up.
 *   <li>Request the fault.
 *   <li>If the fault causes a promotion, wait until another node accepts writes. Then wait until the cluster is
 *       healthy.
 *   <li>Stop writing, read back every acknowledged key, and delete the keys.
 * </ol>
 *
 * <p>No fault is injected until {@link #check()} has passed. Methods block.
 *
 * @param faults the faults to inject, in order; never empty
 * @param shard the target shard; empty for the first shard
 * @param hangFor how long a hung node stays stopped
 * @param bound the longest acceptable write outage; empty for each fault's default
 * @param settle the timeout for the cluster to become healthy again
 */
public record Drill(
        CoordinatorClient client,
        RedisAccess access,
        List<DrilledFault> faults,
        String shard,
        Duration hangFor,
        Optional<Duration> bound,
        Duration settle) {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

    private static final long POLL_NANOS = 50_000_000;
    private static final Duration CALL_TIMEOUT = Duration.ofSeconds(5);

    private static final Duration PAUSE = Duration.ofMillis(1);

    private static final int WARM_UP_WRITES = 1000;

    private static final Duration WARM_UP_TIMEOUT = Duration.ofSeconds(30);

    /** The timeout of {@code WAIT}. It must be shorter than the call timeout. */
    private static final Duration REPLICATION_TIMEOUT = Duration.ofMillis(1500);

    /** Long enough for the effects of a fault to appear in the status. */
    private static final Duration MIN_OBSERVATION_TIME = Duration.ofSeconds(2);

    /**
     * Checks that the cluster is healthy and that every fault is allowed, using dry runs. Changes nothing.
     *
     * @throws CommandFailure listing every obstacle
     */
    public void check() {
        Optional<String> problem = healthProblem();
        if (problem.isPresent()) {
            throw CommandFailure.failed("A drill needs a healthy cluster, but " + withoutFullStop(problem.get())
                    + ". Fix that first; see `slotkeeper status`.");
        }
        DrillTarget target = target();
        List<String> refusals = new ArrayList<>();
        for (DrilledFault fault : faults) {
            try {
                if (fault == DrilledFault.KILL_LEADER && client.coordinators().size() < 2) {
                    refusals.add(fault.label()
                            + ": the drill needs another coordinator to query after the leader is killed; list all"
                            + " coordinators in --coordinator");
                }
                request(fault, target, true);
            } catch (ProblemException e) {
                refusals.add(fault.label() + ": " + withoutFullStop(e.getMessage()));
            }
        }
        if (!refusals.isEmpty()) {
            throw CommandFailure.failed("Nothing was done, because some faults cannot be injected:\n  "
                    + String.join("\n  ", refusals.stream().distinct().toList()));
        }
    }

    private DrillTarget target() {
        return DrillTarget.of(client.read("/v1/status"), shard);
    }

    private Duration boundOf(DrilledFault fault) {
        return bound.orElseGet(fault::bound);
    }

    /** Returns the plan as a table, with one row per fault. */
    public Table plan() {
        DrillTarget target = target();
        Table table = new Table("FAULT", "TARGET", "WHAT", "FOR>", "BOUND>");
        for (DrilledFault fault : faults) {
            table.row(
                    Cell.of(fault.label()),
                    Cell.of(target.victimOf(fault)),
                    Cell.of(fault.text()),
                    Cell.of(fault.hasDuration() ? hangFor.toMillis() + " ms" : "-"),
                    Cell.of(boundOf(fault).toMillis() + " ms"));
        }
        return table;
    }

    /** Returns the plan for JSON output. */
    public List<ObjectNode> planJson() {
        DrillTarget target = target();
        return faults.stream()
                .map(fault -> Json.object()
                        .put("fault", fault.label())
                        .put("target", target.victimOf(fault))
                        .put("text", fault.text())
                        .put("boundMillis", boundOf(fault).toMillis())
                        .put("forMillis", fault.hasDuration() ? hangFor.toMillis() : null)
                        .removeNulls())
                .toList();
    }

    /** Describes the write load, for the plan. */
    public String describeWriteLoad() {
        DrillTarget target = target();
        return "During the drill, two writers set keys " + DrillLoad.PREFIX + "* in " + target.keyspace()
                + ", each about once per millisecond. The keys are deleted afterwards, or expire after "
                + DrillLoad.EXPIRY.toMinutes() + " minutes. The current primary is looked up before each fault.";
    }

    /**
     * Injects the faults in order, and stops at the first one that fails its check. If a fault is refused or the
     * cluster does not recover, the report holds that error.
     *
     * @param progress receives one line before each fault
     * @return a report with one outcome per injected fault
     */
    public DrillReport run(Consumer<String> progress) {

        List<DrillOutcome> outcomes = new ArrayList<>();
        for (DrilledFault fault : faults) {
            progress.accept(fault.label() + ": " + fault.text() + " ...");
            try {
                outcomes.add(inject(fault, progress));
            } catch (CommandFailure e) {
                return new DrillReport(outcomes, Optional.of(e));
            }
            if (outcomes.getLast().failure().isPresent()) {
                break;
            }
        }
        return new DrillReport(outcomes, Optional.empty());
    }

    /**
     * Injects the fault, and waits until the cluster is healthy again.
     *
     * @throws CommandFailure if the fault is refused, no replica takes over, or the cluster stays unhealthy
     */
    private DrillOutcome inject(DrilledFault fault, Consumer<String> progress) {
        DrillTarget target = target();
        long historySequence =
                client.read("/v1/history?limit=1").at("/history/0/sequence").asLong();
        try (RedisSession redis = new RedisSession(access, CALL_TIMEOUT);
                DrillLoad load = new DrillLoad(target, access)) {
            warmUp(load, target);
            awaitReplicas(redis, target);
            Optional<LostWritesDrill> lostWrites = fault == DrilledFault.LOSE_WRITES
                    ? Optional.of(new LostWritesDrill(client, target))
                    : Optional.empty();
            long faultNanos = System.nanoTime();
            lostWrites.ifPresentOrElse(drill -> drill.lose(redis, load), () -> request(fault, target, false));
            if (fault.promotes()) {
                awaitNewPrimary(load, target, faultNanos, fault);
            }
            awaitFaultEnd(fault, faultNanos);
            Optional<String> problem = awaitHealthy();
            long recoveryMillis = (System.nanoTime() - faultNanos) / 1_000_000;
            load.stop();
            lostWrites.ifPresent(drill -> drill.restore(access, progress));
            long lost = load.verifyAndDelete(redis, possibleOwners(target, load));
            if (problem.isPresent()) {
                throw CommandFailure.failed("After " + fault.label() + " the cluster did not become healthy within "
                        + settle.toSeconds() + " s: " + problem.get()
                        + ". The remaining faults were skipped. Check that your service manager restarts killed"
                        + " processes.");
            }
            long outageNanos = fault.promotes()
                    ? DrillLoad.nanosUntilNewPrimary(load.acks(), target.primary(), faultNanos)
                    : DrillLoad.longestGap(load.acks(), faultNanos);
            return new DrillOutcome(
                    fault,
                    target.victimOf(fault),
                    outageNanos / 1e6,
                    boundOf(fault).toMillis(),
                    load.errors(),
                    load.acks().size(),
                    lost,
                    promotion(target.shard(), historySequence),
                    recoveryMillis);
        }
    }

    /** Requests a fault, and throws {@link CommandFailure} if it is refused. */
    private void request(DrilledFault fault, DrillTarget target, boolean dryRun) {
        ObjectNode body = Json.object().put("fault", fault.apiName());
        switch (fault.role()) {
            case PRIMARY -> body.put("node", target.primaryAgent());
            case REPLICA -> body.put("node", target.replicaAgent());
            case SHARD -> body.put("shard", target.shard());
            case LEADER -> {}
        }
        body.put("forMillis", fault.hasDuration() ? hangFor.toMillis() : null).put("dryRun", dryRun);
        client.post("/v1/drills", body, REQUEST_TIMEOUT);
    }

    /** Returns the nodes to read the keys from. A standalone replica would answer instead of redirecting. */
    private List<NodeAddress> possibleOwners(DrillTarget target, DrillLoad load) {
        if (target.standalone()) {
            return List.of(Json.elements(client.read("/v1/status").path("shards"))
                    .filter(each -> Json.text(each.path("id")).equals(target.shard()))
                    .map(each -> NodeAddress.of(each.path("primary")))
                    .findFirst()
                    .orElse(target.primary()));
        }
        return Stream.concat(target.nodes().stream(), load.acks().stream().map(DrillLoad.Ack::node))
                .distinct()
                .toList();
    }

    private static void warmUp(DrillLoad load, DrillTarget target) {
        if (!load.awaitWrites(WARM_UP_WRITES, WARM_UP_TIMEOUT)) {
            throw CommandFailure.failed(
                    "Cannot write to shard " + target.shard() + " (" + load.errors() + " at " + target.nodes()
                            + "), so no fault was injected. Check that its nodes are reachable from this machine, and"
                            + " check --redis-user and --redis-password-file.");
        }
    }

    /**
     * Waits until every replica has acknowledged a write. After a full sync, Redis reports the replication link as up
     * before it streams any writes to the replica.
     */
    private static void awaitReplicas(RedisSession redis, DrillTarget target) {
        int replicas = target.nodes().size() - 1;
        String key = DrillLoad.PREFIX + "{" + HashTags.forSlot(target.slots().get(0)) + "}";
        try {
            redis.call(target.primary(), "SET", key, "1", "PX", Long.toString(DrillLoad.EXPIRY.toMillis()));
            String reached = redis.call(
                    target.primary(),
                    "WAIT",
                    Integer.toString(replicas),
                    Long.toString(REPLICATION_TIMEOUT.toMillis()));
            redis.call(target.primary(), "DEL", key);
            if (Long.parseLong(reached) < replicas) {
                throw CommandFailure.failed("Only " + reached + " of " + replicas + " replicas of shard "
                        + target.shard() + " received a write within " + REPLICATION_TIMEOUT.toMillis()
                        + " ms, so no fault was injected. See `slotkeeper status`.");
            }
        } catch (RedisCallException e) {
            throw CommandFailure.failed("Primary " + target.primary() + " did not answer before the drill ("
                    + e.getMessage() + "), so no fault was injected.");
        }
    }

    private void awaitNewPrimary(DrillLoad load, DrillTarget target, long faultNanos, DrilledFault fault) {
        Duration limit = boundOf(fault).multipliedBy(2).plus(hangFor).plus(MIN_OBSERVATION_TIME);
        if (!load.awaitOtherNode(target.primary(), faultNanos, limit)) {
            throw CommandFailure.failed(
                    "After " + fault.label() + " of " + target.primary() + " no other node of shard "
                            + target.shard() + " accepted a write within " + limit.toSeconds() + " s; failed attempts: "
                            + load.errors() + ". See `slotkeeper history`.");
        }
    }

    /** Waits until a hang has ended, and at least long enough for any fault to appear in the status. */
    private void awaitFaultEnd(DrilledFault fault, long faultNanos) {
        long durationNanos = fault.hasDuration() ? hangFor.plus(PAUSE).toNanos() : 0;
        long until = faultNanos + Math.max(durationNanos, MIN_OBSERVATION_TIME.toNanos());
        while (System.nanoTime() - until < 0) {
            LockSupport.parkNanos(until - System.nanoTime());
        }
    }

    /**
     * Returns the first health problem, if any. Every listed coordinator must respond, and all must agree on the
     * leader.
     */
    private Optional<String> healthProblem() {
        try {
            String leader = "";
            for (CoordinatorClient coordinator : client.perCoordinator()) {
                JsonNode status = coordinator.read("/v1/status");
                Optional<String> healthProblem = Health.firstProblem(status);
                if (healthProblem.isPresent()) {
                    return healthProblem;
                }
                String reportedLeader = Json.text(status.path("leader"));
                if (!leader.isEmpty() && !leader.equals(reportedLeader)) {
                    return Optional.of("the coordinators do not agree on their leader");
                }
                leader = reportedLeader;
            }
            return Optional.empty();
        } catch (CommandFailure e) {
            return Optional.of(e.getMessage());
        }
    }

    /** Waits until the cluster is healthy, and returns the problem that remains at the timeout. */
    private Optional<String> awaitHealthy() {
        long deadline = System.nanoTime() + settle.toNanos();
        Optional<String> problem = healthProblem();
        while (problem.isPresent() && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(POLL_NANOS);
            problem = healthProblem();
        }
        return problem;
    }

    /** Returns the history event of the shard's last promotion after the given sequence number. */
    private Optional<JsonNode> promotion(String shard, long since) {
        return Json.elements(
                        client.read("/v1/history?limit=1000&since=" + since).path("history"))
                .filter(entry -> Json.text(entry.path("shard")).equals(shard)
                        && Json.text(entry.path("event")).equals("PRIMARY_ACTIVATED"))
                .reduce((earlier, later) -> later);
    }

    private static String withoutFullStop(String sentence) {
        return sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
    }
}
