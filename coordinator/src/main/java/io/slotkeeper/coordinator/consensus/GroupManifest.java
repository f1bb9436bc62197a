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
 * Whose directory it is. A file of {@code key=value} lines, replaced as a whole.
 *
 * @param group name of the group; another cluster has another one, and their coordinators never talk to each other
 * @param id of the coordinator
 * @param name by which the log knows it, see {@link Voter}
 * @param peers ids of the group, separated by commas; the first release reads nothing else of it
 * @param voters the group as the log had it last; empty before that, and when an earlier release wrote this
 * @param state what is still to be done
 */
record GroupManifest(String group, String id, String name, String peers, List<Voter> voters, State state) {
    static final String FILE = "manifest";
    static final String TEMPORARY = FILE + ".tmp";
    private static final String FORMAT = "1";

    /** What is still to be done with a directory. */
    enum State {
        /** Nothing. */
        SETTLED(""),
        /** Its coordinator has no vote yet. */
        REPLACING("replacing=true\n"),
        /** The same, and an earlier log has to be deleted first. */
        CLEARING("replacing=true\nclearing=true\n"),
        /** Its coordinator was taken out of the group. */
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
                    // The last one asks for the most.
                    .reduce(SETTLED, (less, more) -> more);
        }
    }

    /** Of a founder. */
    static GroupManifest of(ConsensusOptions options, String group) {
        return of(options, group, options.id(), State.SETTLED);
    }

    /** Of one that is to be included under this name. */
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

    GroupManifest with(List<Voter> now) {
        String ids = now.stream().map(Voter::id).sorted().collect(Collectors.joining(","));
        return new GroupManifest(group, id, name, ids, List.copyOf(now), state);
    }

    /** @throws DataDirectoryException if it is not what {@link #write} wrote */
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
                    file, "is no manifest of format " + FORMAT + ": it says " + lines.toString());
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

    /** On disk when this returns. */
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
        Fsync.names(root);
    }

    /** @throws DataDirectoryException if it is another coordinator's, or of one that has been taken out of its group */
    void requireOwn(ConsensusOptions options, Path root) {
        if (!id.equals(options.id())) {
            throw DataDirectoryException.unusable(
                    root.resolve(FILE),
                    "it is of another coordinator: it says id=" + id + " instead of id=" + options.id(),
                    "start with the --id that it names or choose another --data-dir");
        }
        if (state == State.DISMISSED) {
            throw DataDirectoryException.unusable(
                    root,
                    "coordinator " + id + " was taken out of its group by `slotkeeper coordinator remove`",
                    "to add it again, empty that directory, start it, and run `slotkeeper coordinator add " + id + "="
                            + options.peers().get(id) + "`");
        }
    }
}
