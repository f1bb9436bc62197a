package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.workaround.VoteFile;
import io.slotkeeper.core.record.ClusterState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The directory of one coordinator, checked and locked:
 *
 * <pre>
 * lock        held while a coordinator runs
 * manifest    whose it is; written last, so a directory with it was set up completely
 * watermark   highest applied index
 * raft/       Ratis's log segments and snapshots
 * spare*      room for when the disk is full
 * seeds       where the other coordinators were last, for the next start
 * </pre>
 */
final class DataDirectory implements AutoCloseable {
    private static final String LOCK = "lock";
    private static final String RAFT = "raft";
    private static final long FIRST_TERM = 1;
    /** What a first start that was cut short may leave behind, and what a file system of its own begins with. */
    private static final Set<String> SET_UP_FIRST = Set.of(LOCK, Watermark.FILE, GroupManifest.TEMPORARY, "lost+found");

    private final Path root;
    private final FileChannel lock;
    private volatile GroupManifest manifest;
    private String address;
    /** Where others have said that they are, by id. */
    private final Map<String, String> located = new HashMap<>();

    private Watermark watermark;
    private SpareRoom spareRoom;
    private VoteFile voteFile;
    private boolean isNew;

    private DataDirectory(Path root, FileChannel lock) {
        this.root = root;
        this.lock = lock;
    }

    /**
     * Opens the directory and checks all that is in it; creates it when there is nothing. Waits, with the lock held, until
     * the coordinator is admitted.
     *
     * @throws DataDirectoryException when anything is wrong with it
     */
    static DataDirectory open(ConsensusOptions options, Admission admission) {
        return locked(options.dataDir(), directory -> directory.prepare(options, admission));
    }

    /**
     * Locks a directory that no coordinator has used.
     *
     * @throws DataDirectoryException if there is anything in it
     */
    static DataDirectory ofNobody(ConsensusOptions options) {
        return locked(options.dataDir(), directory -> {
            if (Files.exists(directory.root.resolve(GroupManifest.FILE))) {
                throw DataDirectoryException.unusable(
                        directory.root,
                        "it holds the log of a coordinator",
                        "name an empty --data-dir, or move that one away first");
            }
            directory.requireEmpty();
        });
    }

    /** What has to succeed before a directory is used. */
    private interface FirstStep {
        void take(DataDirectory directory) throws IOException;
    }

    /** The lock is given up again when the first step fails. */
    private static DataDirectory locked(Path root, FirstStep first) {
        DataDirectory directory = new DataDirectory(root, lock(root));
        try {
            first.take(directory);
            return directory;
        } catch (IOException e) {
            directory.close();
            throw inaccessible(root, e);
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /** Writes what a follower of a group has that was sent a snapshot and has not voted yet. */
    void begin(ConsensusOptions options, String group, ClusterState state) throws IOException {
        Watermark.create(root);
        Path log = storage().resolve(options.groupId(group).toString());
        Files.createDirectories(log.resolve("current"));
        Files.createDirectories(log.resolve("sm"));
        Files.writeString(
                VoteFile.in(log),
                "term=" + FIRST_TERM + "\nvotedFor=\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.SYNC);
        SnapshotFile.writeFirst(log.resolve("sm"), FIRST_TERM, state);
        GroupManifest.of(options, group).write(root);
    }

    private void prepare(ConsensusOptions options, Admission admission) throws IOException {
        address = options.peers().get(options.id());
        Entrance entrance = new Entrance(options);
        admission.admit(entrance);
        manifest = entrance.manifest.orElseThrow();
        watermark = Watermark.open(root);
        Path group = storage().resolve(options.groupId(manifest.group()).toString());
        isNew = !Files.exists(group) && watermark.value() == Watermark.NONE;
        if (!isNew) {
            new LogInspection(group, watermark.value()).run();
        }
        spareRoom = SpareRoom.take(root);
        voteFile = VoteFile.withReserve(root, group);
    }

    /** This directory, for the decision whether its coordinator may take part. */
    private final class Entrance implements Admission.Candidate {
        private final ConsensusOptions options;
        private Optional<GroupManifest> manifest = Optional.empty();

        Entrance(ConsensusOptions options) throws IOException {
            this.options = options;
            if (Files.exists(root.resolve(GroupManifest.FILE))) {
                GroupManifest found = GroupManifest.read(root);
                found.requireOwn(options, root);
                manifest = Optional.of(found);
                if (found.state() == GroupManifest.State.CLEARING) {
                    clear();
                }
            } else {
                requireEmpty();
            }
        }

        @Override
        public Admission.Standing standing() {
            if (manifest.isEmpty()) {
                return Admission.Standing.EMPTY;
            }
            if (manifest.get().state() == GroupManifest.State.REPLACING) {
                return Admission.Standing.REPLACING;
            }
            return Files.exists(storage()) ? Admission.Standing.MEMBER : Admission.Standing.READY;
        }

        @Override
        public Optional<String> group() {
            return manifest.map(GroupManifest::group);
        }

        @Override
        public List<Voter> voters() {
            return manifest.map(GroupManifest::voters).orElse(List.of());
        }

        @Override
        public void enter(String group, Admission.Standing standing) {
            if (standing == Admission.Standing.REPLACING) {
                join(group, options.id());
                return;
            }
            try {
                if (manifest.isEmpty()) {
                    Watermark.create(root);
                }
                write(GroupManifest.of(options, group));
            } catch (IOException e) {
                throw inaccessible(root, e);
            }
        }

        @Override
        public void locate(String id, String address) {
            located.put(id, address);
        }

        @Override
        public void join(String group, String name) {
            GroupManifest joining = GroupManifest.joining(options, group, name);
            try {
                if (manifest.isEmpty()) {
                    Watermark.create(root);
                    write(joining);
                } else {
                    write(joining.in(GroupManifest.State.CLEARING));
                    clear();
                }
            } catch (IOException e) {
                throw inaccessible(root, e);
            }
        }

        /** May be repeated after a crash: the manifest says last that it is done. */
        private void clear() throws IOException {
            if (Files.exists(storage())) {
                try (Stream<Path> files = Files.walk(storage())) {
                    for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                        Files.delete(file);
                    }
                }
            }
            Watermark.create(root);
            write(manifest.orElseThrow().in(GroupManifest.State.REPLACING));
        }

        private void write(GroupManifest next) throws IOException {
            next.write(root);
            manifest = Optional.of(next);
        }
    }

    private static FileChannel lock(Path root) {
        try {
            Files.createDirectories(root);
            FileChannel channel =
                    FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            FileLock held = tryLock(channel);
            if (held == null) {
                channel.close();
                throw DataDirectoryException.unusable(
                        root, "another process is using it", "stop that coordinator or choose another --data-dir");
            }
            return channel;
        } catch (IOException e) {
            throw inaccessible(root, e);
        }
    }

    private static FileLock tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock();
        } catch (OverlappingFileLockException e) {
            return null;
        }
    }

    private void requireEmpty() throws IOException {
        try (Stream<Path> files = Files.list(root)) {
            List<String> names = files.map(file -> file.getFileName().toString())
                    .filter(name -> !SET_UP_FIRST.contains(name))
                    .sorted()
                    .toList();
            if (!names.isEmpty()) {
                throw DataDirectoryException.damaged(
                        root.resolve(GroupManifest.FILE), "is missing although the directory holds " + names);
            }
        }
    }

    static DataDirectoryException inaccessible(Path root, IOException cause) {
        return DataDirectoryException.unusable(
                root,
                "it cannot be read and written (" + cause + ")",
                "give the user of this process read and write permission on it, or choose another --data-dir",
                cause);
    }

    Path storage() {
        return root.resolve(RAFT);
    }

    SpareRoom spareRoom() {
        return spareRoom;
    }

    VoteFile voteFile() {
        return voteFile;
    }

    Watermark watermark() {
        return watermark;
    }

    /** Name of the group that it belongs to. */
    String group() {
        return manifest.group();
    }

    /** Its coordinator, at the address where it is now. */
    Voter self() {
        return new Voter(manifest.name(), address);
    }

    /**
     * Whom the log connects to before it has read who votes; nobody while its coordinator has no vote. Founders are where they say, or else
     * where {@code --peers} says: those of a whole group may have been started at other addresses.
     */
    List<Voter> startingWith(Map<String, String> peers) {
        if (replacing()) {
            return List.of();
        }
        Map<String, String> places = new HashMap<>(peers);
        places.putAll(located);
        List<Voter> last = manifest.voters().isEmpty()
                ? peers.entrySet().stream()
                        .map(peer -> new Voter(peer.getKey(), peer.getValue()))
                        .toList()
                : manifest.voters();
        return last.stream()
                .map(voter -> new Voter(voter.name(), places.getOrDefault(voter.name(), voter.address())))
                .toList();
    }

    /** Whether its coordinator has yet to be taken into the group. */
    boolean replacing() {
        return manifest.state() == GroupManifest.State.REPLACING;
    }

    /** Its coordinator has been taken into the group, or out of it. */
    synchronized void settle(GroupManifest.State state) {
        replace(manifest.in(state));
    }

    /** The log says who votes. */
    synchronized void votersChanged(List<Voter> now) {
        boolean votes = now.stream().anyMatch(voter -> voter.name().equals(manifest.name()));
        if (votes && !now.equals(manifest.voters())) {
            replace(manifest.with(now));
        }
    }

    private void replace(GroupManifest next) {
        try {
            next.write(root);
            manifest = next;
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the manifest of " + root, e);
        }
    }

    /** Whether nothing was ever written here. */
    boolean isNew() {
        return isNew;
    }

    /** Releases the lock. */
    @Override
    public void close() {
        try {
            if (watermark != null) {
                watermark.close();
            }
            lock.close();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot release " + root, e);
        }
    }
}
