package io.slotkeeper.procedures.sentinel;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import io.slotkeeper.procedures.sentinel.Sentinel.SentinelClient;
import io.slotkeeper.procedures.sentinel.SentinelSurvey.Watcher;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * What a takeover has found, and how it is shown to the user.
 *
 * @param watchers the Sentinels that monitor the group
 * @param clients the applications that are connected to them
 */
record TakeoverPlan(GroupStatus group, List<Watcher> watchers, List<SentinelClient> clients) {
    private static final int MAX_CLIENT_ROWS = 50;

    /** What replaces each setting. docs/sentinel.md has the whole table. */
    private static final Map<String, String> EQUIVALENTS = Map.of(
            "quorum", "none; a majority of the coordinators decides",
            "down-after-milliseconds", "agent --hang-after, coordinator --lease; none for a crash",
            "failover-timeout", "coordinator --failover-min-interval",
            "parallel-syncs", "none; all replicas follow at once",
            "notification-script", "coordinator --notify-command",
            "client-reconfig-script", "agent --on-role-change");

    String sentinels() {
        return watchers.stream()
                .map(watcher -> watcher.sentinel().address().toString())
                .collect(Collectors.joining(", "));
    }

    void print(Terminal terminal) {
        if (watchers.isEmpty()) {
            terminal.line("No Sentinel monitors group " + group.name() + ".");
            return;
        }
        terminal.line("Group " + group.name() + " is monitored by the Sentinels " + sentinels() + ".\n");
        Table settings = new Table("SENTINEL SETTING", "VALUE", "IN SLOTKEEPER");
        settings()
                .forEach((name, values) -> settings.row(
                        Cell.of(name), Cell.of(String.join(", ", values)), Cell.of(EQUIVALENTS.get(name))));
        terminal.line(settings.render(terminal.ansi()));
        printClients(terminal);
    }

    private void printClients(Terminal terminal) {
        String consequence = " keep their open connections to the servers, but cannot look up " + group.name()
                + " any more, so they fail at their next reconnect or failover. Change their Sentinel address to the"
                + " coordinators' topology port.\n";
        if (clients.isEmpty()) {
            terminal.line(
                    "No client is connected to the Sentinels now. Clients that connect only briefly" + consequence);
            return;
        }
        terminal.line("These clients still use the old Sentinels:");
        Table table = new Table("CLIENT", "NAME", "LIBRARY", "SENTINEL");
        clients.stream()
                .limit(MAX_CLIENT_ROWS)
                .forEach(client -> table.row(
                        Cell.of(client.address()),
                        Cell.of(client.name()),
                        Cell.of(client.library()),
                        Cell.of(client.sentinel())));
        terminal.block(table.render(terminal.ansi()));
        if (clients.size() > MAX_CLIENT_ROWS) {
            terminal.line("and " + (clients.size() - MAX_CLIENT_ROWS) + " more; -o json lists all.");
        }
        terminal.line("After the takeover, they" + consequence);
    }

    /** Returns the values of each setting. There are several if the Sentinels differ. */
    private Map<String, List<String>> settings() {
        return watchers.stream()
                .flatMap(watcher -> watcher.view().settings().entrySet().stream())
                .distinct()
                .collect(Collectors.groupingBy(
                        Map.Entry::getKey,
                        LinkedHashMap::new,
                        Collectors.mapping(Map.Entry::getValue, Collectors.toList())));
    }

    Map<String, Object> json() {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("group", group.name());
        json.put("sentinels", watchers.stream().map(TakeoverPlan::json).toList());
        json.put("clients", clients);
        return json;
    }

    private static ObjectNode json(Watcher watcher) {
        return Json.object()
                .put("address", watcher.sentinel().address().toString())
                .putPOJO("settings", watcher.view().settings());
    }
}
