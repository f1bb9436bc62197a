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

/** {@code -o}: for people or for programs. */
public final class OutputOptions {
    /** Forms of output. */
    enum Format {
        HUMAN,
        JSON
    }

    @Option(
            names = {"-o", "--output"},
            paramLabel = "FORMAT",
            defaultValue = "human",
            converter = FormatConverter.class,
            description = "human: tables; json: the body of the coordinator's answer as it is."
                    + " Default: ${DEFAULT-VALUE}.")
    Format format;

    public boolean json() {
        return format == Format.JSON;
    }

    /** Gets an answer and prints it in the form wanted; a problem document is printed as well when JSON is wanted. */
    void print(Terminal terminal, Supplier<String> answer, BiConsumer<Terminal, JsonNode> human) {
        show(terminal, ask(terminal, answer), human);
    }

    /** Gets an answer; prints only a problem document, and that when JSON is wanted. */
    <T> T ask(Terminal terminal, Supplier<T> answer) {
        try {
            return answer.get();
        } catch (ProblemException e) {
            if (json()) {
                terminal.line(e.body().stripTrailing());
            }
            throw new CommandFailure(e.exitCode(), e.getMessage(), e);
        }
    }

    /** Prints an answer in the form wanted. */
    void show(Terminal terminal, String body, BiConsumer<Terminal, JsonNode> human) {
        if (json()) {
            terminal.line(body.stripTrailing());
        } else {
            human.accept(terminal, Json.parse(body));
        }
    }

    /** Names of formats in lower case. */
    static final class FormatConverter implements ITypeConverter<Format> {
        @Override
        public Format convert(String value) {
            return switch (value.toLowerCase(Locale.ROOT)) {
                case "human" -> Format.HUMAN;
                case "json" -> Format.JSON;
                default ->
                    throw new TypeConversionException("'" + value + "' is not a form of output: use human or json");
            };
        }
    }
}
