package io.slotkeeper.cli.setup.host;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The directives of a server's config file and of the files that it includes.
 *
 * @param text the main file, with one character per byte; empty if it does not exist
 * @param directives the words of each directive in order, with the name in lower case
 */
public record ServerConfig(String text, List<List<String>> directives) {
    private static final Pattern WORD = Pattern.compile("\"((?:[^\"\\\\]|\\\\.)*+)\"|'([^']*)'|(\\S+)");
    private static final int MAX_INCLUDE_DEPTH = 8;

    public static ServerConfig read(Machine machine, String name) throws IOException {
        Path file = machine.path(name);
        String text = Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "";
        return of(machine, text);
    }

    public static ServerConfig of(Machine machine, String text) throws IOException {
        return new ServerConfig(text, parse(machine, text, 0));
    }

    private static List<List<String>> parse(Machine machine, String text, int depth) throws IOException {
        List<List<String>> directives = new ArrayList<>();
        for (String line : text.lines().map(String::strip).toList()) {
            List<String> words = line.startsWith("#") ? List.of() : words(line);
            if (words.size() == 2 && words.get(0).equals("include")) {
                if (depth == MAX_INCLUDE_DEPTH || !words.get(1).startsWith("/")) {
                    throw new IOException("cannot follow `include " + words.get(1)
                            + "`; it must be an absolute path without a cycle");
                }
                for (Path included : matches(machine.path(words.get(1)))) {
                    directives.addAll(
                            parse(machine, Files.readString(included, StandardCharsets.ISO_8859_1), depth + 1));
                }
            } else if (words.size() > 1) {
                directives.add(words);
            }
        }
        return directives;
    }

    private static List<Path> matches(Path pattern) throws IOException {
        List<Path> files = new ArrayList<>();
        if (Files.isDirectory(pattern.getParent())) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(
                    pattern.getParent(), pattern.getFileName().toString())) {
                found.forEach(files::add);
            }
        }
        return files.stream().sorted().toList();
    }

    private static List<String> words(String line) {
        List<String> words = new ArrayList<>();
        for (Matcher word = WORD.matcher(line); word.find(); ) {
            String text = word.group(1) != null
                    ? word.group(1).replaceAll("\\\\(.)", "$1")
                    : word.group(2) != null ? word.group(2) : word.group(3);
            words.add(words.isEmpty() ? currentName(text) : text);
        }
        return words;
    }

    /** Valkey's CONFIG REWRITE writes {@code primaryauth} in place of {@code masterauth}. */
    private static String currentName(String name) {
        return name.toLowerCase(Locale.ROOT).replace("slave", "replica").replace("primaryauth", "masterauth");
    }

    /** Returns the arguments of the last directive with this name, separated by spaces. */
    public Optional<String> value(String name) {
        return directives.stream()
                .filter(words -> words.get(0).equals(name))
                .reduce((first, second) -> second)
                .map(words -> String.join(" ", words.subList(1, words.size())));
    }

    public boolean isEnabled(String name) {
        return value(name).filter("yes"::equalsIgnoreCase).isPresent();
    }

    /** Returns the new names of commands by their original names in upper case. A disabled command has an empty name. */
    public Map<String, String> renamedCommands() {
        Map<String, String> names = new TreeMap<>();
        directives.stream()
                .filter(words -> words.size() == 3 && words.get(0).equals("rename-command"))
                .forEach(words -> names.put(words.get(1).toUpperCase(Locale.ROOT), words.get(2)));
        return names;
    }

    /** Returns whether ACL rules define the default user, in which case the server ignores {@code requirepass}. */
    boolean definesDefaultUser() {
        return value("aclfile").filter(file -> !file.isEmpty()).isPresent()
                || directives.stream().anyMatch(words -> words.subList(0, 2).equals(List.of("user", "default")));
    }

    @Override
    public String toString() {
        return "ServerConfig[" + directives.size() + " directives]";
    }
}
