package io.slotkeeper.agent.command;

import io.slotkeeper.agent.boot.BootGuardKeeper;
import io.slotkeeper.agent.driver.DriverSelector;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ReplicationLogin;
import io.slotkeeper.core.agent.NodeGuard;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.CommandReply.Result;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.SyncGuard;
import io.slotkeeper.core.safety.HistoryMarker;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/** Executes the commands that change the node's settings, from its first configuration to its release. */
final class SettingsCommands {
    private final NodeWatch node;
    private final NodeSettings settings;
    private final Optional<Credentials> credentials;
    private final DriverSelector driver;
    private final NodeGuard nodeGuard;
    private final BootGuardKeeper bootGuard;

    SettingsCommands(
            DriverSelector driver, Optional<Credentials> credentials, NodeGuard nodeGuard, BootGuardKeeper bootGuard) {
        this.driver = driver;
        this.node = driver.node();
        this.settings = node.settings();
        this.credentials = credentials;
        this.nodeGuard = nodeGuard;
        this.bootGuard = bootGuard;
    }

    /**
     * Applies settings to the node. Reads all current values, then saves and changes those that differ. Each setting gets
     * its own {@code CONFIG SET}, because Redis 6.2 accepts only one parameter. Also sets the credentials that a replica
     * needs for its primary. Never prints values, because some are passwords.
     */
    Future<Outcome> configure(AgentCommand.Configure command) {
        return bootGuard.manage().compose(guarded -> applyWithLogin(command));
    }

    private Future<Outcome> applyWithLogin(AgentCommand.Configure command) {
        Optional<String> runId = node.view().map(ReportedNodeState::runId);
        Future<Map<String, String>> login = credentials
                .map(agent -> ReplicationLogin.read(node.serving()).map(own -> own.completedWith(agent)))
                .orElseGet(() -> Future.succeededFuture(Map.of()));
        return login.compose(loginSettings -> {
                    Map<String, String> wanted = new TreeMap<>(command.settings());
                    wanted.putAll(loginSettings);
                    return apply(wanted, settings::remember);
                })
                .onSuccess(outcome -> {
                    if (outcome.text().isEmpty()) {
                        runId.ifPresent(settings::markConfigured);
                    }
                });
    }

    /** Restores the original value of every changed setting. */
    private Future<Outcome> restore() {
        return set(settings.originalValues()).onSuccess(outcome -> {
            if (outcome.text().isEmpty()) {
                settings.clear();
            }
        });
    }

    /**
     * Sets the values that differ and that the server supports.
     *
     * @param originals receives the name and the former value of each such setting
     */
    private Future<Outcome> apply(Map<String, String> wanted, BiConsumer<String, String> originals) {
        List<String> names =
                wanted.keySet().stream().filter(driver.selected()::usesSetting).toList();
        return node.serving()
                .run(names.stream().map(RedisRequest::configGet).toList())
                .compose(replies -> {
                    Map<String, String> values = new TreeMap<>();
                    for (int i = 0; i < names.size(); i++) {
                        NodeReply current = replies.get(i);
                        String name = names.get(i);
                        // An empty reply means that this version does not support the setting.
                        if (current.size() == 2 && !current.setting().equals(wanted.get(name))) {
                            originals.accept(name, current.setting());
                            values.put(name, wanted.get(name));
                        }
                    }
                    return set(values);
                });
    }

    private Future<Outcome> set(Map<String, String> values) {
        if (values.isEmpty()) {
            return Future.succeededFuture(Outcome.DONE);
        }
        List<String> names = List.copyOf(values.keySet());
        List<RedisRequest> requests = new ArrayList<>();
        names.forEach(name -> requests.add(RedisRequest.configSet(name, values.get(name))));
        return node.serving().run(requests).map(replies -> outcome(names, replies));
    }

    private static Outcome outcome(List<String> names, List<NodeReply> replies) {
        for (int i = 0; i < replies.size(); i++) {
            if (replies.get(i).isError()) {
                // The reply can contain the value, so show only its error code.
                return Outcome.failed("the node refused the setting " + names.get(i) + " ("
                        + replies.get(i).error().split(" ", 2)[0]
                        + "); check that the server supports it and that the agent's user may run CONFIG");
            }
        }
        return Outcome.DONE;
    }

    /** Releases the node from management: stops guarding it, then restores its original settings and config file. */
    Future<Outcome> release(AgentCommand.Release command, Validity validity) {
        Optional<String> refusal = nodeGuard.tryRelease(validity.guard());
        if (refusal.isPresent()) {
            Outcome refused = Outcome.failed(refusal.get());
            return node.state().mayBeDown()
                    ? bootGuard.release(command.settings()).map(refused)
                    : Future.succeededFuture(refused);
        }
        // The Raft log lacks the newest values.
        return restore()
                .compose(restored -> apply(command.settings(), (name, value) -> {}))
                .compose(put -> {
                    if (put.result() == Result.DONE) {
                        settings.clear();
                    }
                    return node.runAndRefresh(deleteMarker())
                            .compose(read -> bootGuard.release(command.settings()))
                            .map(put.markFresh());
                });
    }

    /** A replica receives the deletion from its primary. If it is writable and has deleted the marker itself, that command fails. */
    private List<RedisRequest> deleteMarker() {
        return node.isReplica() ? List.of() : List.of(RedisRequest.of("FUNCTION", "DELETE", HistoryMarker.LIBRARY));
    }

    Future<Outcome> allowSync(Validity validity) {
        if (!nodeGuard.mayAllowSync(validity.guard())) {
            return Future.succeededFuture(Outcome.failed("the node may have restarted since its data was compared"));
        }
        return node.runAndRefresh(List.of(RedisRequest.configSet(SyncGuard.SETTING, SyncGuard.OPEN.value())))
                .map(replies -> Outcome.ofReplies(replies).markFresh());
    }

    Future<Outcome> delaySyncs(boolean delayed) {
        return node.run(List.of(RedisRequest.configGet(SyncGuard.SETTING), RedisRequest.configGet("appendonly")))
                .compose(replies -> {
                    boolean open = SyncGuard.parse(replies.get(0).element(1).text()) == SyncGuard.OPEN;
                    if (!open || (delayed && !replies.get(1).fields().containsValue("yes"))) {
                        return Future.succeededFuture(Outcome.DONE);
                    }
                    String delay = delayed ? Integer.toString(AgentCommand.DelaySyncs.SECONDS) : SyncGuard.OPEN.value();
                    return node.run(List.of(RedisRequest.configSet(SyncGuard.SETTING, delay)))
                            .map(Outcome::ofReplies);
                });
    }
}
