package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Identifies the coordinator and group that own a data directory. Stored as a file of {@code key=value} lines, which is
 * replaced atomically.
 *
 * @param group the name of the group; each cluster has a different name, so coordinators of different clusters never
 *     communicate
 * @param id the ID of the coordinator
 * @param name the coordinator's name in the Raft log, see {@link Voter}
 * @param peers the comma-separated IDs of the group; the first release reads only this field to learn the members
 * @param voters the last voters seen in the log; empty until then, and if an earlier release wrote the file
 * @param state the membership state of the coordinator
 */
record GroupManifest(String group, String id, String name, String peers, List<Voter> voters, State state) {
    static final String FILE = "manifest";
    static final String TEMPORARY = FILE + Fsync.TEMPORARY_SUFFIX;
    private static final String FORMAT = "1";

    /** The membership state that a manifest records. */
    enum State {
        /** No membership change is pending. */
        SETTLED(""),
        /** The coordinator is not a voter yet. */
        REPLACING("replacing=true\n"),
        /** The coordinator is not a voter yet, and its old log must be deleted first. */
        CLEARING("replacing=true\nclearing=true\n"),
        /** The coordinator has been removed from the group. */
        DISMISSED("dismissed=true\n");

        private final String lines;

        State(String lines) {
            this.lines = lines;
        }

        private static State of(Properties read) {
            Predicate<String> isSet = key -> Boolean.parseBoolean(read.getProperty(key));
            if (isSet.test("dismissed")) {
                return DISMISSED;
            }
            return !isSet.test("replacing") ? SETTLED : isSet.test("clearing") ? CLEARING : REPLACING;
        }
    }

    /** Creates the manifest of a coordinator that the group knows, or will know, under the given name. */
    static GroupManifest of(ConsensusOptions options, String group, String name, State state) {
        String peers = String.join(",", options.peers().keySet());
        return new GroupManifest(group, options.id(), name, peers, List.of(), state);
    }

    GroupManifest in(State next) {
        return new GroupManifest(group, id, name, peers, voters, next);
    }

    GroupManifest withVoters(List<Voter> newVoters) {
        String ids = newVoters.stream().map(Voter::id).sorted().collect(Collectors.joining(","));
        return new GroupManifest(group, id, name, ids, List.copyOf(newVoters), state);
    }

    /**
     * Reads the manifest of a data directory.
     *
     * @throws DataDirectoryException if the file is not in the format of {@link #write}
     */
    static GroupManifest read(Path root) throws IOException {
        Path file = root.resolve(FILE);
        Properties lines = new Properties();
        List<Voter> voters;
        try (var in = Files.newBufferedReader(file)) {
            lines.load(in);
            voters = Arrays.stream(lines.getProperty("voters", "").split(","))
                    .filter(each -> !each.isEmpty())
                    .map(Voter::ofText)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw DataDirectoryException.damaged(file, "cannot be read", e);
        }
        String group = lines.getProperty("group", "");
        String id = lines.getProperty("id", "");
        if (!FORMAT.equals(lines.getProperty("format")) || group.isEmpty() || id.isEmpty()) {
            throw DataDirectoryException.damaged(
                    file, "is not a manifest of format " + FORMAT + ": it contains " + lines.toString());
        }
        return new GroupManifest(
                group, id, lines.getProperty("name", id), lines.getProperty("peers", id), voters, State.of(lines));
    }

    /** Writes the manifest. The file is on disk when this method returns. */
    void write(Path root) throws IOException {
        String text = "format=" + FORMAT + "\ngroup=" + group + "\nid=" + id + "\npeers=" + peers + "\nname=" + name
                + "\nvoters=" + voters.stream().map(Voter::toText).collect(Collectors.joining(",")) + "\n"
                + state.lines;
        Fsync.replace(root.resolve(FILE), text.getBytes(StandardCharsets.UTF_8));
        Fsync.directory(root);
    }

    /**
     * Checks that this coordinator may use the directory.
     *
     * @throws DataDirectoryException if the directory belongs to another coordinator, or to one that was removed from
     *     its group
     */
    void requireOwn(ConsensusOptions options, Path root) {
        if (!id.equals(options.id())) {
            throw DataDirectoryException.unusable(
                    root.resolve(FILE),
                    "it belongs to another coordinator: it contains id=" + id + " instead of id=" + options.id(),
                    "start with that --id, or choose another --data-dir");
        }
        if (state == State.DISMISSED) {
            throw DataDirectoryException.unusable(
                    root,
                    "coordinator " + id + " was removed from its group by `slotkeeper coordinator remove`",
                    "to add it again, empty that directory, start it, and run `slotkeeper coordinator add " + id + "="
                            + options.peers().get(id) + "`");
        }
    }
}
