package io.slotkeeper.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.Terminal;
import java.util.Locale;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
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

    /**
     * Sends a request and prints the response in the selected format. With JSON output, a problem document is printed
     * too.
     */
    void print(Terminal terminal, Supplier<String> request, BiConsumer<Terminal, JsonNode> human) {
        show(terminal, call(terminal, request), human);
    }

    /**
     * Sends a request and returns the response without printing it. With JSON output, a problem document is printed.
     */
    <T> T call(Terminal terminal, Supplier<T> request) {
        try {
            return request.get();
        } catch (ProblemException e) {
            throw reported(terminal, e);
        }
    }

    /** Runs requests that print their own result. With JSON output, a problem document is printed. */
    void run(Terminal terminal, Runnable requests) {
        try {
            requests.run();
        } catch (ProblemException e) {
            throw reported(terminal, e);
        }
    }

    private CommandFailure reported(Terminal terminal, ProblemException problem) {
        if (json()) {
            terminal.line(problem.body().stripTrailing());
        }
        return new CommandFailure(problem.exitCode(), problem.getMessage(), problem);
    }

    /** Prints a response in the selected format. */
    void show(Terminal terminal, String body, BiConsumer<Terminal, JsonNode> human) {
        if (json()) {
            terminal.line(body.stripTrailing());
        } else {
            human.accept(terminal, Json.parse(body));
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
