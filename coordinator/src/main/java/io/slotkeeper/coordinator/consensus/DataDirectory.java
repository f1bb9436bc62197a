package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.workaround.VoteFile;
import io.slotkeeper.core.raftlog.ClusterState;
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
 * The validated and locked data directory of one coordinator. It contains:
 *
 * <pre>
 * lock        locked while a coordinator is running
 * manifest    the owning coordinator and group; written last, so its presence proves a complete setup
 * watermark   the highest applied index
 * raft/       Ratis's log segments and snapshots
 * spare*      space reserved for when the disk is full
 * seeds       the last known addresses of the other coordinators, for the next start
 * </pre>
 */
final class DataDirectory implements AutoCloseable {
    private static final String LOCK = "lock";
    private static final String RAFT = "raft";
    private static final long FIRST_TERM = 1;
    /**
     * Files that an empty directory may contain: leftovers of an interrupted first start, and the {@code lost+found} of
     * a dedicated file system.
     */
    private static final Set<String> ALLOWED_WHEN_EMPTY =
            Set.of(LOCK, Watermark.FILE, GroupManifest.TEMPORARY, "lost+found");

    private final Path root;
    private final FileChannel lock;
    private volatile GroupManifest manifest;
    private String address;
    /** The addresses that other coordinators have reported for themselves, by ID. */
    private final Map<String, String> reportedAddresses = new HashMap<>();

    private Watermark watermark;
    private DiskReserve diskReserve;
    private VoteFile voteFile;
    private boolean isNew;

    private DataDirectory(Path root, FileChannel lock) {
        this.root = root;
        this.lock = lock;
    }

    /**
     * Opens and validates the directory, or creates it if it does not exist. Holds the lock while it waits for the
     * coordinator to be admitted.
     *
     * @throws DataDirectoryException if the directory is damaged or unusable
     */
    static DataDirectory open(ConsensusOptions options, Admission admission) {
        return locked(options.dataDir(), directory -> directory.prepare(options, admission));
    }

    /**
     * Locks a directory that no coordinator has used.
     *
     * @throws DataDirectoryException if the directory is not empty
     */
    static DataDirectory openUnused(ConsensusOptions options) {
        return locked(options.dataDir(), directory -> {
            if (Files.exists(directory.root.resolve(GroupManifest.FILE))) {
                throw DataDirectoryException.unusable(
                        directory.root,
                        "it already contains a coordinator's Raft log",
                        "choose an empty --data-dir, or move this directory away first");
            }
            directory.requireEmpty();
        });
    }

    /** A step that must succeed before the directory is used. */
    private interface Initializer {
        void initialize(DataDirectory directory) throws IOException;
    }

    /** Locks the directory and runs the initializer. Releases the lock if the initializer fails. */
    private static DataDirectory locked(Path root, Initializer initializer) {
        DataDirectory directory = new DataDirectory(root, lock(root));
        try {
            initializer.initialize(directory);
            return directory;
        } catch (IOException e) {
            directory.close();
            throw inaccessible(root, e);
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    /**
     * Initializes the directory from a state. The result looks like a follower that has installed a snapshot and has
     * not voted yet.
     */
    void initializeFrom(ConsensusOptions options, String group, ClusterState state) throws IOException {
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
        AdmissionCandidate candidate = new AdmissionCandidate(options);
        admission.admit(candidate);
        manifest = candidate.manifest.orElseThrow();
        watermark = Watermark.open(root);
        Path group = storage().resolve(options.groupId(manifest.group()).toString());
        isNew = !Files.exists(group) && watermark.value() == Watermark.NONE;
        if (!isNew) {
            new LogInspection(group, watermark.value()).run();
        }
        diskReserve = DiskReserve.allocate(root);
        voteFile = VoteFile.withReserve(root, group);
    }

    /** Presents this directory to the {@link Admission} check. */
    private final class AdmissionCandidate implements Admission.Candidate {
        private final ConsensusOptions options;
        private Optional<GroupManifest> manifest = Optional.empty();

        AdmissionCandidate(ConsensusOptions options) throws IOException {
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
        public Admission.DirectoryState directoryState() {
            if (manifest.isEmpty()) {
                return Admission.DirectoryState.EMPTY;
            }
            if (manifest.get().state() == GroupManifest.State.REPLACING) {
                return Admission.DirectoryState.REPLACING;
            }
            return Files.exists(storage()) ? Admission.DirectoryState.MEMBER : Admission.DirectoryState.READY;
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
        public void enter(String group, Admission.DirectoryState directoryState) {
            if (directoryState == Admission.DirectoryState.REPLACING) {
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
        public void recordAddress(String id, String address) {
            reportedAddresses.put(id, address);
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

        /** Deletes the log. Safe to repeat after a crash, because the manifest is updated last. */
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
                    .filter(name -> !ALLOWED_WHEN_EMPTY.contains(name))
                    .sorted()
                    .toList();
            if (!names.isEmpty()) {
                throw DataDirectoryException.damaged(
                        root.resolve(GroupManifest.FILE), "is missing although the directory contains " + names);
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

    DiskReserve diskReserve() {
        return diskReserve;
    }

    VoteFile voteFile() {
        return voteFile;
    }

    Watermark watermark() {
        return watermark;
    }

    /** Returns the name of the group that the directory belongs to. */
    String group() {
        return manifest.group();
    }

    /** Returns this coordinator with its current address. */
    Voter self() {
        return new Voter(manifest.name(), address);
    }

    /**
     * Returns the voters that Ratis connects to before it has read the configuration from the log. The list is empty
     * while this coordinator is not a voter.
     *
     * <p>A founding member's address is the one that it reports, or else the one in {@code --peers}. The recorded
     * addresses may be outdated, because a whole group can be restarted at new addresses.
     */
    List<Voter> initialVoters(Map<String, String> peers) {
        if (isJoining()) {
            return List.of();
        }
        Map<String, String> addresses = new HashMap<>(peers);
        addresses.putAll(reportedAddresses);
        List<Voter> last = manifest.voters().isEmpty()
                ? peers.entrySet().stream()
                        .map(peer -> new Voter(peer.getKey(), peer.getValue()))
                        .toList()
                : manifest.voters();
        return last.stream()
                .map(voter -> new Voter(voter.name(), addresses.getOrDefault(voter.name(), voter.address())))
                .toList();
    }

    /** Returns whether this coordinator still has to be added to the group. */
    boolean isJoining() {
        return manifest.state() == GroupManifest.State.REPLACING;
    }

    /** Records that this coordinator has been added to the group or removed from it. */
    synchronized void setState(GroupManifest.State state) {
        replace(manifest.in(state));
    }

    /** Records the voters from the log in the manifest, if this coordinator is one of them. */
    synchronized void votersChanged(List<Voter> newVoters) {
        boolean isVoter = newVoters.stream().anyMatch(voter -> voter.name().equals(manifest.name()));
        if (isVoter && !newVoters.equals(manifest.voters())) {
            replace(manifest.withVoters(newVoters));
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

    /** Returns whether no log has ever been written to this directory. */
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
