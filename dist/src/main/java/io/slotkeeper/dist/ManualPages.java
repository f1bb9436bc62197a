package io.slotkeeper.dist;

import io.slotkeeper.commandline.ExitCode;
import java.util.List;

/** Generates section 1 manual pages from the commands' help texts. */
final class ManualPages {
    private ManualPages() {}

    /** Returns the page for {@code slotkeeper} itself, with one line per command. */
    static String overview(List<CommandHelp> all, String version) {
        StringBuilder page = head("slotkeeper", "Control plane for sharded Redis", version);
        page.append(".SH SYNOPSIS\n.B slotkeeper\n.I COMMAND\n[flags]\n.SH COMMANDS\n");
        all.forEach(command -> page.append(".TP\n.B ")
                .append(escape(command.name()))
                .append('\n')
                .append(escape(command.summary()))
                .append(".\n"));
        return end(page, "slotkeeper-coordinator(1), slotkeeper-agent(1), redis-server(1)");
    }

    static String of(CommandHelp command, String version) {
        StringBuilder page = head(file(command), command.summary(), version);
        page.append(".SH SYNOPSIS\n.B slotkeeper ")
                .append(escape(command.name()))
                .append("\n[flags]\n");
        command.parameters()
                .forEach(parameter ->
                        page.append(".I ").append(escape(parameter)).append('\n'));
        page.append(".SH DESCRIPTION\n").append(escape(command.text())).append("\n.SH OPTIONS\n");
        for (CommandHelp.Flag flag : command.flags()) {
            page.append(".TP\n.B ")
                    .append(escape(String.join(", ", flag.names())))
                    .append(flag.value().isEmpty() ? "" : " " + escape(flag.value()))
                    .append('\n')
                    .append(escape(flag.text()))
                    .append('\n');
        }
        return end(page, "slotkeeper(1)");
    }

    /** Returns the name of a command's page, without the section. */
    static String file(CommandHelp command) {
        return "slotkeeper-" + command.name().replace(' ', '-');
    }

    private static StringBuilder head(String name, String text, String version) {
        return new StringBuilder(".TH ")
                .append(name.toUpperCase(java.util.Locale.ROOT))
                .append(" 1 \"\" \"Slotkeeper ")
                .append(version)
                .append("\"\n.SH NAME\n")
                .append(escape(name))
                .append(" \\- ")
                .append(escape(text))
                .append('\n');
    }

    private static String end(StringBuilder page, String seeAlso) {
        page.append(".SH EXIT STATUS\n");
        for (ExitCode code : ExitCode.values()) {
            page.append(".TP\n.B ")
                    .append(code.code())
                    .append('\n')
                    .append(escape(code.text()))
                    .append('\n');
        }
        return page.append(".SH SEE ALSO\n")
                .append(escape(seeAlso))
                .append('\n')
                .toString();
    }

    /** Escapes text for roff, which treats a line that starts with a dot or a quote as a request. */
    private static String escape(String text) {
        String escaped = text.replace("\\", "\\e").replace("-", "\\-");
        return escaped.startsWith(".") || escaped.startsWith("'") ? "\\&" + escaped : escaped;
    }
}
