package io.slotkeeper.agent.declare;

import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.settings.AclRules;
import io.slotkeeper.core.settings.SettingParts;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * A snapshot of the users, settings and functions that a node reports, for comparison with the managed values.
 *
 * @param unreadable the name prefixes (user, setting or function) for which the node rejected the query
 * @param runId the run ID of the process that replied
 */
record DeclaredSnapshot(Map<String, String> values, Set<String> unreadable, String runId, boolean primary) {
    /** Omits the values, which include password hashes. */
    @Override
    public String toString() {
        return "DeclaredSnapshot" + values.keySet();
    }

    /** Returns the requests that read the snapshot. */
    static List<RedisRequest> queries(Declared wanted) {
        List<RedisRequest> queries = new ArrayList<>(List.of(RedisRequest.INFO_SERVER, RedisRequest.of("ACL", "LIST")));
        wanted.of(Declared.SETTING).keySet().forEach(name -> queries.add(RedisRequest.configGet(name)));
        if (hasFunctions(wanted)) {
            queries.add(RedisRequest.INFO_REPLICATION);
            queries.add(RedisRequest.of("FUNCTION", "LIST", "WITHCODE"));
        }
        return queries;
    }

    static boolean hasFunctions(Declared wanted) {
        return wanted.values().keySet().stream().anyMatch(name -> name.startsWith(Declared.FUNCTION));
    }

    /** Builds a snapshot from the replies to {@link #queries}. */
    static DeclaredSnapshot of(Declared wanted, List<NodeReply> replies) {
        Map<String, String> rules = new TreeMap<>();
        Set<String> unreadable = new HashSet<>();
        NodeReply users = replies.get(1);
        if (users.isError()) {
            unreadable.add(Declared.USER);
        }
        AclRules.usersIn(users.elements().stream().map(NodeReply::text))
                .forEach((name, text) -> rules.put(Declared.USER + name, text));
        int next = 2;
        for (Map.Entry<String, String> managed : wanted.of(Declared.SETTING).entrySet()) {
            String name = Declared.SETTING + managed.getKey();
            NodeReply setting = replies.get(next++);
            if (setting.size() == 2) {
                rules.put(
                        name, SettingParts.managedParts(name, setting.element(1).text(), managed.getValue()));
            } else if (setting.isError()) {
                unreadable.add(Declared.SETTING);
            }
        }
        boolean primary = false;
        if (hasFunctions(wanted)) {
            primary = replies.get(next).info().isPrimary();
            NodeReply libraries = replies.get(next + 1);
            if (libraries.isError()) {
                unreadable.add(Declared.FUNCTION);
            }
            for (int i = 0; i < libraries.size(); i++) {
                Map<String, String> fields = libraries.element(i).fields();
                rules.put(
                        Declared.FUNCTION + fields.getOrDefault("library_name", ""),
                        fields.getOrDefault("library_code", ""));
            }
        }
        return new DeclaredSnapshot(rules, unreadable, replies.get(0).info().text("run_id"), primary);
    }

    /**
     * Returns whether the node answered the query for this name. A rejected query does not mean that the value is
     * absent.
     */
    boolean isReadable(String name) {
        return unreadable.stream().noneMatch(name::startsWith);
    }

    /**
     * Returns whether the name applies to this node. Replicas get their functions from the primary and cannot load
     * their own.
     */
    boolean isApplicable(String name) {
        return primary || !name.startsWith(Declared.FUNCTION);
    }

    /** Returns the value as the node prints and accepts it; empty if the node does not have it. */
    String rules(String name) {
        return values.getOrDefault(name, "");
    }

    /** Returns the value in a normalized form that changes only when its meaning does. */
    String comparable(String name) {
        return name.startsWith(Declared.USER) ? AclRules.ordered(rules(name)) : rules(name);
    }
}
