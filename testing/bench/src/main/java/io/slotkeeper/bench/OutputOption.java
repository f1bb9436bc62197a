package io.slotkeeper.bench;

import io.slotkeeper.bench.report.Report;
import io.slotkeeper.cli.config.EnumConverter;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** The {@code -o} option, which selects tables or JSON. */
final class OutputOption {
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
            description = "human: tables; json: one document. Default: ${DEFAULT-VALUE}.")
    Format format;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /**
     * Runs a benchmark until it completes or is stopped, and prints its report.
     *
     * @param work the benchmark; it receives the session that owns its clusters, and a consumer for progress messages
     * @return the exit code
     */
    Integer measure(BiFunction<BenchSession, Consumer<String>, Report> work) {
        Terminal terminal = Terminal.of(command);
        return new BenchSession()
                .run(session -> {
                    Report report = work.apply(session, terminal::message);
                    show(terminal, report::json, report::print);
                    return report.clean() ? ExitCode.OK : ExitCode.FAILED;
                })
                .code();
    }

    /** Prints a result in the selected format. */
    void show(Terminal terminal, Supplier<String> json, Consumer<Terminal> tables) {
        if (format == Format.JSON) {
            terminal.line(json.get());
        } else {
            tables.accept(terminal);
        }
    }

    /** Converts lower-case format names. */
    static final class FormatConverter extends EnumConverter<Format> {
        FormatConverter() {
            super(Format.class, "is not an output format");
        }
    }
}
