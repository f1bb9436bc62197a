package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.resp.Reply;
import java.util.List;
import java.util.Locale;

/** Answers {@code COMMAND} and its subcommands from the command table. Stateless. */
final class CommandReplies {
    private CommandReplies() {}

    static Reply answer(List<String> words, CommandTable commands) {
        String subcommand = words.size() > 1 ? words.get(1).toLowerCase(Locale.ROOT) : "";
        return switch (subcommand) {
            case "" ->
                new Reply.ArrayReply(commands.all().stream()
                        .map(CommandTable.Command::describe)
                        .toList());
            case "count" -> Reply.number(commands.all().size());
            case "list" ->
                Reply.texts(
                        commands.all().stream().map(CommandTable.Command::name).toList());
            case "info" ->
                new Reply.ArrayReply(words.subList(2, words.size()).stream()
                        .map(commands::named)
                        .map(known -> known.map(CommandTable.Command::describe).orElse(Reply.NIL))
                        .toList());
            case "docs" -> Reply.fields();
            case "getkeys" ->
                words.size() > 2
                        ? Reply.texts(commands.keysOf(words.subList(2, words.size())))
                        : ClientSession.wrongArity("command|getkeys");
            default ->
                Reply.error("ERR unknown subcommand '" + subcommand + "'. Try COMMAND COUNT, LIST, INFO or GETKEYS.");
        };
    }
}
