package io.slotkeeper.dist;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/** The systemd drop-ins for Debian's server units. A drop-in can only replace {@code ExecStart} as a whole, so each unit needs its own. */
final class ServerDropIns {
    private ServerDropIns() {}

    /** Returns the contents of the drop-ins by file name. */
    static SortedMap<String, String> render(String template) {
        SortedMap<String, String> files = new TreeMap<>();
        for (String server : List.of("redis", "valkey")) {
            String unit = server + "-server";
            String start = "/usr/bin/" + unit + " /etc/" + server + "/" + server;
            files.put(unit + ".conf", fill(template, unit, unit, start + ".conf"));
            files.put(unit + "@.conf", fill(template, unit + "@", unit + "@NAME", start + "-%i.conf"));
        }
        return files;
    }

    private static String fill(String template, String unit, String instance, String start) {
        return template.replace("@UNIT@", unit).replace("@INSTANCE@", instance).replace("@START@", start);
    }
}
