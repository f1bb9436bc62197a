package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code slotkeeper status}. */
@Command(
        name = "status",
        description = "Shows cluster health: phase, leader, slot map version, and each shard with its findings.")
public final class StatusCommand extends ClientCommand {
    @Option(
            names = "--group",
            paramLabel = "NAME",
            split = ",",
            description = "Shows only these groups. A * matches any text. Default: all groups, or the cluster.")
    List<String> groups = List.of();

    @Option(
            names = "--problems",
            fallbackValue = "true",
            description = "Shows only the shards or groups that have a problem.")
    boolean problems;

    @Override
    void run(CoordinatorClient client, Terminal terminal) {
        output.print(terminal, () -> read(client), StatusView::print);
    }

    /** The coordinator selects a single group, because it can then limit the summary to it too. */
    private String read(CoordinatorClient client) {
        boolean one = groups.size() == 1 && !groups.getFirst().contains("*");
        String answer = client.get(
                "/v1/status" + (one ? "?group=" + URLEncoder.encode(groups.getFirst(), StandardCharsets.UTF_8) : ""));
        if ((one || groups.isEmpty()) && !problems) {
            return answer;
        }
        JsonNode status = Json.parse(answer);
        List<String> ids = Json.elements(status.path("shards"))
                .map(shard -> Json.text(shard.path("id")))
                .toList();
        Set<String> selected = new HashSet<>(groups.isEmpty() ? ids : List.of());
        for (String pattern : groups) {
            List<String> matching = ids.stream().filter(matcher(pattern)).toList();
            if (matching.isEmpty()) {
                throw new CommandFailure(ExitCode.FAILED, "No group matches '" + pattern + "'.");
            }
            selected.addAll(matching);
        }
        status.withArrayProperty("shards")
                .removeIf(shard -> !selected.contains(Json.text(shard.path("id")))
                        || (problems && StatusView.urgency(shard) == 0));
        Set<String> shown = Json.elements(status.path("shards"))
                .map(shard -> Json.text(shard.path("id")))
                .collect(Collectors.toSet());
        status.withArrayProperty("nodes").removeIf(node -> !shown.contains(Json.text(node.path("shard"))));
        return Json.write(status);
    }

    private static Predicate<String> matcher(String pattern) {
        return Pattern.compile(
                        Stream.of(pattern.split("\\*", -1)).map(Pattern::quote).collect(Collectors.joining(".*")))
                .asMatchPredicate();
    }
}
