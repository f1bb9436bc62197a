package io.slotkeeper.cli.command;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Option;

/** The flag that limits a command to one group. */
final class GroupOption {
    @Option(
            names = "--group",
            paramLabel = "NAME",
            description = "Limits the command to one group. Default: all groups, or the cluster.")
    String group;

    /** Returns the path of a query, with the group. */
    String path(String path) {
        return group == null
                ? path
                : path + (path.contains("?") ? "&" : "?") + "group=" + URLEncoder.encode(group, StandardCharsets.UTF_8);
    }
}
