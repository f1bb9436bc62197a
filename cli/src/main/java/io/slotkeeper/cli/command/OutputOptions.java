package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.commandline.Terminal;
import java.util.Locale;
import java.util.function.Consumer;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.Option;
import picocli.CommandLine.TypeConversionException;

/** The {@code --output} flag, which selects tables or JSON. */
public final class OutputOptions {
    /** The output formats. */
    enum Format {
        HUMAN,
        JSON
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "human",
            converter = FormatConverter.class,
            description = "human (tables) or json. Default: ${DEFAULT-VALUE}.")
    Format format;

    public boolean json() {
        return format == Format.JSON;
    }

    /** Prints a response in the selected format. */
    void show(Terminal terminal, String body, Consumer<JsonNode> human) {
        if (json()) {
            terminal.line(body.stripTrailing());
        } else {
            human.accept(Json.parse(body));
        }
    }

    /** Parses a format name, ignoring case. */
    static final class FormatConverter implements ITypeConverter<Format> {
        @Override
        public Format convert(String value) {
            return switch (value.toLowerCase(Locale.ROOT)) {
                case "human" -> Format.HUMAN;
                case "json" -> Format.JSON;
                default ->
                    throw new TypeConversionException("'" + value + "' is not an output format: use human or json");
            };
        }
    }
}
