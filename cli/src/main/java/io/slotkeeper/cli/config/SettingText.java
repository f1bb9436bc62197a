package io.slotkeeper.cli.config;

import java.util.Locale;
import java.util.regex.Pattern;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Normalizes values from files and the environment. It accepts surrounding whitespace, curly quotes, {@code yes} for
 * {@code true}, and lists separated by spaces. The flag's own converter rejects anything that is still invalid.
 */
final class SettingText {
    private static final Pattern QUOTED =
            Pattern.compile("[\u201C\u201D\u201E](.*)[\u201C\u201D]|[\u2018\u2019\u201A](.*)[\u2018\u2019]");
    private static final Pattern SEPARATOR = Pattern.compile("[,;\\s]+");

    private SettingText() {}

    static String normalize(OptionSpec option, String value) {
        String text = unquoted(value.strip());
        if (option.splitRegex() != null && !option.splitRegex().isEmpty()) {
            return SEPARATOR
                    .splitAsStream(text)
                    .map(SettingText::unquoted)
                    .filter(element -> !element.isEmpty())
                    .reduce((all, next) -> all + "," + next)
                    .orElse("");
        }
        return isBoolean(option) ? normalizeBoolean(text) : text;
    }

    private static String unquoted(String text) {
        var quoted = QUOTED.matcher(text);
        if (!quoted.matches()) {
            return text;
        }
        return (quoted.group(1) == null ? quoted.group(2) : quoted.group(1)).strip();
    }

    private static boolean isBoolean(OptionSpec option) {
        return option.type() == boolean.class || option.type() == Boolean.class;
    }

    private static String normalizeBoolean(String text) {
        return switch (text.toLowerCase(Locale.ROOT)) {
            case "true", "yes", "on", "y", "1" -> "true";
            case "false", "no", "off", "n", "0" -> "false";
            default -> text;
        };
    }
}
