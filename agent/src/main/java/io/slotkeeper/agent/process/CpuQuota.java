package io.slotkeeper.agent.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;

/**
 * Reads this process's CPU limit from cgroups v1 or v2 (see cgroups(7)). The limit is the lowest among the process's
 * own cgroup and its ancestors. In a container, only one cgroup may be visible, mounted as the root. The JDK's own
 * value is not used, because it is rounded up to whole cores.
 *
 * @param root the root of the file system
 */
record CpuQuota(Path root) {
    private static final long MILLICORES_PER_CORE = 1000;
    private static final Pattern QUOTA_AND_PERIOD = Pattern.compile("([0-9]{1,15}) ([1-9][0-9]{0,14})");

    /** Returns the limit in thousandths of a core; 0 if there is no limit or it cannot be determined. Blocks. */
    long millicores() {
        LongStream.Builder limits = LongStream.builder();
        for (String line : read(root.resolve("proc/self/cgroup")).lines().toList()) {
            String[] fields = line.split(":", 3);
            if (fields.length == 3
                    && (fields[1].isEmpty() || List.of(fields[1].split(",", -1)).contains("cpu"))) {
                boolean unified = fields[1].isEmpty();
                Path top = root.resolve(unified ? "sys/fs/cgroup" : "sys/fs/cgroup/cpu");
                for (Path group = Path.of(top + fields[2]).normalize();
                        group.startsWith(top);
                        group = group.getParent()) {
                    limits.add(millicores(group, unified));
                }
            }
        }
        return limits.build().filter(limit -> limit > 0).min().orElse(0);
    }

    private static long millicores(Path group, boolean unified) {
        String limit = unified
                ? read(group.resolve("cpu.max"))
                : read(group.resolve("cpu.cfs_quota_us")) + " " + read(group.resolve("cpu.cfs_period_us"));
        Matcher matcher = QUOTA_AND_PERIOD.matcher(limit);
        return matcher.matches()
                ? Math.max(1, MILLICORES_PER_CORE * Long.parseLong(matcher.group(1)) / Long.parseLong(matcher.group(2)))
                : 0;
    }

    /**
     * Reads a file, or returns an empty string if it is missing. Cgroups can disappear, and not every cgroup has the
     * CPU controller.
     */
    private static String read(Path file) {
        try {
            return Files.exists(file)
                    ? Files.readString(file, StandardCharsets.ISO_8859_1).strip()
                    : "";
        } catch (IOException unreadable) {
            return "";
        }
    }
}
