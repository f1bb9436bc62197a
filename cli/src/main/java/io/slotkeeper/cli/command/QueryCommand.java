package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.cli.config.CountConverter;
import io.slotkeeper.cli.stream.SlotMapFollower;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.DurationConverter;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Table;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.temporal.ChronoField;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.TypeConversionException;

/** The commands that show a part of the cluster's state. */
public abstract class QueryCommand extends ClientCommand {
    @Command(
            name = "status",
            description = "Shows cluster health: phase, leader, slot map version, and each shard with its findings.")
    public static final class StatusCommand extends QueryCommand {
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
        void run() {
            print(this::read, status -> StatusView.print(terminal, status));
        }

        /** The coordinator selects a single group, because it can then limit the summary to it too. */
        private String read() {
            boolean one = groups.size() == 1 && !groups.getFirst().contains("*");
            String answer = client.get("/v1/status"
                    + (one ? "?group=" + URLEncoder.encode(groups.getFirst(), StandardCharsets.UTF_8) : ""));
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
                    throw CommandFailure.failed("No group matches '" + pattern + "'.");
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
            return Pattern.compile(Stream.of(pattern.split("\\*", -1))
                            .map(Pattern::quote)
                            .collect(Collectors.joining(".*")))
                    .asMatchPredicate();
        }
    }

    @Command(
            name = "nodes",
            description = "Lists the nodes with their agent, role, process state, replication lag and last heartbeat.")
    public static final class NodesCommand extends QueryCommand {
        @Override
        void run() {
            show("/v1/nodes", answer -> NodesView.print(terminal, answer));
        }
    }

    @Command(name = "slots", description = "Shows the slot map, or the owner of one slot or key.")
    public static final class SlotsCommand extends QueryCommand {
        @Parameters(
                arity = "0..1",
                paramLabel = "SLOT",
                converter = SlotConverter.class,
                description = "Slot, 0 to 16383. Default: the whole slot map.")
        Integer slot;

        @Option(names = "--key", paramLabel = "KEY", description = "Shows the slot, shard and primary of this key.")
        String key;

        @Override
        void run() {
            refuseCombination(slot != null && key != null, "SLOT " + slot + " and --key");
            if (slot != null) {
                show("/v1/slots/" + slot, this::printOne);
            } else if (key != null) {
                show("/v1/keys/" + CoordinatorClient.segment(key), this::printOne);
            } else {
                print(this::slotMap, this::printMap);
            }
        }

        /** Clients read groups from the slot map too, so only the request for one slot returns the refusal. */
        private String slotMap() {
            String map = client.get("/v1/slots");
            return StatusView.hasGroups(Json.parse(map)) ? client.get("/v1/slots/0") : map;
        }

        private void printMap(JsonNode map) {
            Table table = new Table("SHARD", "STATE", "EPOCH>", "SLOTS", "COUNT>", "PRIMARY", "REPLICAS");
            Json.elements(map.path("shards"))
                    .forEach(shard -> table.row(
                            Cell.of(Json.text(shard.path("id"))),
                            StatusView.state(shard),
                            Cell.of(Json.text(shard.path("epoch"))),
                            Cell.of(Json.slots(shard.path("slots"))),
                            Cell.of(Json.slotCount(shard.path("slots"))),
                            Cell.of(Json.address(shard.path("primary"))),
                            StatusView.replicas(shard)));
            terminal.block("version " + Json.text(map.path("version")) + "\n" + table.render(terminal.ansi())
                    + StatusView.replication(terminal, map));
        }

        private void printOne(JsonNode answer) {
            JsonNode shard = answer.path("shard");
            Table table = new Table("SLOT>", "SHARD", "PRIMARY", "NODE", "REPLICAS");
            table.row(
                    Cell.of(Json.text(answer.path("slot"))),
                    Cell.of(shard.isObject() ? Json.text(shard.path("id")) : Json.text(shard)),
                    Cell.of(Json.address(answer.path("primary"))),
                    Cell.of(Json.shortId(answer.path("primary")), Style.FAINT),
                    StatusView.replicas(answer));
            terminal.block(table.render(terminal.ansi()));
        }

        /** Parses a slot number. */
        static final class SlotConverter implements ITypeConverter<Integer> {
            @Override
            public Integer convert(String value) {
                if (!value.matches("\\d{1,5}") || Integer.parseInt(value) > 16_383) {
                    throw new TypeConversionException("'" + value + "' is not a slot: slots are 0 to 16383");
                }
                return Integer.valueOf(value);
            }
        }
    }

    @Command(name = "placement", description = "Shows how the loss of each zone and each host would affect the shards.")
    public static final class PlacementCommand extends QueryCommand {
        @Override
        void run() {
            show("/v1/placement", this::printLosses);
        }

        private void printLosses(JsonNode answer) {
            Table table = new Table("IF LOST", "SHARD", "THEN", "NODES LEFT", "DOWN ALREADY");
            for (JsonNode loss : answer.path("losses")) {
                String lost = Json.text(loss.path("domain")) + " " + Json.text(loss.path("name"));
                for (JsonNode shard : loss.path("shards")) {
                    String effect = Json.text(shard.path("effect"));
                    if (!effect.equals("untouched")) {
                        table.row(
                                Cell.of(lost),
                                Cell.of(Json.text(shard.path("shard"))),
                                Cell.of(effect, effect.equals("lost") ? Style.BAD : Style.PLAIN),
                                Cell.of(addresses(shard.path("left"))),
                                Cell.of(addresses(shard.path("down")), Style.WARNING));
                    }
                }
            }
            terminal.block(table.isEmpty() ? "There are no shards yet.\n" : table.render(terminal.ansi()));
        }

        private static String addresses(JsonNode nodes) {
            return Json.elements(nodes).map(Json::text).collect(Collectors.joining(", "));
        }
    }

    @Command(
            name = "history",
            description = "Lists recent events, newest last, with their reason, phase durations and lost writes.")
    public static final class HistoryCommand extends QueryCommand {
        private static final int DEFAULT_LIMIT = 20;
        private static final int MAX_LIMIT = 1000;

        @Option(
                names = "--limit",
                paramLabel = "N",
                converter = CountConverter.Entries.class,
                description = "Number of events, 1 to 1000. Default: 20, or 1000 with --since.")
        Integer limit;

        @Option(
                names = "--since",
                paramLabel = "TIME",
                converter = SinceConverter.class,
                description =
                        "Only the events since then: a duration such as 2h, or a time such as 2027-01-05, 2027-01-05T14:30 or"
                                + " 2027-01-05T14:30Z. Without an offset, it is local time.")
        Instant since;

        @Mixin
        GroupOption group;

        @Override
        void run() {
            int count = Objects.requireNonNullElse(limit, since == null ? DEFAULT_LIMIT : MAX_LIMIT);
            String query =
                    "?limit=" + count + (since == null ? "" : "&fromMillis=" + Math.max(0, since.toEpochMilli()));
            show(group.path("/v1/history" + query), answer -> HistoryView.print(terminal, answer));
        }

        /** Converts a duration before now, a date, or a time with or without an offset. */
        static final class SinceConverter implements ITypeConverter<Instant> {
            private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder()
                    .appendPattern("uuuu-MM-dd[['T'][ ]HH:mm[:ss]][XXX]")
                    .parseDefaulting(ChronoField.HOUR_OF_DAY, 0)
                    .toFormatter(Locale.ROOT)
                    .withZone(ZoneId.systemDefault());

            @Override
            public Instant convert(String text) {
                try {
                    return text.matches("[0-9]+[a-z]+")
                            ? Instant.now().minus(new DurationConverter.UpToAYear().convert(text))
                            : TIME.parse(text, Instant::from);
                } catch (DateTimeParseException e) {
                    throw new TypeConversionException(
                            "'" + text + "' is not a time: use a duration such as 2h, or 2027-01-05T14:30");
                }
            }
        }
    }

    @Command(
            name = "watch",
            description = "Prints each slot map change until Ctrl-C. With -o json, prints one frame per line.")
    public static final class WatchCommand extends QueryCommand {
        @Option(
                names = "--since",
                paramLabel = "VERSION",
                defaultValue = "-1",
                description = "Replays the retained changes after this version first; -1 starts with a snapshot."
                        + " Default: ${DEFAULT-VALUE}.")
        long since;

        @Override
        void run() {
            require(since >= -1, "--since is " + since + "; it must be a version (0 or higher), or -1 for a snapshot.");
            new SlotMapFollower(client, since, terminal::message).follow(this::printFrame, terminal.out()::checkError);
        }

        private void printFrame(JsonNode frame, String text) {
            if (output.json()) {
                terminal.line(text);
            } else {
                terminal.block(ChangeView.lines(terminal, frame));
            }
        }
    }
}
