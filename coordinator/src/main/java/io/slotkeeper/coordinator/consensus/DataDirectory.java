package io.slotkeeper.coordinator.consensus;

import io.slotkeeper.coordinator.consensus.Admission.DirectoryState;
import io.slotkeeper.coordinator.consensus.GroupManifest.State;
import io.slotkeeper.coordinator.consensus.workaround.VoteFile;
import io.slotkeeper.core.raftlog.ClusterState;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.OverlappingFileLockException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.UUID;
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
public final class DataDirectory implements AutoCloseable {
    private static final String LOCK = "lock";
    private static final String RAFT = "raft";
    private static final long FIRST_TERM = 1;
    /**
     * Files that an empty directory may contain: leftovers of an interrupted first start, and the {@code lost+found} of
     * a dedicated file system.
     */
    private static final Set<String> ALLOWED_WHEN_EMPTY =
            Set.of(LOCK, Watermark.FILE, GroupManifest.TEMPORARY, "lost+found");

    private final ConsensusOptions options;
    private final Path root;
    private final FileChannel lock;
    /** Null while the directory belongs to no group. */
    private volatile GroupManifest manifest;
    /** The addresses that other coordinators have reported for themselves, by ID. */
    private final Map<String, String> reportedAddresses = new HashMap<>();

    private Watermark watermark;
    private DiskReserve diskReserve;
    private VoteFile voteFile;
    private boolean isNew;

    private DataDirectory(ConsensusOptions options) {
        this.options = options;
        this.root = options.dataDir();
        this.lock = lock(root);
    }

    /**
     * Returns the number of voters recorded in a directory, without opening it. Returns empty if the directory belongs to no group, or if
     * its coordinator is not a voter. Errors are ignored here, and reported when the directory is opened.
     */
    public static OptionalInt groupSize(Path dataDir) {
        try {
            GroupManifest manifest = GroupManifest.read(dataDir);
            return manifest.state() == State.SETTLED
                    ? OptionalInt.of(manifest.peers().split(",").length)
                    : OptionalInt.empty();
        } catch (IOException | DataDirectoryException e) {
            return OptionalInt.empty();
        }
    }

    /**
     * Opens and validates the directory, or creates it if it does not exist. Holds the lock while it waits for the
     * coordinator to be admitted.
     *
     * @throws DataDirectoryException if the directory is damaged or unusable
     */
    static DataDirectory open(ConsensusOptions options, Admission admission) {
        return locked(options, directory -> directory.prepare(admission));
    }

    /**
     * Creates a coordinator's data directory from a backup. It looks like that of a follower that has installed a snapshot and has not voted
     * yet. The restored coordinator only observes the nodes at first, because they may have changed since the backup.
     *
     * <p>A restored directory belongs to a new group, so that no vote of the old group counts. Restore all coordinators of
     * a group from the same backup, and only once: the same backup and the same peers always produce the same group name.
     *
     * @throws DataDirectoryException if the directory is not empty, or cannot be written
     */
    public static void restore(ConsensusOptions options, ClusterState backup) {
        locked(options, directory -> directory.initializeFrom(backup.asRestoredFromBackup()))
                .close();
    }

    /** A step that must succeed before the directory is used. */
    private interface Initializer {
        void initialize(DataDirectory directory) throws IOException;
    }

    /** Locks the directory and runs the initializer. Releases the lock if the initializer fails. */
    private static DataDirectory locked(ConsensusOptions options, Initializer initializer) {
        DataDirectory directory = new DataDirectory(options);
        try {
            initializer.initialize(directory);
            return directory;
        } catch (IOException e) {
            directory.close();
            throw inaccessible(directory.root, e);
        } catch (RuntimeException e) {
            directory.close();
            throw e;
        }
    }

    private void initializeFrom(ClusterState state) throws IOException {
        if (Files.exists(root.resolve(GroupManifest.FILE))) {
            throw DataDirectoryException.unusable(
                    root,
                    "it already contains a coordinator's Raft log",
                    "choose an empty --data-dir, or move this directory away first");
        }
        requireEmpty();
        // Include the peers, so that different groups restored from the same backup get different names.
        String content = UUID.nameUUIDFromBytes(SnapshotFile.encode(state)) + "/" + options.peers();
        String group = "slotkeeper-" + UUID.nameUUIDFromBytes(content.getBytes(StandardCharsets.UTF_8));
        Watermark.create(root);
        Path log = storage().resolve(options.groupId(group).toString());
        Files.createDirectories(log.resolve("current"));
        Files.createDirectories(log.resolve("sm"));
        Fsync.write(VoteFile.in(log), ("term=" + FIRST_TERM + "\nvotedFor=\n").getBytes(StandardCharsets.UTF_8));
        SnapshotFile.writeFirst(log.resolve("sm"), FIRST_TERM, state);
        write(GroupManifest.of(options, group, options.id(), State.SETTLED));
    }

    private void prepare(Admission admission) throws IOException {
        if (Files.exists(root.resolve(GroupManifest.FILE))) {
            manifest = GroupManifest.read(root);
            manifest.requireOwn(options, root);
            if (manifest.state() == State.CLEARING) {
                clear();
            }
        } else {
            requireEmpty();
        }
        admission.admit(this);
        watermark = Watermark.open(root);
        Path group = storage().resolve(options.groupId(manifest.group()).toString());
        isNew = !Files.exists(group) && watermark.value() == Watermark.NONE;
        if (!isNew) {
            new LogInspection(group, watermark.value()).run();
        }
        diskReserve = DiskReserve.allocate(root);
        voteFile = VoteFile.withReserve(root, group);
    }

    /** Returns how far this coordinator has come in its group. */
    public DirectoryState directoryState() {
        if (manifest == null) {
            return DirectoryState.EMPTY;
        }
        if (isJoining()) {
            return DirectoryState.REPLACING;
        }
        return Files.exists(storage()) ? DirectoryState.MEMBER : DirectoryState.READY;
    }

    /** Returns the name of the group that the directory belongs to; empty if there is none. */
    public String group() {
        return manifest == null ? "" : manifest.group();
    }

    /** Returns the voters of that group, as last recorded in the directory. */
    public List<Voter> voters() {
        return manifest == null ? List.of() : manifest.voters();
    }

    /** Records the address that another coordinator reports for itself. It overrides the one in {@code --peers}. */
    public void recordAddress(String id, String address) {
        reportedAddresses.put(id, address);
    }

    /** Assigns the empty directory to a group that is being formed. The change is on disk when this method returns. */
    public void enter(String group) {
        assign(GroupManifest.of(options, group, options.id(), State.SETTLED));
    }

    /** Prepares the directory for joining a group under the given voter name. Deletes any existing log. */
    public void join(String group, String name) {
        assign(GroupManifest.of(options, group, name, manifest == null ? State.REPLACING : State.CLEARING));
    }

    private void assign(GroupManifest next) {
        try {
            if (manifest == null) {
                Watermark.create(root);
            }
            write(next);
            if (next.state() == State.CLEARING) {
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
        write(manifest.in(State.REPLACING));
    }

    private void write(GroupManifest next) throws IOException {
        next.write(root);
        manifest = next;
    }

    private static FileChannel lock(Path root) {
        try {
            Files.createDirectories(root);
            FileChannel channel =
                    FileChannel.open(root.resolve(LOCK), StandardOpenOption.CREATE, StandardOpenOption.WRITE);
            if (!tryLock(channel)) {
                channel.close();
                throw DataDirectoryException.unusable(
                        root, "another process is using it", "stop that coordinator or choose another --data-dir");
            }
            return channel;
        } catch (IOException e) {
            throw inaccessible(root, e);
        }
    }

    private static boolean tryLock(FileChannel channel) throws IOException {
        try {
            return channel.tryLock() != null;
        } catch (OverlappingFileLockException e) {
            return false;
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

    private static DataDirectoryException inaccessible(Path root, IOException cause) {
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

    /** Returns this coordinator with its current address. */
    Voter self() {
        return new Voter(manifest.name(), options.address());
    }

    /**
     * Returns the voters that Ratis connects to before it has read the configuration from the log. The list is empty
     * while this coordinator is not a voter, or was added and has not recorded the voters yet.
     *
     * <p>A founding member's address is the one that it reports, or else the one in {@code --peers}. The recorded
     * addresses may be outdated, because a whole group can be restarted at new addresses.
     */
    List<Voter> initialVoters() {
        if (isJoining()) {
            return List.of();
        }
        Map<String, String> addresses = new HashMap<>(options.peers());
        addresses.putAll(reportedAddresses);
        List<Voter> last = manifest.voters().isEmpty()
                ? options.peers().entrySet().stream()
                        .map(peer -> new Voter(peer.getKey(), peer.getValue()))
                        .toList()
                : manifest.voters();
        if (last.stream().noneMatch(voter -> voter.name().equals(manifest.name()))) {
            return List.of();
        }
        return last.stream()
                .map(voter -> new Voter(voter.name(), addresses.getOrDefault(voter.name(), voter.address())))
                .toList();
    }

    /** Returns whether this coordinator still has to be added to the group. */
    boolean isJoining() {
        return manifest.state() == State.REPLACING;
    }

    /** Records that this coordinator has been added to the group or removed from it. */
    synchronized void setState(State state) {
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
            write(next);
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
