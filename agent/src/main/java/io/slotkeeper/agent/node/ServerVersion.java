package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.Capability;
import io.slotkeeper.core.protocol.ServerRelease;
import java.util.Comparator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The version of a server.
 *
 * @param major for example 7
 * @param minor for example 0
 * @param patch for example 15; 0 when it names none
 */
public record ServerVersion(int major, int minor, int patch) {
    /** The earliest that obeys a fence: before it, {@code EVAL} writes in spite of {@code min-replicas-to-write}. */
    public static final ServerVersion EARLIEST = new ServerVersion(6, 2, 7);

    private static final Comparator<ServerVersion> ORDER = Comparator.comparingInt(ServerVersion::major)
            .thenComparingInt(ServerVersion::minor)
            .thenComparingInt(ServerVersion::patch);

    private static final Pattern FORMAT = Pattern.compile("(\\d{1,5})\\.(\\d{1,5})(?:\\.(\\d{1,5}))?.*");

    /**
     * Parses {@code redis_version}.
     *
     * @throws IllegalArgumentException if it does not start with two numbers
     */
    public static ServerVersion parse(String text) {
        Matcher matcher = FORMAT.matcher(text);
        if (!matcher.matches()) {
            throw new IllegalArgumentException(
                    "'" + text + "' is not the version of a Redis server; it starts with MAJOR.MINOR");
        }
        String patch = matcher.group(3);
        return new ServerVersion(
                Integer.parseInt(matcher.group(1)),
                Integer.parseInt(matcher.group(2)),
                patch == null ? 0 : Integer.parseInt(patch));
    }

    /**
     * Whether the server that sent this {@code INFO server} reply has the capability.
     *
     * @throws IllegalArgumentException if the reply has no version
     */
    public static boolean has(InfoReply server, Capability capability) {
        ServerVersion version = parse(server.text(server.isValkey() ? "valkey_version" : "redis_version"));
        return capability.isIn(new ServerRelease(server.isValkey(), version.major, version.minor, version.patch));
    }

    /** Whether it is this version or a later one. */
    public boolean atLeast(int otherMajor, int otherMinor) {
        return isAtLeast(new ServerVersion(otherMajor, otherMinor, 0));
    }

    /** Whether it is this version or a later one. */
    public boolean isAtLeast(ServerVersion other) {
        return ORDER.compare(this, other) >= 0;
    }
}
