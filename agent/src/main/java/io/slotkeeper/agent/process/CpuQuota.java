package io.slotkeeper.agent.process;

import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
        return Cgroups.of(root.resolve("proc/self/cgroup"), root, "cpu").stream()
                .mapToLong(group -> millicores(group.directory(), group.unified()))
                .filter(limit -> limit > 0)
                .min()
                .orElse(0);
    }

    private static long millicores(Path group, boolean unified) {
        String limit = unified
                ? Cgroups.read(group.resolve("cpu.max"))
                : Cgroups.read(group.resolve("cpu.cfs_quota_us")) + " "
                        + Cgroups.read(group.resolve("cpu.cfs_period_us"));
        Matcher matcher = QUOTA_AND_PERIOD.matcher(limit);
        return matcher.matches()
                ? Math.max(1, MILLICORES_PER_CORE * Long.parseLong(matcher.group(1)) / Long.parseLong(matcher.group(2)))
                : 0;
    }
}
