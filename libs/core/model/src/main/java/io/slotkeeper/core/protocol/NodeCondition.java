package io.slotkeeper.core.protocol;

import io.slotkeeper.core.map.NodeId;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The {@link Heartbeat} section about write obstacles, ACL users, functions and the managed configuration. Readers
 * ignore unknown names.
 *
 * @param agent the stable name of the agent
 * @param instance the id of the agent process
 * @param facts the values by name
 */
public record NodeCondition(String agent, String instance, SortedMap<String, String> facts) implements WireMessage {
    /** The priority of a node that reports none. It is also the default of {@code replica-priority}. */
    public static final int DEFAULT_PRIORITY = 100;

    /** The highest number for a priority, which is the least preferred one. */
    public static final int MAX_PRIORITY = 999_999_999;

    private static final String OBSTACLE = "obstacle";
    private static final String USER = "user:";
    private static final String USER_RULES = "rules:";
    private static final String LIBRARY = "library:";
    private static final String DECLARED = "declared";
    private static final String REFUSED = "declared-refused";
    private static final String CHANGED = "changed:";
    private static final String SERVER = "server";
    private static final String BOOT_GUARD = "boot-guard";
    private static final String IMPORT_SOURCE = "import-source";
    private static final String IMPORT_RUNNING = "import-running";
    private static final String PRIORITY = "priority";
    private static final String REPLICAS = "replicas";
    private static final String RESPONSIVE_REPLICAS = "responsive-replicas";
    private static final String APPLY_ERRORS = "apply-errors";
    private static final String CONTACT_LOSS = "contact-loss";
    private static final String SYNC_REQUESTED = "sync-requested";
    private static final String ADDRESS_NEEDED = "primary-address-needed";
    private static final String SOLE_PROCESS = "sole-process:";
    private static final String SETTING = "setting:";
    private static final String SHARD_SETTINGS = "shard-settings";
    private static final String SHORTFALL = "settings-shortfall";
    private static final String OWN_SETTING = "own-setting:";
    private static final String LOST_WRITES = "lost-writes:";
    private static final String ADVISED_BACKLOG = "advised-backlog-mb";
    private static final String FAILED_CHECK = "failed-check:";
    private static final String AGENT_HOST = "agent-host";
    private static final String MEMBER = "member";
    private static final String QUIET = "quiet";
    private static final String KNOWN_NODES = "known-nodes";
    private static final String OWNER_ADDRESSES = "owner-addresses";
    private static final String START_FAILURE = "start-failure";
    private static final String TIMER = "lease-timer";
    private static final String AWAITED_PEER = "awaited-peer:";
    private static final Pattern COUNT = Pattern.compile("[0-9]{1,9}");

    public NodeCondition {
        facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
    }

    /**
     * Creates the section from the node's replies.
     *
     * @param users a digest of the rules of each ACL user; absent if the agent may not read the users
     * @param libraries a digest of the code of each function library; absent if the server does not support functions,
     *     or the agent may not read them
     */
    public static NodeCondition of(
            String agent,
            String instance,
            Optional<WriteObstacle> obstacle,
            Optional<Map<String, String>> users,
            Optional<Map<String, String>> libraries) {
        SortedMap<String, String> facts = new TreeMap<>();
        obstacle.ifPresent(found -> facts.put(OBSTACLE, found.name()));
        users.ifPresent(digests -> putAll(facts, USER, digests));
        libraries.ifPresent(digests -> putAll(facts, LIBRARY, digests));
        return new NodeCondition(agent, instance, facts);
    }

    /** Adds entries of one kind, after an empty entry that tells none from unknown. */
    private static void putAll(Map<String, String> facts, String kind, Map<String, String> values) {
        facts.put(kind, "");
        values.forEach((name, value) -> facts.put(kind + name, value));
    }

    private NodeCondition with(Map<String, String> more) {
        SortedMap<String, String> updated = new TreeMap<>(facts);
        updated.putAll(more);
        return new NodeCondition(agent, instance, updated);
    }

    private NodeCondition withAll(String kind, Map<String, String> values) {
        Map<String, String> more = new HashMap<>();
        putAll(more, kind, values);
        return with(more);
    }

    /** Returns the reason why the node rejects writes, or empty if it reports none. */
    public Optional<WriteObstacle> obstacle() {
        return constant(OBSTACLE, WriteObstacle.class);
    }

    /** Returns a digest of the rules of each ACL user; absent if the users are unknown. */
    public Optional<SortedMap<String, String>> users() {
        return named(USER);
    }

    /**
     * Returns a copy with digests of the users' normalized rules, which are the same on all server versions. The
     * digests in {@link #users} depend on how a server prints the rules, and remain for leaders of release 0.2.
     */
    public NodeCondition withUserRules(Optional<Map<String, String>> digests) {
        return digests.map(known -> withAll(USER_RULES, known)).orElse(this);
    }

    /** Returns the digests of {@link #withUserRules}. */
    public Optional<SortedMap<String, String>> userRules() {
        return named(USER_RULES);
    }

    /** Returns a digest of the code of each function library; absent if the libraries are unknown. */
    public Optional<SortedMap<String, String>> libraries() {
        return named(LIBRARY);
    }

    /**
     * Returns a copy with the state of the managed users, settings and functions on the node.
     *
     * @param revision the revision that the node has applied; 0 for none
     * @param refused a message about the entries that the node rejects; empty if it accepts all
     * @param changed the entries that were changed manually on the node since then, by prefixed name, with their
     *     current values
     */
    public NodeCondition withDeclared(long revision, String refused, Map<String, String> changed) {
        NodeCondition updated = with(Map.of(DECLARED, Long.toString(revision))).withAll(CHANGED, changed);
        return refused.isEmpty() ? updated : updated.with(Map.of(REFUSED, refused));
    }

    /**
     * Returns a copy with facts about the server process.
     *
     * @param release the product and version, such as {@code Valkey 9.1.0}
     */
    public NodeCondition withProcess(String release, BootGuard guard) {
        return with(Map.of(SERVER, release, BOOT_GUARD, guard.name()));
    }

    /** Returns a copy that reports the import whose marker key the node holds, if any. */
    public NodeCondition withImport(Optional<UnfinishedImport> found) {
        return found.map(it -> with(Map.of(IMPORT_SOURCE, it.source(), IMPORT_RUNNING, Boolean.toString(it.running()))))
                .orElse(this);
    }

    /**
     * Returns a copy with facts about replication.
     *
     * @param priority the promotion priority. As in Redis, a lower number is preferred, and 0 means never automatically
     * @param connectedReplicas the number of connected replicas that can answer {@code WAIT}, so without backups and imports
     */
    public NodeCondition withReplication(int priority, int connectedReplicas) {
        return with(Map.of(PRIORITY, Integer.toString(priority), REPLICAS, Integer.toString(connectedReplicas)));
    }

    /** Returns the priority of {@link #withReplication}. */
    public OptionalInt priority() {
        return count(PRIORITY);
    }

    /** Returns the replica count of {@link #withReplication}. */
    public OptionalInt connectedReplicas() {
        return count(REPLICAS);
    }

    /**
     * Returns a copy with facts about the replication stream.
     *
     * @param responsiveReplicas the number of this primary's replicas whose acknowledgments arrive
     * @param applyErrors the number of its primary's commands that this replica has failed to apply
     */
    public NodeCondition withStream(int responsiveReplicas, int applyErrors) {
        return with(Map.of(
                RESPONSIVE_REPLICAS,
                Integer.toString(responsiveReplicas),
                APPLY_ERRORS,
                Integer.toString(applyErrors)));
    }

    /** Returns the replica count of {@link #withStream}. */
    public OptionalInt responsiveReplicas() {
        return count(RESPONSIVE_REPLICAS);
    }

    /** Returns the error count of {@link #withStream}; 0 if the agent does not report it. */
    public int applyErrors() {
        return count(APPLY_ERRORS).orElse(0);
    }

    /** Returns a copy that states whether a replica or a backup is waiting for a full sync from the node. */
    public NodeCondition withSyncRequested(boolean requested) {
        return with(Map.of(SYNC_REQUESTED, Boolean.toString(requested)));
    }

    public boolean isSyncRequested() {
        return Boolean.parseBoolean(facts.get(SYNC_REQUESTED));
    }

    /** Returns a copy for a replica that follows its primary's host name, or an IP address that the name no longer has. */
    public NodeCondition withPrimaryAddressNeeded() {
        return with(Map.of(ADDRESS_NEEDED, ""));
    }

    public boolean needsPrimaryAddress() {
        return facts.containsKey(ADDRESS_NEEDED);
    }

    /** Returns a copy that states since when, on the agent's clock, no other process has run as the node. */
    public NodeCondition withSoleProcess(String runId, long sinceNanos) {
        return with(Map.of(SOLE_PROCESS + runId, Long.toString(sinceNanos)));
    }

    /** Returns whether no other process has run as the node since that time on the agent's clock. */
    public boolean isSoleProcessSince(String runId, long nanos) {
        String since = facts.get(SOLE_PROCESS + runId);
        return since != null && nanos - Long.parseLong(since) >= 0;
    }

    /** Returns a copy with the settings that decide whether a replica can apply its primary's commands. */
    public NodeCondition withSettings(Map<String, String> settings) {
        return withAll(SETTING, settings);
    }

    /** Returns the settings of {@link #withSettings}. */
    public SortedMap<String, String> settings() {
        return named(SETTING).orElseGet(TreeMap::new);
    }

    /**
     * Returns a copy with the settings of the shard that the agent holds.
     *
     * @param shortfall what the node cannot take over of them, as a clause; empty for nothing
     */
    public NodeCondition withShardSettings(ShardSettings held, String shortfall) {
        NodeCondition updated = with(Map.of(SHARD_SETTINGS, held.toText()));
        return shortfall.isEmpty() ? updated : updated.with(Map.of(SHORTFALL, shortfall));
    }

    /** Returns the settings of {@link #withShardSettings}. Agents of release 0.4 report none. */
    public Optional<ShardSettings> shardSettings() {
        return Optional.ofNullable(facts.get(SHARD_SETTINGS)).flatMap(ShardSettings::ofText);
    }

    public Optional<String> settingsShortfall() {
        return Optional.ofNullable(facts.get(SHORTFALL));
    }

    /** Returns a copy with the values that the agent has replaced, or would replace on a managed node. */
    public NodeCondition withOwnSettings(OwnSettings own) {
        return withAll(OWN_SETTING, own.values());
    }

    /** Returns the values of {@link #withOwnSettings}. */
    public OwnSettings ownSettings() {
        return named(OWN_SETTING).map(OwnSettings::new).orElse(OwnSettings.NONE);
    }

    /** Returns a copy with the records of an agent that saves lost writes. */
    public NodeCondition withLostWrites(List<LostWrites> records) {
        return withAll(LOST_WRITES, records.stream().collect(Collectors.toMap(LostWrites::id, LostWrites::toText)));
    }

    /** Returns a copy with the {@code repl-backlog-size} that the write rate calls for, if the node has less. */
    public NodeCondition withAdvisedBacklog(OptionalLong bytes) {
        return bytes.isEmpty()
                ? this
                : with(Map.of(ADVISED_BACKLOG, Long.toString(Math.max(1, bytes.getAsLong() >> 20))));
    }

    public OptionalInt advisedBacklogMegabytes() {
        return count(ADVISED_BACKLOG);
    }

    /** Returns whether the agent saves lost writes. */
    public boolean savesLostWrites() {
        return facts.containsKey(LOST_WRITES);
    }

    public List<LostWrites> lostWrites() {
        return named(LOST_WRITES).orElseGet(TreeMap::new).values().stream()
                .flatMap(text -> LostWrites.ofText(text).stream())
                .toList();
    }

    /** Returns a copy that states why the agent gets no reply from the server. */
    public NodeCondition withContactLoss(ContactLoss loss) {
        return with(Map.of(CONTACT_LOSS, loss.name()));
    }

    public ContactLoss contactLoss() {
        return constant(CONTACT_LOSS, ContactLoss.class).orElse(ContactLoss.NONE);
    }

    /**
     * Returns a copy with the results of the agent's {@link FailoverCheck}s.
     *
     * @param agentHost the address at which the agent itself listens
     * @param failed what each failed check has found
     */
    public NodeCondition withChecks(String agentHost, Map<FailoverCheck, String> failed) {
        SortedMap<String, String> updated = new TreeMap<>(facts);
        updated.put(AGENT_HOST, agentHost);
        failed.forEach((check, finding) -> updated.put(FAILED_CHECK + check.name(), finding));
        return new NodeCondition(agent, instance, updated);
    }

    /** Returns what a check of {@link #withChecks} has found, if it has failed. */
    public Optional<String> failure(FailoverCheck check) {
        return Optional.ofNullable(facts.get(FAILED_CHECK + check.name()));
    }

    public Optional<String> agentHost() {
        return Optional.ofNullable(facts.get(AGENT_HOST));
    }

    /** Returns a copy with another promotion priority. */
    public NodeCondition withPriority(int priority) {
        return with(Map.of(PRIORITY, Integer.toString(priority)));
    }

    /**
     * Returns a copy that names the Hazelcast member of an agent that shares its process with others.
     *
     * @param quiet see {@link #isQuiet}
     */
    public NodeCondition withMember(String name, boolean quiet) {
        return with(quiet ? Map.of(MEMBER, name, QUIET, "") : Map.of(MEMBER, name));
    }

    /** Returns whether the agent omits heartbeats while nothing changes, and lets the other agents of its member show that it is alive. */
    public boolean isQuiet() {
        return facts.containsKey(QUIET);
    }

    /** Returns the name of the agent's Hazelcast member. */
    public String member() {
        return facts.getOrDefault(MEMBER, agent);
    }

    private OptionalInt count(String name) {
        String value = facts.get(name);
        return value != null && COUNT.matcher(value).matches()
                ? OptionalInt.of(Integer.parseInt(value))
                : OptionalInt.empty();
    }

    /** Returns a copy with the {@link ViewDigest#ofNodes digest} of the nodes that a cluster node knows, including itself. */
    public NodeCondition withKnownNodes(long digest) {
        return with(Map.of(KNOWN_NODES, Long.toHexString(digest)));
    }

    /**
     * Returns a copy with the agent's part in lease timers.
     *
     * @param timer the timer that the agent holds on another node
     * @param awaitedPeers the peers whose consent the agent's own, paused primary has been waiting for
     */
    public NodeCondition withTimers(TimerStatus timer, List<NodeId> awaitedPeers) {
        SortedMap<String, String> updated = new TreeMap<>(facts);
        updated.put(TIMER, timer.toText());
        awaitedPeers.forEach(peer -> updated.put(AWAITED_PEER + peer.hex(), ""));
        return new NodeCondition(agent, instance, updated);
    }

    /** Returns the timer of {@link #withTimers}; empty if the agent runs release 0.4.0. */
    public Optional<TimerStatus> timer() {
        return Optional.ofNullable(facts.get(TIMER)).flatMap(TimerStatus::parse);
    }

    /** Returns whether the peer is one of those in {@link #withTimers}. */
    public boolean awaits(NodeId peer) {
        return facts.containsKey(AWAITED_PEER + peer.hex());
    }

    /** Returns a copy with the {@link ViewDigest#ofHosts digest} of the hosts to which a cluster node redirects clients. */
    public NodeCondition withOwnerAddresses(long digest) {
        return with(Map.of(OWNER_ADDRESSES, Long.toHexString(digest)));
    }

    /** Returns whether the digest of {@link #withOwnerAddresses} differs from this one. */
    public boolean knowsOtherAddressesThan(long digest) {
        String reported = facts.get(OWNER_ADDRESSES);
        return reported != null && !reported.equals(Long.toHexString(digest));
    }

    /** Returns a copy with the reason why the server's last start has failed, as a clause. */
    public NodeCondition withStartFailure(String cause) {
        return with(Map.of(START_FAILURE, cause));
    }

    public Optional<String> startFailure() {
        return Optional.ofNullable(facts.get(START_FAILURE));
    }

    /** Returns whether the digest of {@link #withKnownNodes} differs from this one. */
    public boolean knowsOtherNodesThan(long digest) {
        String reported = facts.get(KNOWN_NODES);
        return reported != null && !reported.equals(Long.toHexString(digest));
    }

    /** Returns the import of {@link #withImport}. */
    public Optional<UnfinishedImport> unfinishedImport() {
        return Optional.ofNullable(facts.get(IMPORT_SOURCE))
                .map(source -> new UnfinishedImport(source, Boolean.parseBoolean(facts.get(IMPORT_RUNNING))));
    }

    /** Returns the product and version of the server. */
    public Optional<ServerRelease> release() {
        return ServerRelease.parse(facts.getOrDefault(SERVER, ""));
    }

    public BootGuard bootGuard() {
        return constant(BOOT_GUARD, BootGuard.class).orElse(BootGuard.UNKNOWN);
    }

    /** Returns empty also for a constant that a later release has added. */
    private <T extends Enum<T>> Optional<T> constant(String name, Class<T> type) {
        return Optional.ofNullable(facts.get(name))
                .flatMap(value -> Arrays.stream(type.getEnumConstants())
                        .filter(constant -> constant.name().equals(value))
                        .findFirst());
    }

    /**
     * Returns the revision of the managed configuration that the node has applied; absent if its agent does not support
     * that feature.
     */
    public OptionalLong declaredRevision() {
        String revision = facts.getOrDefault(DECLARED, "");
        return revision.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(revision)) : OptionalLong.empty();
    }

    /** Returns a message about the managed entries that the node rejects; empty if it accepts all. */
    public String refusedDeclarations() {
        return facts.getOrDefault(REFUSED, "");
    }

    /**
     * Returns the managed entries that were changed manually on the node, by prefixed name, with their current values.
     */
    public SortedMap<String, String> manualChanges() {
        return named(CHANGED).orElseGet(TreeMap::new);
    }

    private Optional<SortedMap<String, String>> named(String kind) {
        if (!facts.containsKey(kind)) {
            return Optional.empty();
        }
        SortedMap<String, String> values = new TreeMap<>();
        facts.tailMap(kind).entrySet().stream()
                .takeWhile(fact -> fact.getKey().startsWith(kind))
                .skip(1)
                .forEach(fact -> values.put(fact.getKey().substring(kind.length()), fact.getValue()));
        return Optional.of(values);
    }

    /** Omits the values, which may include a password hash. */
    @Override
    public String toString() {
        return "NodeCondition[agent=" + agent + ", facts=" + facts.keySet() + "]";
    }

    /**
     * Decodes the section.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are not a valid section in this format
     */
    public static NodeCondition decode(byte[] bytes) {
        return WireFormat.decode(bytes, "node condition", NodeCondition.class);
    }
}
