package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Style;
import io.slotkeeper.commandline.Terminal;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;

/** Formats frames of the slot map stream as text, with one line per changed shard. */
public final class ChangeView {
    private static final DateTimeFormatter TIME = DateTimeFormatter.ofPattern("HH:mm:ss.SSS");

    // The widths fit the longest common values, so that lines align and stay within 100 columns.
    private static final int VERSION_WIDTH = 5;
    private static final int CAUSE_WIDTH = 20;
    private static final int STATE_WIDTH = 14;

    private ChangeView() {}

    /** Returns the lines for a frame, each ending with a line break. The timestamp is the frame's arrival time. */
    public static String lines(Terminal terminal, JsonNode frame) {
        String type = Json.text(frame.path("type"));
        if (!type.equals("snapshot") && !type.equals("change")) {
            return "";
        }
        String cause = type.equals("change") ? Json.text(frame.path("cause")) : type;
        String head = TIME.format(LocalTime.now(ZoneId.systemDefault())) + "  "
                + terminal.paint(Style.HEADING, pad("v" + Json.text(frame.path("version")), VERSION_WIDTH)) + "  "
                + terminal.paint(cause.equals("snapshot") ? Style.FAINT : Style.WARNING, pad(cause, CAUSE_WIDTH));
        StringBuilder out = new StringBuilder();
        frame.path("shards").forEach(shard -> out.append(head + "  " + shard(terminal, shard) + "\n"));
        frame.path("removedShards").forEach(id -> out.append(head + "  " + Json.text(id) + " removed\n"));
        return out.isEmpty() ? head.stripTrailing() + "\n" : out.toString();
    }

    private static String shard(Terminal terminal, JsonNode shard) {
        var state = StatusView.state(shard);
        return String.format(
                Locale.ROOT,
                "%-4s %s  epoch %s  primary %s",
                Json.text(shard.path("id")),
                terminal.paint(state.style(), pad(state.text(), STATE_WIDTH)),
                Json.text(shard.path("epoch")),
                Json.address(shard.path("primary")));
    }

    private static String pad(String text, int width) {
        return String.format(Locale.ROOT, "%-" + width + "s", text);
    }
}
