package io.slotkeeper.agent.declare;

import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeLocalConfig;
import io.slotkeeper.core.settings.AclRules;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Answers the leader's queries before it changes managed users, settings or functions. Changes nothing on the node. */
public record DeclarationQueries(NodeCommands node, String agentUser) {
    private static final String INVALID_RULE = "slotkeeper-dry-run";

    /** Handles {@link AgentCommand.ReadLocalConfig}. Omits the {@code default} user and the user that the agent logs in with. */
    public Future<Outcome> disclose() {
        SortedMap<String, String> defaults = new TreeMap<>();
        NodeLocalConfig.COMMON_SETTING_DEFAULTS.forEach(
                (name, defaultValue) -> defaults.put(Declared.SETTING + name, defaultValue));
        Declared wanted = new Declared(1, defaults);
        List<RedisRequest> queries = new ArrayList<>(DeclaredSnapshot.queries(wanted));
        queries.add(RedisRequest.INFO_MEMORY);
        return node.run(queries).map(replies -> {
            DeclaredSnapshot snapshot = DeclaredSnapshot.of(wanted, replies);
            SortedMap<String, String> own = new TreeMap<>(snapshot.values());
            own.entrySet().removeIf(each -> each.getValue().equals(defaults.get(each.getKey())));
            own.keySet().removeAll(List.of(Declared.USER + agentUser, Declared.USER + "default"));
            return Outcome.doneWith(new NodeLocalConfig(own).toText()).withStats(stats(snapshot, replies.getLast()));
        });
    }

    private static Map<String, Long> stats(DeclaredSnapshot snapshot, NodeReply memory) {
        Map<String, Long> stats = new HashMap<>();
        stats.put(AgentCommand.ReadLocalConfig.USERS_LISTED, snapshot.isReadable(Declared.USER) ? 1L : 0L);
        if (!memory.isError()) {
            InfoReply info = memory.info();
            stats.put(
                    AgentCommand.ReadLocalConfig.USED_MEMORY,
                    info.number("used_memory", 0) - info.number("mem_not_counted_for_evict", 0));
        }
        return stats;
    }

    /**
     * Handles {@link AgentCommand.CheckUser}. Servers have no dry run for {@code ACL SETUSER}, but the command is atomic and
     * its error names the first invalid rule. An invalid rule is therefore appended: if the error names that rule, all
     * others are valid.
     */
    public Future<Outcome> check(AgentCommand.CheckUser command) {
        if (command.user().equals(agentUser)) {
            return Future.succeededFuture(
                    Outcome.failed(agentUserError(agentUser)).withStats(Map.of(AgentCommand.CheckUser.AGENT_USER, 1L)));
        }
        RedisRequest request =
                DeclaredReconciler.request(Declared.USER + command.user(), command.rules() + " " + INVALID_RULE);
        return node.run(request).map(NodeReply::error).map(error -> {
            return error.contains("'" + INVALID_RULE + "'") ? Outcome.DONE : Outcome.failed(AclRules.redact(error));
        });
    }

    static String agentUserError(String user) {
        return "the agents log in with the user '" + user + "': declare separate users for applications";
    }
}
