package io.slotkeeper.bench.transfer;

import io.slotkeeper.admin.Json;
import io.slotkeeper.bench.report.Distribution;
import io.slotkeeper.bench.report.Ratio;
import io.slotkeeper.bench.report.Report;
import io.slotkeeper.commandline.Cell;
import io.slotkeeper.commandline.Table;
import io.slotkeeper.commandline.Terminal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The results of all variants: Slotkeeper first, then the baseline. */
public final class TransferReport implements Report {
    private final String title;
    private final List<Variant> variants;
    private final List<String> notes;

    TransferReport(String title, List<Variant> variants, List<String> notes) {
        this.title = title;
        this.variants = List.copyOf(variants);
        this.notes = List.copyOf(notes);
    }

    /** Returns whether Slotkeeper transferred every key unchanged. */
    @Override
    public boolean clean() {
        return variants.get(0).wrong() == 0;
    }

    /** Prints the table. The last line is the ratio, if a baseline was measured. */
    @Override
    public void print(Terminal terminal) {
        terminal.line(title + "; latencies of clients in milliseconds, IDLE: p99 before");
        Table table = new Table("VARIANT", "SECONDS>", "KEYS>", "KEYS/S>", "IDLE>", "P50>", "P99>", "MAX>", "WRONG>");
        for (Variant variant : variants) {
            table.row(
                    Cell.of(variant.name()),
                    Cell.of(Ratio.text(variant.seconds())),
                    Cell.of(Long.toString(variant.keys())),
                    Cell.of(Long.toString(Math.round(variant.keysPerSecond()))),
                    Cell.of(Distribution.text(variant.idle().p99())),
                    Cell.of(Distribution.text(variant.busy().p50())),
                    Cell.of(Distribution.text(variant.busy().p99())),
                    Cell.of(Distribution.text(variant.busy().max())),
                    Cell.of(Long.toString(variant.wrong())));
        }
        terminal.block(table.render(terminal.ansi()));
        notes.forEach(terminal::line);
        if (variants.size() > 1) {
            terminal.line("ratio " + Ratio.text(ratio()));
        }
    }

    private double ratio() {
        return variants.get(0).keysPerSecond() / variants.get(1).keysPerSecond();
    }

    /** Returns the results as one JSON document. */
    @Override
    public String json() {
        List<Map<String, Object>> all = new ArrayList<>();
        for (Variant variant : variants) {
            Map<String, Object> json = new LinkedHashMap<>();
            json.put("name", variant.name());
            json.put("seconds", variant.seconds());
            json.put("keys", variant.keys());
            json.put("keysPerSecond", variant.keysPerSecond());
            json.put("idle", variant.idle().json());
            json.put("busy", variant.busy().json());
            json.put("wrong", variant.wrong());
            all.add(json);
        }
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("variants", all);
        json.put("notes", notes);
        if (variants.size() > 1) {
            json.put("ratio", ratio());
        }
        json.put("clean", clean());
        return Json.write(json);
    }
}
