package io.slotkeeper.bench;

import io.slotkeeper.bench.report.Report;
import io.slotkeeper.cli.config.ConstantConverter;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.commandline.Terminal;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Supplier;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** {@code -o}: results for people or for programs. */
final class OutputOption {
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
            description = "human: tables; json: one document. Default: ${DEFAULT-VALUE}.")
    Format format;

    @Spec(Spec.Target.MIXEE)
    private CommandSpec command;

    /**
     * Runs a measurement to its end, or until it is stopped, and shows what it has found.
     *
     * @param work gets the session that keeps its clusters, and who hears how far it is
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

    /** Shows a result in the form that is wanted. */
    void show(Terminal terminal, Supplier<String> json, Consumer<Terminal> tables) {
        if (format == Format.JSON) {
            terminal.line(json.get());
        } else {
            tables.accept(terminal);
        }
    }

    /** Names in lower case. */
    static final class FormatConverter extends ConstantConverter<Format> {
        FormatConverter() {
            super(Format.class, "is not a form of output");
        }
    }
}
