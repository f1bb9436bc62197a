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
                """.formatted(
                fileFlags(all, "|"),
                firstWords(all),
                twoWordCommandsFirst(all)
                        .map(command -> "      \"" + command.name() + "\"" + wildcardSuffix(command) + ") words=\""
                                + command.completions(all).collect(Collectors.joining(" ")) + "\" ;;\n")
                        .collect(Collectors.joining()));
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
                """.formatted(
                fileFlags(all, "|"),
                firstWords(all),
                twoWordCommandsFirst(all)
                        .map(command -> "    \"" + command.name() + "\"" + wildcardSuffix(command) + ") words_here=("
                                + command.completions(all).collect(Collectors.joining(" ")) + ") ;;\n")
                        .collect(Collectors.joining()));
    }

    static String fish(List<CommandHelp> all) {
        StringBuilder script = new StringBuilder("# Generated from the commands.\ncomplete -c slotkeeper -f\n");
        for (CommandHelp command : all) {
            String[] words = command.name().split(" ", 2);
            String commandCondition =
                    words.length == 1 ? "__fish_use_subcommand" : "__fish_seen_subcommand_from " + words[0];
            script.append("complete -c slotkeeper -n '")
                    .append(commandCondition)
                    .append("' -a ")
                    .append(words[words.length - 1])
                    .append(" -d ")
                    .append(quoted(command.summary()))
                    .append('\n');
            String flagCondition = words.length == 1
                    ? "__fish_seen_subcommand_from " + words[0]
                    : "__fish_seen_subcommand_from " + words[0] + "; and __fish_seen_subcommand_from " + words[1];
            for (CommandHelp.Flag flag : command.flags()) {
                script.append("complete -c slotkeeper -n '")
                        .append(flagCondition)
                        .append("' -l ")
                        .append(flag.longest().substring(2))
                        .append(flag.isFile() ? " -r -F" : flag.value().isEmpty() ? "" : " -x")
                        .append(" -d ")
                        .append(quoted(CommandHelp.firstSentence(flag.text())))
                        .append('\n');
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

    /** Returns the pattern suffix that lets a one-word command match any second word. */
    private static String wildcardSuffix(CommandHelp command) {
        return command.name().contains(" ") ? "" : "\" \"*";
    }

    private static java.util.stream.Stream<CommandHelp> twoWordCommandsFirst(List<CommandHelp> all) {
        return all.stream()
                .sorted(Comparator.comparing(
                        (CommandHelp command) -> !command.name().contains(" ")));
    }

    private static String fileFlags(List<CommandHelp> all, String separator) {
        return all.stream()
                .flatMap(command -> command.flags().stream())
                .filter(CommandHelp.Flag::isFile)
                .map(CommandHelp.Flag::longest)
                .distinct()
                .sorted()
                .collect(Collectors.joining(separator));
    }
}
