package io.slotkeeper.dist;

import io.slotkeeper.commandline.ExitCode;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Generates section 1 manual pages from the commands' help texts. */
final class ManualPages {
    private ManualPages() {}

    /** Returns the page for {@code slotkeeper} itself, with one line per command. */
    static String overview(List<CommandHelp> all, String version) {
        String body = ".SH SYNOPSIS\n.B slotkeeper\n.I COMMAND\n[flags]\n.SH COMMANDS\n"
                + all.stream()
                        .map(command -> item(command.name(), command.summary() + "."))
                        .collect(Collectors.joining());
        return page(
                "slotkeeper",
                "Control plane for sharded Redis",
                version,
                body,
                "slotkeeper-coordinator(1), slotkeeper-agent(1), redis-server(1)");
    }

    static String of(CommandHelp command, String version) {
        StringBuilder body = new StringBuilder(".SH SYNOPSIS\n.B slotkeeper " + escape(command.name()) + "\n[flags]\n");
        command.parameters().forEach(parameter -> body.append(".I " + escape(parameter) + "\n"));
        body.append(".SH DESCRIPTION\n" + escape(command.text()) + "\n.SH OPTIONS\n");
        for (CommandHelp.Flag flag : command.flags()) {
            body.append(item((String.join(", ", flag.names()) + " " + flag.value()).strip(), flag.text()));
        }
        return page(file(command), command.summary(), version, body.toString(), "slotkeeper(1)");
    }

    /** Returns the name of a command's page, without the section. */
    static String file(CommandHelp command) {
        return "slotkeeper-" + command.name().replace(' ', '-');
    }

    private static String page(String name, String summary, String version, String body, String seeAlso) {
        return ".TH " + name.toUpperCase(Locale.ROOT) + " 1 \"\" \"Slotkeeper " + version + "\"\n.SH NAME\n"
                + escape(name) + " \\- " + escape(summary) + "\n" + body + ".SH EXIT STATUS\n"
                + Stream.of(ExitCode.values())
                        .map(code -> item(Integer.toString(code.code()), code.text()))
                        .collect(Collectors.joining())
                + ".SH SEE ALSO\n" + escape(seeAlso) + "\n";
    }

    private static String item(String term, String text) {
        return ".TP\n.B " + escape(term) + "\n" + escape(text) + "\n";
    }

    /** Escapes text for roff, which treats a line that starts with a dot or a quote as a request. */
    private static String escape(String text) {
        String escaped = text.replace("\\", "\\e").replace("-", "\\-");
        return escaped.startsWith(".") || escaped.startsWith("'") ? "\\&" + escaped : escaped;
    }
}
