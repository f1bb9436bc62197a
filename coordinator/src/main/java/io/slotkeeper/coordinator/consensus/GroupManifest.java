package io.slotkeeper.coordinator.consensus;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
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
    static final String TEMPORARY = FILE + ".tmp";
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
            return Arrays.stream(values())
                    .filter(state -> !state.lines.isEmpty())
                    .filter(state -> state.lines.lines().allMatch(line -> {
                        String key = line.substring(0, line.indexOf('='));
                        return Boolean.parseBoolean(read.getProperty(key));
                    }))
                    // If several states match, the last one is the most specific.
                    .reduce(SETTLED, (less, more) -> more);
        }
    }

    /** Creates the manifest of a founding member. */
    static GroupManifest of(ConsensusOptions options, String group) {
        return of(options, group, options.id(), State.SETTLED);
    }

    /** Creates the manifest of a coordinator that will join the group under the given name. */
    static GroupManifest joining(ConsensusOptions options, String group, String name) {
        return of(options, group, name, State.REPLACING);
    }

    private static GroupManifest of(ConsensusOptions options, String group, String name, State state) {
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
        try (var in = Files.newBufferedReader(file)) {
            lines.load(in);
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
                group,
                id,
                lines.getProperty("name", id),
                lines.getProperty("peers", id),
                voters(file, lines.getProperty("voters", "")),
                State.of(lines));
    }

    private static List<Voter> voters(Path file, String text) {
        try {
            return Arrays.stream(text.split(","))
                    .filter(each -> !each.isEmpty())
                    .map(Voter::ofText)
                    .toList();
        } catch (IllegalArgumentException e) {
            throw DataDirectoryException.damaged(file, "cannot be read", e);
        }
    }

    /** Writes the manifest. The file is on disk when this method returns. */
    void write(Path root) throws IOException {
        Path temporary = root.resolve(TEMPORARY);
        String text = "format=" + FORMAT + "\ngroup=" + group + "\nid=" + id + "\npeers=" + peers + "\nname=" + name
                + "\nvoters=" + voters.stream().map(Voter::toText).collect(Collectors.joining(",")) + "\n"
                + state.lines;
        try (FileChannel channel = FileChannel.open(
                temporary, StandardOpenOption.CREATE, StandardOpenOption.TRUNCATE_EXISTING, StandardOpenOption.WRITE)) {
            channel.write(ByteBuffer.wrap(text.getBytes(StandardCharsets.UTF_8)));
            channel.force(true);
        }
        Files.move(temporary, root.resolve(FILE), StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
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
