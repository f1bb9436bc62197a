package io.slotkeeper.agent.command;

import io.slotkeeper.agent.handler.CommandHandler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.handler.Validity;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ReplicationLogin;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * Applies settings to the node. Reads all current values, then saves and changes those that differ. Each setting gets
 * its own {@code CONFIG SET}, because Redis 6.2 accepts only one parameter. Also sets the credentials that a replica
 * needs for its primary. Never prints values, because some are passwords.
 */
final class ConfigureHandler implements CommandHandler<AgentCommand.Configure> {
    private final NodeWatch node;
    private final NodeSettings settings;
    private final Optional<Credentials> credentials;
    private final Predicate<String> usedInMode;

    ConfigureHandler(
            NodeWatch node, NodeSettings settings, Optional<Credentials> credentials, Predicate<String> usedInMode) {
        this.node = node;
        this.settings = settings;
        this.credentials = credentials;
        this.usedInMode = usedInMode;
    }

    @Override
    public Future<Outcome> handle(AgentCommand.Configure command, Validity validity) {

        Optional<String> runId = node.view().map(ReportedNodeState::runId);
        Future<Map<String, String>> login = credentials
                .map(agent -> ReplicationLogin.read(node.serving()).map(own -> own.completedWith(agent)))
                .orElseGet(() -> Future.succeededFuture(Map.of()));
        return login.compose(loginSettings -> {
                    Map<String, String> wanted = new TreeMap<>(command.settings());
                    wanted.putAll(loginSettings);
                    return apply(wanted);
                })
                .onSuccess(outcome -> {
                    if (outcome.text().isEmpty()) {
                        runId.ifPresent(settings::markConfigured);
                    }
                });
    }

    /** Restores the original value of every changed setting. */
    Future<Outcome> restore() {
        return set(settings.originalValues()).onSuccess(outcome -> {
            if (outcome.text().isEmpty()) {
                settings.clear();
            }
        });
    }

    /** Sets the values that differ and that the server supports, without saving the originals. */
    Future<Outcome> applyWithoutSaving(Map<String, String> wanted) {
        return readDiffering(wanted).compose(different -> {
            Map<String, String> values = new TreeMap<>(wanted);
            values.keySet().retainAll(different.keySet());
            return set(values);
        });
    }

    private Future<Outcome> apply(Map<String, String> wanted) {
        return readDiffering(wanted).compose(different -> {
            different.forEach(settings::remember);
            Map<String, String> values = new TreeMap<>(wanted);
            values.keySet().retainAll(different.keySet());
            return set(values);
        });
    }

    /** Returns the current values of the settings that the server supports and that differ from the wanted values. */
    private Future<Map<String, String>> readDiffering(Map<String, String> wanted) {
        List<String> names = wanted.keySet().stream().filter(usedInMode).toList();
        return node.serving()
                .run(names.stream().map(RedisRequest::configGet).toList())
                .map(replies -> {
                    Map<String, String> different = new TreeMap<>();
                    for (int i = 0; i < names.size(); i++) {
                        NodeReply current = replies.get(i);
                        String name = names.get(i);
                        // An empty reply means that this version does not support the setting.
                        if (current.size() == 2 && !current.element(1).text().equals(wanted.get(name))) {
                            different.put(name, current.element(1).text());
                        }
                    }
                    return different;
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
}
