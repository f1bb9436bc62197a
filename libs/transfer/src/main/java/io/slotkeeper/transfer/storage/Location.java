package io.slotkeeper.transfer.storage;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** A location as the user has written it: a path, or a place in a bucket. */
sealed interface Location {
    Pattern URL = Pattern.compile("(?i)(s3a?:|[a-z][a-z0-9+.-]*://).*", Pattern.DOTALL);
    Pattern S3_URL = Pattern.compile("(?i)s3a?://([a-z0-9][\\w.-]*)(?:/(.*))?");

    /** A file or a directory. */
    record Local(Path path) implements Location {}

    /**
     * An object or a prefix.
     *
     * @param literalKey the key as written, without slashes at its end
     */
    record InBucket(String bucket, String literalKey) implements Location {
        /** Returns the key as a path would be read: without empty names and dots. Many servers refuse those. */
        String key() {
            Deque<String> names = new ArrayDeque<>();
            for (String name : literalKey.split("/", -1)) {
                if (name.equals("..")) {
                    names.pollLast();
                } else if (!name.isEmpty() && !name.equals(".")) {
                    names.add(name);
                }
            }
            return String.join("/", names);
        }
    }

    /** Throws a {@link CommandFailure} for an unsupported URL, which is never treated as a path. */
    static Location parse(String text, Map<String, String> environment) {
        String url = text.strip();
        if (!URL.matcher(url).matches()) {
            // A shell leaves the tilde of --to=~/backups as it is.
            boolean inHome = text.startsWith("~/") && environment.containsKey("HOME");
            return new Local(inHome ? Path.of(environment.get("HOME"), text.substring(2)) : Path.of(text));
        }
        if (url.matches("(?i)file:///.*")) {
            return new Local(Path.of(url.substring("file://".length())));
        }
        Matcher parts = S3_URL.matcher(url);
        if (!parts.matches()) {
            // The URL is not repeated because it may contain a password.
            throw new CommandFailure(
                    ExitCode.USAGE,
                    "The only supported kind of URL is s3://BUCKET/PREFIX, without credentials or a server. Name an S3-compatible"
                            + " server with --s3-endpoint. For other storage, use a pipe: `backup --to -` and `restore -`.");
        }
        return new InBucket(
                parts.group(1), Objects.requireNonNullElse(parts.group(2), "").replaceFirst("/+$", ""));
    }
}
