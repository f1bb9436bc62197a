package io.slotkeeper.cli.setup.inventory;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.representer.Representer;
import org.yaml.snakeyaml.resolver.Resolver;

/** Reads and writes one YAML document without duplicate keys. Every value is text, because YAML would read the port 06370 as octal. */
final class YamlText {
    private static final int MAX_ALIASES = 1000;

    private YamlText() {}

    static Field parse(String file, String text) {
        try {
            // Text copied from web pages may contain non-breaking spaces.
            Object document = yaml().load(text.replace('\u00A0', ' '));
            ObjectMapper json = new ObjectMapper();
            // Writing the text detects an alias that contains itself.
            return new Field(
                    file,
                    "",
                    document == null ? MissingNode.getInstance() : json.readTree(json.writeValueAsString(document)));
        } catch (MarkedYAMLException e) {
            String context = e.getContext() == null ? "" : e.getContext() + ": ";
            throw invalid(file + ":" + (e.getProblemMark().getLine() + 1), context + e.getProblem(), e);
        } catch (YAMLException | JsonProcessingException e) {
            throw invalid(file, e.getMessage().lines().findFirst().orElse(""), e);
        }
    }

    static String format(JsonNode document) {
        return yaml().dump(new ObjectMapper().convertValue(document, Object.class));
    }

    private static Yaml yaml() {
        LoaderOptions reading = new LoaderOptions();
        reading.setAllowDuplicateKeys(false);
        reading.setMaxAliasesForCollections(MAX_ALIASES);
        DumperOptions writing = new DumperOptions();
        writing.setSplitLines(false);
        return new Yaml(new SafeConstructor(reading), new Representer(writing), writing, reading, new Resolver() {
            @Override
            protected void addImplicitResolvers() {
                addImplicitResolver(Tag.MERGE, MERGE, "<");
            }
        });
    }

    private static CommandFailure invalid(String place, String reason, Exception cause) {
        return new CommandFailure(ExitCode.USAGE, place + ": invalid YAML: " + reason + ".", cause);
    }
}
