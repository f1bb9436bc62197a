package io.slotkeeper.cli.setup.inventory;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.util.stream.Collectors;

/** Parses one YAML document without duplicate keys. */
final class YamlText {
    private YamlText() {}

    static Field parse(String file, String text) {
        ObjectMapper mapper = new ObjectMapper(new YAMLFactory())
                .enable(JsonParser.Feature.STRICT_DUPLICATE_DETECTION)
                .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS);
        try {
            // Text copied from web pages may contain non-breaking spaces.
            return new Field(file, "", mapper.readTree(text.replace('\u00A0', ' ')));
        } catch (JsonProcessingException e) {
            // The parser's indented lines quote the file.
            String reason = e.getOriginalMessage()
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith(" "))
                    .collect(Collectors.joining(": "));
            int line = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
            throw new CommandFailure(
                    ExitCode.USAGE,
                    file + ":" + line + ": invalid YAML: "
                            + (reason.startsWith("Trailing token") ? "the file must contain only one document" : reason)
                            + ".",
                    e);
        }
    }
}
