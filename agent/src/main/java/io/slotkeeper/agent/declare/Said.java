package io.slotkeeper.agent.declare;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.core.declare.AclRules;
import io.slotkeeper.core.protocol.Declared;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** What a node says that it has, of what is declared for all nodes. Immutable. */
final class Said {
    private static final int USER_WORDS = 2;

    private final Map<String, String> rules;
    /** Kinds of which it has refused to tell. */
    private final Set<String> withheld;

    private final String runId;
    private final boolean primary;

    private Said(Map<String, String> rules, Set<String> withheld, String runId, boolean primary) {
        this.rules = rules;
        this.withheld = withheld;
        this.runId = runId;
        this.primary = primary;
    }

    /** What to ask it. */
    static List<Request> questions(Declared wanted) {
        List<Request> questions = new ArrayList<>(List.of(NodeRequests.INFO_SERVER, NodeRequests.of("ACL", "LIST")));
        wanted.of(Declared.SETTING).keySet().forEach(name -> questions.add(NodeRequests.configGet(name)));
        if (hasFunctions(wanted)) {
            questions.add(NodeRequests.INFO_REPLICATION);
            questions.add(NodeRequests.of("FUNCTION", "LIST", "WITHCODE"));
        }
        return questions;
    }

    static boolean hasFunctions(Declared wanted) {
        return wanted.values().keySet().stream().anyMatch(name -> name.startsWith(Declared.FUNCTION));
    }

    /** The answers to those questions. */
    static Said of(Declared wanted, List<NodeReply> replies) {
        Map<String, String> rules = new TreeMap<>();
        Set<String> withheld = new HashSet<>();
        NodeReply users = replies.get(1);
        if (users.isError()) {
            withheld.add(Declared.USER);
        }
        for (int i = 0; i < users.size(); i++) {
            String[] words = users.element(i).text().split(" ", USER_WORDS + 1);
            if (words.length > USER_WORDS) {
                rules.put(Declared.USER + words[1], words[USER_WORDS]);
            }
        }
        int next = 2;
        for (String name : wanted.of(Declared.SETTING).keySet()) {
            NodeReply setting = replies.get(next++);
            if (setting.size() == 2) {
                rules.put(Declared.SETTING + name, setting.element(1).text());
            } else if (setting.isError()) {
                withheld.add(Declared.SETTING);
            }
        }
        boolean primary = false;
        if (hasFunctions(wanted)) {
            primary = InfoReply.parse(replies.get(next).text()).isPrimary();
            NodeReply libraries = replies.get(next + 1);
            if (libraries.isError()) {
                withheld.add(Declared.FUNCTION);
            }
            for (int i = 0; i < libraries.size(); i++) {
                Map<String, String> fields = libraries.element(i).fields();
                rules.put(
                        Declared.FUNCTION + fields.getOrDefault("library_name", ""),
                        fields.getOrDefault("library_code", ""));
            }
        }
        return new Said(rules, withheld, InfoReply.parse(replies.get(0).text()).text("run_id"), primary);
    }

    /** Which process has said it. */
    String runId() {
        return runId;
    }

    /** Whether it has answered the question for a name: a refusal does not mean that there is nothing. */
    boolean tells(String name) {
        return withheld.stream().noneMatch(name::startsWith);
    }

    /** Everything that it told of. */
    Set<String> names() {
        return rules.keySet();
    }

    /** Replicas have the functions of their primary, and take none of their own. */
    boolean concerns(String name) {
        return primary || !name.startsWith(Declared.FUNCTION);
    }

    /** In its own words, as it would take them; empty for what it does not have. */
    String rules(String name) {
        return rules.getOrDefault(name, "");
    }

    /** The same in a form that changes only when the meaning does. */
    String comparable(String name) {
        return name.startsWith(Declared.USER) ? AclRules.ordered(rules(name)) : rules(name);
    }
}
