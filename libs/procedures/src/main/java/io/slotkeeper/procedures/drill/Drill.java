package io.slotkeeper.procedures.drill;

import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.RedisAccess;
import io.slotkeeper.commandline.Table;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Injects faults one at a time, and measures each with a client that writes. No fault is injected until
 * {@link #check()} has passed. Not thread-safe; methods block.
 */
public final class Drill {
    private final DrillCluster cluster;
    private final DrillSettings settings;
    private final RedisAccess access;

    public Drill(CoordinatorClient client, DrillSettings settings, RedisAccess access) {
        this.cluster = new DrillCluster(client);
        this.settings = settings;
        this.access = access;
    }

    /**
     * Checks that the cluster is healthy and that every fault is allowed, using dry runs. Changes nothing.
     *
     * @throws CommandFailure listing every obstacle
     */
    public void check() {
        Optional<String> problem = cluster.healthProblem();
        if (problem.isPresent()) {
            throw DrillCluster.refused("A drill needs a healthy cluster, but " + withoutFullStop(problem.get())
                    + ". Fix that first; see `slotkeeper status`.");
        }
        DrillTarget target = target();
        List<String> refusals = new ArrayList<>();
        for (DrilledFault fault : settings.faults()) {
            try {
                if (fault == DrilledFault.KILL_LEADER && cluster.coordinatorCount() < 2) {
                    refusals.add(fault.label()
                            + ": the drill needs another coordinator to query after the leader is killed; list all"
                            + " coordinators in --coordinator");
                }
                cluster.request(fault, target, settings.hangFor(), true);
            } catch (ProblemException e) {
                refusals.add(fault.label() + ": " + withoutFullStop(e.getMessage()));
            }
        }
        if (!refusals.isEmpty()) {
            throw DrillCluster.refused("Nothing was done, because some faults cannot be injected:\n  "
                    + String.join("\n  ", refusals.stream().distinct().toList()));
        }
    }

    private DrillTarget target() {
        return DrillTarget.of(cluster.status(), settings.shard().orElse(""));
    }

    /** Returns the plan as a table, with one row per fault. */
    public Table plan() {
        DrillTarget target = target();
        Table table = new Table("FAULT", "TARGET", "WHAT", "FOR>", "BOUND>");
        for (DrilledFault fault : settings.faults()) {
            List<String> columns = DrillRun.planColumns(fault, target);
            table.row(
                    Cell.of(columns.get(0)),
                    Cell.of(columns.get(1)),
                    Cell.of(columns.get(2)),
                    Cell.of(fault.hasDuration() ? settings.hangFor().toMillis() + " ms" : "-"),
                    Cell.of(settings.boundOf(fault).toMillis() + " ms"));
        }
        return table;
    }

    /** Describes the write load, for the plan. */
    public String describeWriteLoad() {
        DrillTarget target = target();
        return "During the drill, two writers set keys " + DrillRun.PREFIX + "* in " + target.keyspace()
                + ", each about once per millisecond. The keys are deleted afterwards, or expire after "
                + DrillRun.EXPIRY.toMinutes() + " minutes. The current primary is looked up before each fault.";
    }

    /**
     * Injects the faults in order, and stops at the first one that fails its check. If a fault is refused or the
     * cluster does not recover, the report holds that error.
     *
     * @param progress receives one line before each fault
     * @return a report with one outcome per injected fault
     */
    public DrillReport run(Consumer<String> progress) {
        DrillRun run = new DrillRun(cluster, settings, access);
        List<DrillOutcome> outcomes = new ArrayList<>();
        for (DrilledFault fault : settings.faults()) {
            progress.accept(fault.label() + ": " + fault.text() + " ...");
            try {
                outcomes.add(run.inject(fault, progress));
            } catch (CommandFailure e) {
                return new DrillReport(outcomes, Optional.of(e));
            }
            Optional<String> failure = outcomes.get(outcomes.size() - 1).failure();
            if (failure.isPresent()) {
                break;
            }
        }
        return new DrillReport(outcomes, Optional.empty());
    }

    /** Returns the plan for JSON output. */
    public List<Map<String, Object>> planJson() {
        DrillTarget target = target();
        List<Map<String, Object>> plan = new ArrayList<>();
        for (DrilledFault fault : settings.faults()) {
            List<String> columns = DrillRun.planColumns(fault, target);
            Map<String, Object> step = new LinkedHashMap<>();
            step.put("fault", columns.get(0));
            step.put("target", columns.get(1));
            step.put("text", columns.get(2));
            step.put("boundMillis", settings.boundOf(fault).toMillis());
            if (fault.hasDuration()) {
                step.put("forMillis", settings.hangFor().toMillis());
            }
            plan.add(step);
        }
        return plan;
    }

    private static String withoutFullStop(String sentence) {
        return sentence.endsWith(".") ? sentence.substring(0, sentence.length() - 1) : sentence;
    }
}
