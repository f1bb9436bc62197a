package io.slotkeeper.core.declare;

import io.slotkeeper.core.map.Node;
import io.slotkeeper.core.map.NodeId;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import io.slotkeeper.core.settings.AclRules;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A request for a user that is not managed yet, but that the nodes may already have. Whatever the request omits is
 * taken from the nodes, so the request must lead to the same user on all of them.
 *
 * @param nodes the nodes that are up; at least one
 */
record UndeclaredUser(MaintenanceRequest.Declare request, List<Node> nodes, Map<NodeId, NodeInventory> answers) {
    /** The default user, which agents never report. */
    private static final String DEFAULT = Declared.USER + "default";

    private static final String FULL_DEFINITION_ADVICE =
            "specify both its rules and its password (--rules and --password-file), without --overlap";

    /** Returns a refusal if the nodes provide no common starting point for the user. */
    Optional<Result.Refused> refusal() {
        boolean replaces = !request.keepPasswords() && UserRules.hasPasswordsAndPermissions(given());
        String label = Declared.label(request.name());
        if (!replaces && request.name().equals(DEFAULT)) {
            return refused(
                    RefusalCode.DECLARATION_REFUSED,
                    "the user 'default' cannot be managed if the agents log in with it; if they do not, "
                            + FULL_DEFINITION_ADVICE);
        }
        for (Node node : nodes) {
            NodeInventory answer = answers.get(node.id());
            if (answer == null) {
                return refused(
                        RefusalCode.WRONG_STATE,
                        node.label() + " did not report whether it already has " + label + "; try again");
            }
            if (!replaces && !answer.listsUsers()) {
                return refused(
                        RefusalCode.DECLARATION_REFUSED,
                        node.label() + " refuses ACL LIST, so its " + label + " is unknown; " + FULL_DEFINITION_ADVICE);
            }
        }
        Node first = nodes.get(0);
        String expected = outcome(first);
        return nodes.stream()
                .filter(node -> !outcome(node).equals(expected))
                .findFirst()
                .flatMap(other -> refused(
                        RefusalCode.DECLARATION_REFUSED,
                        "the nodes disagree about " + label + ", which is not managed yet: " + difference(first, other)
                                + ". To replace it on all nodes, " + FULL_DEFINITION_ADVICE
                                + ", and start the rules with on or off"));
    }

    /** Returns the rules that the request is merged into; empty for a new user. Valid only if there is no refusal. */
    String currentRules() {
        return rulesAt(nodes.get(0));
    }

    private String difference(Node one, Node other) {
        if (rulesAt(one).isEmpty()) {
            return other.label() + " has it and " + one.label() + " does not";
        }
        return rulesAt(other).isEmpty()
                ? one.label() + " has it and " + other.label() + " does not"
                : "it differs between " + one.label() + " and " + other.label();
    }

    private String outcome(Node node) {
        return AclRules.ordered(UserRules.merge(rulesAt(node), given(), request.keepPasswords()));
    }

    private String rulesAt(Node node) {
        return answers.get(node.id()).user(request.name());
    }

    private String given() {
        return request.value().orElseThrow();
    }

    private static Optional<Result.Refused> refused(RefusalCode code, String text) {
        return Optional.of(new Result.Refused(code, text));
    }
}
