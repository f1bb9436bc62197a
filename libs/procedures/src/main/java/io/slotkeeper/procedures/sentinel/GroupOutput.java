package io.slotkeeper.procedures.sentinel;

import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The output of a takeover or release: either each step as text, or one JSON object at the end.
 *
 * @param json whether the user has selected JSON
 */
public record GroupOutput(Terminal terminal, boolean json) {
    /** Prints a step, unless the output is JSON. */
    public void step(String text) {
        if (!json) {
            terminal.line(text);
        }
    }

    void warn(String text) {
        terminal.message("Warning: " + text);
    }

    /** Prints the outcome. The details appear only in JSON, because the steps have shown them as text. */
    void result(String text, boolean dryRun, Map<String, Object> details) {
        Map<String, Object> result = new LinkedHashMap<>();
        result.put("text", text);
        result.put("dryRun", dryRun);
        result.putAll(details);
        terminal.line(json ? Json.write(result) : text);
    }
}
