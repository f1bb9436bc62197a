package io.slotkeeper.cli.config;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.slotkeeper.core.codec.MalformedEncodingException;
import io.slotkeeper.core.codec.SavedText;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A YAML configuration file: one flat mapping from keys to strings, numbers, booleans or lists of those. The file is
 * parsed as tokens instead of a tree, so that every error can name its line. Immutable.
 *
 * @param entries the settings by key, in file order
 */
public record ConfigFile(Map<String, Entry> entries) {
    private static final long MAX_BYTES = 1_000_000;

    /**
     * One setting.
     *
     * @param value the value as written; list elements are joined by commas
     * @param location the location, as {@code file:line}
     */
    public record Entry(String value, String location) {}

    /** Returns an empty configuration, for a command that has no file. */
    public static ConfigFile none() {
        return new ConfigFile(Map.of());
    }

    /**
     * Reads a file.
     *
     * @throws ConfigException if the file is missing, unreadable, not YAML or not one flat mapping, or has a duplicate
     *     key
     */
    public static ConfigFile read(Path file) {
        try {
            if (Files.size(file) > MAX_BYTES) {
                throw new ConfigException("Configuration file " + file + " is larger than " + MAX_BYTES
                        + " bytes, the limit for a configuration file. Check the path given by --config.");
            }
            // Text copied from web pages and word processors may contain non-breaking spaces.
            return new Reader(file)
                    .read(SavedText.decode(Files.readAllBytes(file)).replace('\u00A0', ' '));
        } catch (NoSuchFileException e) {
            throw new ConfigException(
                    "Configuration file " + file + " does not exist. Check the path given by --config or"
                            + " SLOTKEEPER_CONFIG.",
                    e);
        } catch (JsonProcessingException e) {
            int line = e.getLocation() == null ? 1 : Math.max(1, e.getLocation().getLineNr());
            throw new ConfigException(
                    file + ":" + line + ": invalid YAML: "
                            + e.getOriginalMessage().lines().findFirst().orElse("")
                            + ". Write one \"name: value\" per line.",
                    e);
        } catch (MalformedEncodingException e) {
            throw new ConfigException("Configuration file " + file + " cannot be used: " + e.getMessage() + ".", e);
        } catch (IOException e) {
            throw new ConfigException(
                    "Configuration file " + file + " cannot be read (" + e + "). It must be a readable text file in"
                            + " UTF-8.",
                    e);
        }
    }

    /**
     * Returns {@code NAME/client.yaml} in the working directory, in the user's configuration, or as {@code install} writes it on a host.
     *
     * @throws ConfigException if there is none
     */
    public static Path ofInstallation(String name, Map<String, String> environment) {
        String configuration =
                environment.getOrDefault("XDG_CONFIG_HOME", environment.getOrDefault("HOME", "") + "/.config");
        List<Path> candidates = List.of(
                Path.of(name, "client.yaml"),
                Path.of(configuration, "slotkeeper", name, "client.yaml"),
                Path.of("/etc/slotkeeper/installations", name, "client.yaml"));
        return candidates.stream()
                .filter(Files::exists)
                .findFirst()
                .orElseThrow(() -> new ConfigException("There is no installation named \"" + name + "\": none of "
                        + candidates + " exists. Link the directory of `slotkeeper setup` to "
                        + candidates.get(1).getParent() + "."));
    }

    private static final class Reader {
        private final Path file;
        private final Map<String, Entry> entries = new LinkedHashMap<>();
        private final Map<String, Integer> lines = new LinkedHashMap<>();

        Reader(Path file) {
            this.file = file;
        }

        ConfigFile read(String text) throws IOException {
            try (JsonParser parser = new YAMLFactory().createParser(text)) {
                JsonToken first = parser.nextToken();
                if (first == null || isNull(parser, first)) {
                    return none();
                }
                if (first != JsonToken.START_OBJECT) {
                    throw errorAt(line(parser), "expected one \"name: value\" per line");
                }
                while (parser.nextToken() == JsonToken.FIELD_NAME) {
                    readEntry(parser);
                }
                if (parser.nextToken() != null) {
                    throw errorAt(line(parser), "a second YAML document begins here. The file must contain only one");
                }
            }
            return new ConfigFile(entries);
        }

        private void readEntry(JsonParser parser) throws IOException {
            String key = parser.currentName();
            int line = line(parser);
            Integer earlier = lines.put(key, line);
            if (earlier != null) {
                throw errorAt(
                        line, "setting \"" + key + "\" is already set in line " + earlier + ". Remove one of them");
            }
            JsonToken token = parser.nextToken();
            String value = token == JsonToken.START_ARRAY ? list(parser, key) : scalar(parser, key, token);
            entries.put(key, new Entry(value, file + ":" + line));
        }

        private String list(JsonParser parser, String key) throws IOException {
            List<String> values = new ArrayList<>();
            for (JsonToken token = parser.nextToken(); token != JsonToken.END_ARRAY; token = parser.nextToken()) {
                values.add(scalar(parser, key, token));
            }
            return String.join(",", values);
        }

        private String scalar(JsonParser parser, String key, JsonToken token) throws IOException {
            if (isNull(parser, token)) {
                throw errorAt(line(parser), "setting \"" + key + "\" has no value. Add a value, or remove the line");
            }
            if (!token.isScalarValue()) {
                throw errorAt(
                        line(parser),
                        "setting \"" + key + "\" must be a string, number, boolean or list of those, not a "
                                + (token == JsonToken.START_OBJECT ? "mapping" : "nested list"));
            }
            return parser.getText();
        }

        /** Returns whether the value is missing. A quoted {@code ""} counts as a string. */
        private static boolean isNull(JsonParser parser, JsonToken token) throws IOException {
            return token == JsonToken.VALUE_NULL
                    || (token == JsonToken.VALUE_STRING
                            && parser.getText().isEmpty()
                            && parser.currentTokenLocation().getCharOffset()
                                    == parser.currentLocation().getCharOffset());
        }

        private static int line(JsonParser parser) {
            return parser.currentTokenLocation().getLineNr();
        }

        private ConfigException errorAt(int line, String text) {
            return new ConfigException(file + ":" + line + ": " + text + ".");
        }
    }
}
