package io.slotkeeper.core.protocol;

import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The product and version of a server.
 *
 * @param valkey true for Valkey, false for Redis
 */
public record ServerRelease(boolean valkey, int major, int minor, int patch) {
    private static final Pattern TEXT = Pattern.compile("(Redis|Valkey) ([0-9]{1,5})\\.([0-9]{1,5})\\.([0-9]{1,5}).*");

    /** Parses text such as {@code Valkey 9.1.0}; empty for any other form. */
    public static Optional<ServerRelease> parse(String text) {
        Matcher parts = TEXT.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        return Optional.of(new ServerRelease(
                parts.group(1).equals("Valkey"),
                Integer.parseInt(parts.group(2)),
                Integer.parseInt(parts.group(3)),
                Integer.parseInt(parts.group(4))));
    }

    /**
     * Infers the release from {@code redis_version} alone, so Redis 7.2.4 is treated as Valkey. Text that is not a
     * version gives 0.0.0.
     */
    public static ServerRelease ofRedisVersion(String version) {
        return parse((version.equals(ReportedNodeState.VERSION_OF_VALKEY) ? "Valkey " : "Redis ") + version)
                .orElseGet(() -> new ServerRelease(false, 0, 0, 0));
    }

    public boolean isAtLeast(int otherMajor, int otherMinor, int otherPatch) {
        return isNewerThan(otherMajor, otherMinor)
                || (major == otherMajor && minor == otherMinor && patch >= otherPatch);
    }

    /**
     * Returns whether a replica of that release may be unable to load a full sync from this release. The RDB format can
     * change with each minor version. Valkey reads the formats of Redis up to 7.2.
     */
    public boolean isTooNewFor(ServerRelease replica) {
        if (valkey == replica.valkey) {
            return isNewerThan(replica.major, replica.minor);
        }
        return valkey || isNewerThan(7, 2);
    }

    private boolean isNewerThan(int otherMajor, int otherMinor) {
        return major > otherMajor || (major == otherMajor && minor > otherMinor);
    }

    @Override
    public String toString() {
        return (valkey ? "Valkey " : "Redis ") + major + "." + minor + "." + patch;
    }
}
