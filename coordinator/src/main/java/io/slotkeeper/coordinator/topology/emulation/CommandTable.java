package io.slotkeeper.coordinator.topology.emulation;

import io.slotkeeper.resp.Reply;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** The table of Redis commands and their key positions. Immutable. */
public final class CommandTable {
    private static final int FIELDS = 6;

    private final Map<String, Command> commands;

    /**
     * The description of one command, as in the reply to {@code COMMAND}.
     *
     * @param name the name in lower case
     * @param arity the number of arguments including the name; a negative value is a minimum
     * @param flags the flags as Redis names them
     * @param first the position of the first key; 0 if the command has no keys, or if {@code movable} locates them
     * @param last the position of the last key; a negative value counts from the end
     * @param step the distance between two keys
     * @param movable empty, {@code count:N} or {@code after:WORD}
     */
    record Command(String name, int arity, List<String> flags, int first, int last, int step, String movable) {
        Reply describe() {
            return Reply.items(
                    Reply.text(name),
                    Reply.number(arity),
                    new Reply.ArrayReply(
                            flags.stream().<Reply>map(Reply.Status::new).toList()),
                    Reply.number(first),
                    Reply.number(last),
                    Reply.number(step));
        }
    }

    private CommandTable(Map<String, Command> commands) {
        this.commands = Collections.unmodifiableMap(commands);
    }

    /**
     * Parses a table with one command per line and spaces between the fields. Lines that start with {@code #} are
     * ignored.
     *
     * @throws IllegalArgumentException if a line is not a valid command description
     */
    public static CommandTable parse(String text) {
        Map<String, Command> commands = new TreeMap<>();
        text.lines().filter(line -> !line.isBlank() && !line.startsWith("#")).forEach(line -> {
            Command command = command(line.split(" ", -1));
            commands.put(command.name(), command);
        });
        return new CommandTable(commands);
    }

    private static Command command(String[] fields) {
        if (fields.length < FIELDS) {
            throw new IllegalArgumentException("'" + String.join(" ", fields) + "' is not a valid command description");
        }
        return new Command(
                fields[0],
                Integer.parseInt(fields[1]),
                fields[2].equals("-") ? List.of() : List.of(fields[2].split(",", -1)),
                Integer.parseInt(fields[3]),
                Integer.parseInt(fields[4]),
                Integer.parseInt(fields[5]),
                fields.length > FIELDS ? fields[FIELDS] : "");
    }

    /** Answers {@code COMMAND} and its subcommands. */
    Reply answer(TopologyCommand query) {
        List<String> arguments = query.words().stream().skip(2).toList();
        return switch (query.keyword(1)) {
            case "" ->
                new Reply.ArrayReply(
                        commands.values().stream().map(Command::describe).toList());
            case "count" -> Reply.number(commands.size());
            case "list" -> Reply.texts(List.copyOf(commands.keySet()));
            case "info" ->
                new Reply.ArrayReply(arguments.stream()
                        .map(name -> named(name).map(Command::describe).orElse(Reply.NIL))
                        .toList());
            case "docs" -> Reply.fields();
            case "getkeys" ->
                arguments.isEmpty() ? ClientSession.wrongArity("command|getkeys") : Reply.texts(keysOf(arguments));
            default ->
                Reply.error(
                        "ERR unknown subcommand '" + query.keyword(1) + "'. Try COMMAND COUNT, LIST, INFO or GETKEYS.");
        };
    }

    Optional<Command> named(String name) {
        return Optional.ofNullable(commands.get(name.toLowerCase(Locale.ROOT)));
    }

    /** Returns the keys of a command, as far as its arguments identify them. */
    public List<String> keysOf(List<String> words) {
        return keyPositions(words).mapToObj(words::get).toList();
    }

    /**
     * Returns the positions of a command's keys. An unknown command is assumed to come from a module or a later Redis
     * version, and to have its key as the first argument.
     */
    IntStream keyPositions(List<String> words) {
        Optional<Command> known = named(words.get(0));
        if (known.isEmpty()) {
            return IntStream.range(1, Math.min(2, words.size()));
        }
        Command command = known.get();
        if (command.movable().startsWith("count:")) {
            return counted(words, Integer.parseInt(command.movable().substring("count:".length())));
        }
        if (command.movable().startsWith("after:")) {
            return following(words, command.movable().substring("after:".length()));
        }
        return command.first() == 0 ? IntStream.empty() : ranged(words, command);
    }

    private static IntStream ranged(List<String> words, Command command) {
        int last = command.last() < 0 ? words.size() + command.last() : Math.min(command.last(), words.size() - 1);
        return IntStream.iterate(command.first(), i -> i <= last, i -> i + command.step());
    }

    private static IntStream counted(List<String> words, int position) {
        if (position >= words.size() || !words.get(position).matches("\\d{1,9}")) {
            return IntStream.empty();
        }
        int first = position + 1;
        return IntStream.range(first, Math.min(words.size(), first + Integer.parseInt(words.get(position))));
    }

    private static IntStream following(List<String> words, String marker) {
        for (int i = 1; i < words.size(); i++) {
            if (words.get(i).equalsIgnoreCase(marker)) {
                return IntStream.range(i + 1, i + 1 + (words.size() - i - 1) / 2);
            }
        }
        return IntStream.empty();
    }
}
