package io.slotkeeper.agent.declare;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeRequests;
import io.slotkeeper.agent.node.Request;
import io.slotkeeper.agent.order.Outcome;
import io.slotkeeper.core.declare.AclRules;
import io.slotkeeper.core.protocol.Belongings;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.Order;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/** Answers the leader's queries before it changes managed users, settings or functions. Changes nothing on the node. */
public final class DeclarationQueries {
    private static final String INVALID_RULE = "slotkeeper-dry-run";

    private final NodeCommands node;
    private final String ownUser;

    DeclarationQueries(NodeCommands node, String ownUser) {
        this.node = node;
        this.ownUser = ownUser;
    }

    /** Handles {@link Order.Disclose}. Omits the {@code default} user and the user that the agent logs in with. */
    public Future<Outcome> disclose() {
        SortedMap<String, String> defaults = new TreeMap<>();
        Belongings.USUAL_SETTINGS.forEach((name, usual) -> defaults.put(Declared.SETTING + name, usual));
        Declared wanted = new Declared(1, defaults);
        List<Request> questions = new ArrayList<>(Said.questions(wanted));
        questions.add(NodeRequests.of("INFO", "memory"));
        return node.run(questions).map(replies -> {
            Said said = Said.of(wanted, replies);
            SortedMap<String, String> own = new TreeMap<>();
            said.names().forEach(name -> own.put(name, said.rules(name)));
            own.entrySet().removeIf(each -> each.getValue().equals(defaults.get(each.getKey())));
            own.keySet().removeAll(List.of(Declared.USER + ownUser, Declared.USER + "default"));
            return Outcome.doneWith(new Belongings(own).toText()).with(figures(said, replies.get(replies.size() - 1)));
        });
    }

    private static Map<String, Long> figures(Said said, NodeReply memory) {
        Map<String, Long> figures = new HashMap<>();
        figures.put(Order.Disclose.USERS_LISTED, said.tells(Declared.USER) ? 1L : 0L);
        if (!memory.isError()) {
            InfoReply info = InfoReply.parse(memory.text());
            figures.put(
                    Order.Disclose.USED_MEMORY,
                    info.number("used_memory", 0) - info.number("mem_not_counted_for_evict", 0));
        }
        return figures;
    }

    /**
     * Handles {@link Order.CheckUser}. Servers have no dry run for {@code ACL SETUSER}, but the command is atomic and
     * its error names the first invalid rule. An invalid rule is therefore appended: if the error names that rule, all
     * others are valid.
     */
    public Future<Outcome> check(Order.CheckUser order) {
        if (order.user().equals(ownUser)) {
            return Future.succeededFuture(
                    Outcome.failed(ownUserComplaint(ownUser)).with(Map.of(Order.CheckUser.AGENT_USER, 1L)));
        }
        Request request = DeclaredKeeper.request(Declared.USER + order.user(), order.rules() + " " + INVALID_RULE);
        return node.run(List.of(request)).map(replies -> {
            String error = replies.get(0).error();
            return error.contains("'" + INVALID_RULE + "'") ? Outcome.DONE : Outcome.failed(AclRules.redact(error));
        });
    }

    static String ownUserComplaint(String user) {
        return "the agents log in with the user '" + user + "': declare separate users for applications";
    }
}
