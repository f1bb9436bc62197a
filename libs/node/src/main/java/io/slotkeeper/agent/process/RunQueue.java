package io.slotkeeper.agent.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Measures how many threads compete with this process for each core of the host.
 *
 * @param root the root of the file system
 */
record RunQueue(Path root) {
    private static final Pattern RUNNABLE = Pattern.compile(" ([0-9]{1,9})/[0-9]+ ");
    private static final Pattern CORES = Pattern.compile("([0-9]{1,5})(?:-([0-9]{1,5}))?");
    /** The index of the nice value, counted from the first field after the name in {@code /proc/self/stat}. */
    private static final int NICE = 16;

    /**
     * Returns the runnable threads per core; 0 if the values cannot be read, or if this process has raised priority and
     * so runs first.
     */
    double runnablePerCore() {
        try {
            Matcher runnable = RUNNABLE.matcher(read("proc/loadavg"));
            return runnable.find() && !hasRaisedPriority()
                    ? Double.parseDouble(runnable.group(1)) / Math.max(1, cores())
                    : 0;
        } catch (IOException notLinux) {
            return 0;
        }
    }

    private boolean hasRaisedPriority() throws IOException {
        String stat = read("proc/self/stat");
        String[] fields = stat.substring(stat.lastIndexOf(')') + 1).strip().split(" ", -1);
        return fields.length > NICE && fields[NICE].startsWith("-");
    }

    /**
     * Returns the number of host cores, because the run queue is host-wide. The JVM's own count reflects the
     * container's limits.
     */
    private int cores() throws IOException {
        return CORES.matcher(read("sys/devices/system/cpu/online"))
                .results()
                .mapToInt(range -> range.group(2) == null
                        ? 1
                        : Integer.parseInt(range.group(2)) - Integer.parseInt(range.group(1)) + 1)
                .sum();
    }

    private String read(String file) throws IOException {
        return Files.readString(root.resolve(file), StandardCharsets.ISO_8859_1);
    }
}
