package io.slotkeeper.agent.process;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Finds the cgroups whose limits apply to a process, in cgroups v1 or v2 (see cgroups(7)). All methods block. */
final class Cgroups {
    private Cgroups() {}

    /** @param unified whether the cgroup has the files of cgroups v2 */
    record Group(Path directory, boolean unified) {}

    /**
     * Returns the process's cgroup and its ancestors. In a container, only one cgroup may be visible, mounted as the root.
     *
     * @param membership the process's {@code cgroup} file in {@code /proc}
     * @param root the root of the process's file system
     */
    static List<Group> of(Path membership, Path root, String controller) {
        List<Group> groups = new ArrayList<>();
        for (String line : read(membership).lines().toList()) {
            String[] fields = line.split(":", 3);
            if (fields.length == 3
                    && (fields[1].isEmpty() || List.of(fields[1].split(",", -1)).contains(controller))) {
                boolean unified = fields[1].isEmpty();
                Path top = root.resolve(unified ? "sys/fs/cgroup" : "sys/fs/cgroup/" + controller);
                groups.add(new Group(top, unified));
                for (Path group = Path.of(top + fields[2]).normalize();
                        group.startsWith(top) && !group.equals(top);
                        group = group.getParent()) {
                    groups.add(new Group(group, unified));
                }
            }
        }
        return groups;
    }

    /** Reads a file, or returns an empty string if it is missing. Cgroups can disappear, and not every cgroup has every controller. */
    static String read(Path file) {
        try {
            return Files.exists(file)
                    ? Files.readString(file, StandardCharsets.ISO_8859_1).strip()
                    : "";
        } catch (IOException unreadable) {
            return "";
        }
    }
}
