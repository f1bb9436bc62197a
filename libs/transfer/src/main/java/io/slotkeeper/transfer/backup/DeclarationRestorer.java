package io.slotkeeper.transfer.backup;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.core.settings.AclRules;
import io.slotkeeper.transfer.node.DataScope;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Restores the managed users, settings and functions of a backup into a cluster or a group.
 *
 * @param group the group whose own entries they become; empty if they apply to all nodes
 */
record DeclarationRestorer(DataScope data, Optional<String> group, Consumer<String> listener) {
    private static final Duration TIMEOUT = Duration.ofSeconds(15);
    private static final int MAX_ATTEMPTS = 10;
    /** The error code while no agent can check a value, for example because one has just started. */
    private static final String CANNOT_CHECK = "WRONG_STATE";

    private record Item(String kind, String name, String field, String value) {
        String request(Optional<String> group, boolean force) {
            Map<String, Object> request = new HashMap<>(Map.of(kind, name, field, value));
            group.ifPresent(own -> request.put("group", own));
            if (force && kind.equals("setting")) {
                request.put("force", true);
            }
            return Json.write(request);
        }

        @Override
        public String toString() {
            return kind + " '" + name + "'";
        }
    }

    /** Creates a restorer that leaves other groups alone, unless the user asks otherwise. */
    static DeclarationRestorer of(DataScope data, RestoreOptions options, Consumer<String> listener) {
        Optional<String> group = data.group()
                .filter(name -> !options.has(RestoreOptions.Flag.CHANGE_OTHER_GROUPS))
                .filter(name -> {
                    JsonNode declared = Json.parse(SavedDeclarations.query(data));
                    return !data.otherGroups().isEmpty()
                            || declared.path("hasOwnEntries").asBoolean();
                });
        return new DeclarationRestorer(data, group, listener);
    }

    boolean changesOtherGroups() {
        return group.isEmpty() && !data.otherGroups().isEmpty();
    }

    /** Returns the saved entries whose names the cluster does not manage yet. */
    SavedDeclarations notYetDeclared(SavedDeclarations saved) {

        SavedDeclarations missing = saved.minus(SavedDeclarations.parse(SavedDeclarations.query(data)));
        List<Item> kept = items(saved.minus(missing));
        if (!kept.isEmpty()) {
            listener.accept("Already managed" + (data.isGroup() ? "" : " by the cluster")
                    + ", and kept unless you add --replace: " + names(kept) + ".");
        }
        return missing;
    }

    /** Returns one sentence for each user, setting or function that the cluster would refuse. */
    List<String> check(SavedDeclarations wanted) throws InterruptedException {
        List<String> refused = new ArrayList<>();
        for (Item item : items(wanted)) {
            try {
                post(SavedDeclarations.PATH + "/check", item.request(group, false));
            } catch (ProblemException e) {
                if (CANNOT_CHECK.equals(e.code())) {
                    listener.accept("Warning: users and settings cannot be checked in advance: " + e.getMessage());
                    break;
                }
                refused.add("The " + data.kind() + " refuses the " + item + ": " + e.getMessage() + ".");
            }
        }
        return refused;
    }

    /**
     * Applies all entries, and returns one sentence for each that was refused.
     *
     * @param force whether to apply settings even if they cause evictions; other groups are never made to evict
     */
    List<String> declare(SavedDeclarations wanted, boolean force) throws InterruptedException {
        List<String> problems = new ArrayList<>();
        List<Item> declared = new ArrayList<>();
        for (Item item : items(wanted)) {
            try {
                post(SavedDeclarations.PATH, item.request(group, force && !changesOtherGroups()));
                declared.add(item);
            } catch (CommandFailure e) {
                problems.add("The " + item + " was not restored: " + e.getMessage() + ".");
            }
        }
        if (!declared.isEmpty()) {
            listener.accept("Restored " + names(declared) + (changesOtherGroups() ? " for all groups." : "."));
        }
        return problems;
    }

    private static String names(List<Item> items) {
        return items.stream().map(Item::toString).collect(Collectors.joining(", "));
    }

    private static List<Item> items(SavedDeclarations declarations) {
        List<Item> items = new ArrayList<>();
        declarations.settings().forEach((name, value) -> items.add(new Item("setting", name, "value", value)));
        declarations.functions().forEach((name, code) -> items.add(new Item("function", name, "code", code)));
        declarations.users().forEach((name, rules) -> items.add(new Item("user", name, "rules", completeRules(rules))));
        return items;
    }

    /**
     * Prepends {@code reset} to rules without a password. They would otherwise keep the passwords of an existing user
     * of that name.
     */
    private static String completeRules(String saved) {
        boolean setsPasswords =
                Stream.of(saved.split(" ")).anyMatch(word -> word.startsWith("#") || word.equals("nopass"));
        return (setsPasswords ? "" : "reset ") + AclRules.portable(saved);
    }

    private void post(String path, String request) throws InterruptedException {
        for (int attempt = 1; ; attempt++) {
            try {
                data.client().post(path, request, TIMEOUT);
                return;
            } catch (ProblemException e) {
                if (!e.code().equals("WRONG_STATE") || attempt == MAX_ATTEMPTS) {
                    throw e;
                }
                // An agent has just started, or a shard is failing over.
                TimeUnit.SECONDS.sleep(1);
            }
        }
    }
}
