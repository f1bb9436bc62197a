package io.slotkeeper.agent.health;

import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeSettings;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.agent.node.ReplicationLogin;
import io.slotkeeper.core.protocol.OwnSettings;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/** Finds the operator's values of the settings that the agent has replaced, or would replace. Runs on the agent's event loop. */
final class OwnSettingsProbe {
    private final NodeCommands node;
    private final NodeSettings settings;
    private final Optional<Credentials> credentials;
    private OwnSettings found = OwnSettings.NONE;

    OwnSettingsProbe(NodeCommands node, NodeSettings settings, Optional<Credentials> credentials) {
        this.node = node;
        this.settings = settings;
        this.credentials = credentials;
    }

    OwnSettings found() {
        return found;
    }

    Future<Void> check(ReportedNodeState state) {
        Map<String, String> wanted = OwnSettings.replacements(state.isStandalone());
        credentials.ifPresent(agent -> {
            wanted.put(ReplicationLogin.USER, agent.user().orElse(""));
            wanted.put(ReplicationLogin.PASSWORD, agent.password().reveal());
        });
        List<RedisRequest> queries =
                wanted.keySet().stream().map(RedisRequest::configGet).toList();
        Future<List<NodeReply>> current =
                settings.isConfigured(state.runId()) ? Future.succeededFuture(List.of()) : node.run(queries);
        return current.map(replies -> {
            SortedMap<String, String> own = new TreeMap<>();
            replies.forEach(reply -> own.putAll(reply.fields()));
            own.putAll(settings.originalValues());
            if (!"".equals(own.get(ReplicationLogin.PASSWORD))) {
                // The node keeps its login, and a password must not be reported.
                own.remove(ReplicationLogin.USER);
                own.remove(ReplicationLogin.PASSWORD);
            }
            own.keySet().retainAll(wanted.keySet());
            own.entrySet().removeAll(wanted.entrySet());
            found = new OwnSettings(own);
            return null;
        });
    }
}
