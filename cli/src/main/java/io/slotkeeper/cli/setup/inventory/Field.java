package io.slotkeeper.cli.setup.inventory;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.cli.config.NearestName;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;

/**
 * A value of the inventory. Every accessor throws a {@link CommandFailure} that names the file and the path of an invalid value.
 *
 * @param path the keys that lead to the value, such as {@code hosts.db1.zone}
 */
record Field(String file, String path, JsonNode value) {
    boolean isSet() {
        return !value.isMissingNode();
    }

    Field get(String key) {
        return new Field(file, path.isEmpty() ? key : path + "." + key, value.path(key));
    }

    /** Requires a mapping with no other keys than these. */
    Field withKeys(String... known) {
        for (String key : entries("the keys " + String.join(", ", known)).keySet()) {
            if (!List.of(known).contains(key)) {
                throw error("has the unknown key \"" + key + "\". " + suggestion(key, List.of(known)));
            }
        }
        return this;
    }

    /** Returns the entries of a mapping that is not empty, in the order of the file. */
    Map<String, Field> entries(String expected) {
        if (!value.isObject() || value.isEmpty()) {
            throw invalid("a mapping with " + expected);
        }
        Map<String, Field> entries = new LinkedHashMap<>();
        value.fieldNames().forEachRemaining(key -> entries.put(key, get(key)));
        return entries;
    }

    /** Returns the elements of a list that is not empty. A single value counts as a list. */
    List<Field> elements(String expected) {
        if (value.isValueNode() && !value.isNull()) {
            return List.of(this);
        }
        if (!value.isArray() || value.isEmpty()) {
            throw invalid("a list of " + expected);
        }
        List<Field> elements = new ArrayList<>();
        value.forEach(element -> elements.add(new Field(file, path, element)));
        return elements;
    }

    String text(Pattern pattern, String expected) {
        if (!value.isValueNode()
                || value.isNull()
                || !pattern.matcher(value.asText()).matches()) {
            throw invalid(expected);
        }
        return value.asText();
    }

    int number(int min, int max) {
        String expected = "a number from " + min + " to " + max;
        int number = Integer.parseInt(text(Pattern.compile("[0-9]{1,9}"), expected));
        if (number < min || number > max) {
            throw invalid(expected);
        }
        return number;
    }

    Optional<String> optionalText(Pattern pattern, String expected) {
        return isSet() ? Optional.of(text(pattern, expected)) : Optional.empty();
    }

    OptionalInt optionalNumber(int min, int max) {
        return isSet() ? OptionalInt.of(number(min, max)) : OptionalInt.empty();
    }

    boolean flag(boolean byDefault) {
        return optionalText(Pattern.compile("(?i)true|false|yes|no|on|off"), "true or false")
                .map(text -> text.matches("(?i)true|yes|on"))
                .orElse(byDefault);
    }

    CommandFailure error(String problem) {
        return new CommandFailure(
                ExitCode.USAGE, file + ": " + (path.isEmpty() ? "the inventory" : path) + " " + problem);
    }

    private CommandFailure invalid(String expected) {
        String found = !isSet()
                ? "is missing"
                : value.isNull() || value.toString().equals("\"\"") ? "is empty" : "is " + value;
        return error(found + ". It must be " + expected + ".");
    }

    static String suggestion(String given, Collection<String> known) {
        return NearestName.to(given, known)
                .map(name -> "Did you mean \"" + name + "\"?")
                .orElse("Use one of: " + String.join(", ", known) + ".");
    }
}
