package io.slotkeeper.dist;

import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/** Generates shell completion scripts for commands, flags and file names. */
final class Completion {
    private Completion() {}

    static String bash(List<CommandHelp> all) {
        return """
                # Completion of slotkeeper for bash; generated from its commands.
                _slotkeeper() {
                  local word=${COMP_WORDS[COMP_CWORD]} words=
                  case "${COMP_WORDS[COMP_CWORD - 1]}" in
                    %s)
                      mapfile -t COMPREPLY < <(compgen -f -- "$word")
                      return
                      ;;
                  esac
                  if [ "$COMP_CWORD" -eq 1 ]; then
                    words="%s"
                  else
                    case "${COMP_WORDS[1]} ${COMP_WORDS[2]}" in
                %s    esac
                  fi
                  mapfile -t COMPREPLY < <(compgen -W "$words" -- "$word")
                }
                complete -o bashdefault -F _slotkeeper slotkeeper
                """.formatted(fileFlags(all), firstWords(all), cases(all, "      %s) words=\"%s\" ;;\n"));
    }

    static String zsh(List<CommandHelp> all) {
        return """
                #compdef slotkeeper
                # Generated from the commands.
                local -a words_here
                case "$words[CURRENT-1]" in
                  %s) _files; return ;;
                esac
                if (( CURRENT == 2 )); then
                  words_here=(%s)
                else
                  case "$words[2] $words[3]" in
                %s  esac
                fi
                compadd -- $words_here
                """.formatted(fileFlags(all), firstWords(all), cases(all, "    %s) words_here=(%s) ;;\n"));
    }

    static String fish(List<CommandHelp> all) {
        StringBuilder script = new StringBuilder("# Generated from the commands.\ncomplete -c slotkeeper -f\n");
        String line = "complete -c slotkeeper -n '%s' %s -d %s\n";
        for (CommandHelp command : all) {
            List<String> words = List.of(command.name().split(" ", 2));
            List<String> seen = words.stream()
                    .map(word -> "__fish_seen_subcommand_from " + word)
                    .toList();
            script.append(line.formatted(
                    words.size() == 1 ? "__fish_use_subcommand" : seen.getFirst(),
                    "-a " + words.getLast(),
                    quoted(command.summary())));
            for (CommandHelp.Flag flag : command.flags()) {
                String value = flag.isFile() ? " -r -F" : flag.value().isEmpty() ? "" : " -x";
                script.append(line.formatted(
                        String.join("; and ", seen),
                        "-l " + flag.longest().substring(2) + value,
                        quoted(CommandHelp.firstSentence(flag.text()))));
            }
        }
        return script.toString();
    }

    private static String quoted(String text) {
        return "'" + text.replace("\\", "\\\\").replace("'", "\\'") + "'";
    }

    private static String firstWords(List<CommandHelp> all) {
        return all.stream()
                .map(command -> command.name().split(" ", 2)[0])
                .distinct()
                .collect(Collectors.joining(" "));
    }

    /** Formats the pattern and the completions of each command. A one-word command matches any second word, so those come last. */
    private static String cases(List<CommandHelp> all, String format) {
        return all.stream()
                .sorted(Comparator.comparing(command -> !command.name().contains(" ")))
                .map(command -> format.formatted(
                        "\"" + command.name() + (command.name().contains(" ") ? "\"" : "\"\" \"*"),
                        command.completions(all).collect(Collectors.joining(" "))))
                .collect(Collectors.joining());
    }

    private static String fileFlags(List<CommandHelp> all) {
        return all.stream()
                .flatMap(command -> command.flags().stream())
                .filter(CommandHelp.Flag::isFile)
                .map(CommandHelp.Flag::longest)
                .distinct()
                .sorted()
                .collect(Collectors.joining("|"));
    }
}
