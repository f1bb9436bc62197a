package io.slotkeeper.procedures.roll;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.procedures.roll.RollSettings.Selection;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a roll must remember to be resumed. Nodes are identified by their IDs. An intent is saved before it is carried
 * out, so the saved state is valid wherever the process dies. Not thread-safe.
 */
final class RollProgress {
    private final String clusterId;
    private final String command;
    private final Selection selection;
    private final Set<String> done = new LinkedHashSet<>();

    /** The nodes of the current step, each with the run ID that its restart must replace. */
    private final Map<String, String> runIds = new LinkedHashMap<>();

    private final Set<String> drains = new LinkedHashSet<>();
    private boolean commandRun;
    private Optional<CommandProcess> process = Optional.empty();
    private boolean finished;
    private Instant savedAt = Instant.EPOCH;

    /** Identifies the process of a command, which survives a roll that is killed. */
    record CommandProcess(long pid, long startMillis) {}

    RollProgress(String clusterId, String command, Selection selection) {
        this.clusterId = clusterId;
        this.command = command;
        this.selection = selection;
    }

    /** Returns a new roll. It takes over the drains and the running command of this one. */
    RollProgress startOver(String nextCommand, Selection nextSelection) {
        RollProgress next = new RollProgress(clusterId, nextCommand, nextSelection);
        next.runIds.putAll(runIds);
        next.drains.addAll(drains);
        next.process = process;
        return next;
    }

    /** Returns this roll with another command. */
    RollProgress resumeWith(String nextCommand) {
        RollProgress next = startOver(nextCommand, selection);
        next.done.addAll(done);
        next.commandRun = commandRun;
        next.finished = finished;
        return next;
    }

    String command() {
        return command;
    }

    Selection selection() {
        return selection;
    }

    Instant savedAt() {
        return savedAt;
    }

    boolean isFinished() {
        return finished;
    }

    int doneCount() {
        return done.size();
    }

    boolean isDone(RollNode node) {
        return done.contains(node.id());
    }

    boolean holdsDrainOf(RollNode node) {
        return node.isDrained() && drains.contains(node.id());
    }

    boolean wasCommandRunFor(RollNode node) {
        return commandRun && runIds.containsKey(node.id());
    }

    /** Returns whether the node has become a new process since the command was started for it. */
    boolean hasRestarted(RollNode node) {
        return wasCommandRunFor(node) && node.hasRestartedSince(oldRunId(node));
    }

    String oldRunId(RollNode node) {
        return runIds.getOrDefault(node.id(), node.runId());
    }

    Optional<CommandProcess> process() {
        return process;
    }

    void claimDrain(RollNode node) {
        drains.add(node.id());
        if (!commandRun && !node.runId().isEmpty()) {
            runIds.put(node.id(), node.runId());
        }
    }

    void releaseDrain(RollNode node) {
        drains.remove(node.id());
    }

    /** Notes the processes that the command must replace. A node that is down keeps its last known run ID. */
    void beginCommand(List<RollNode> nodes) {
        if (!commandRun) {
            runIds.keySet().retainAll(nodes.stream().map(RollNode::id).toList());
        }
        nodes.forEach(node -> runIds.put(node.id(), node.runId().isEmpty() ? oldRunId(node) : node.runId()));
        commandRun = true;
    }

    void setProcess(CommandProcess started) {
        process = Optional.of(started);
    }

    void complete(Step step) {
        step.nodes().forEach(node -> done.add(node.id()));
        runIds.clear();
        drains.clear();
        commandRun = false;
        process = Optional.empty();
    }

    void finish() {
        finished = true;
    }

    String toJson(Instant now) {
        ObjectNode json = Json.object()
                .put("clusterId", clusterId)
                .put("savedAtMillis", now.toEpochMilli())
                .put("command", command)
                .put("shard", selection.shard())
                .put("zone", selection.zone())
                .put("perHost", selection.perHost())
                .put("finished", finished)
                .putPOJO("done", done)
                .putPOJO("runIds", runIds)
                .putPOJO("drains", drains)
                .put("commandRun", commandRun);
        process.ifPresent(running -> json.put("pid", running.pid()).put("pidStartMillis", running.startMillis()));
        return Json.write(json);
    }

    static RollProgress fromJson(JsonNode json) {
        RollProgress progress = new RollProgress(
                json.path("clusterId").asText(),
                json.path("command").asText(),
                new Selection(
                        json.path("shard").asText(),
                        json.path("zone").asText(),
                        json.path("perHost").asBoolean()));
        progress.savedAt = Instant.ofEpochMilli(json.path("savedAtMillis").asLong());
        progress.finished = json.path("finished").asBoolean();
        json.path("done").forEach(id -> progress.done.add(id.asText()));
        json.path("runIds").forEachEntry((id, runId) -> progress.runIds.put(id, runId.asText()));
        json.path("drains").forEach(id -> progress.drains.add(id.asText()));
        progress.commandRun = json.path("commandRun").asBoolean();
        if (json.has("pid")) {
            progress.process = Optional.of(new CommandProcess(
                    json.path("pid").asLong(), json.path("pidStartMillis").asLong()));
        }
        return progress;
    }
}
