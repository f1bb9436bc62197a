package io.slotkeeper.core.protocol;

import java.util.Arrays;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The {@link Heartbeat} section on write obstacles, users, functions and declarations. Readers ignore names that they do not know.
 *
 * @param agent stable name of the agent
 * @param instance which process of that agent speaks
 * @param facts by name
 */
public record NodeCondition(String agent, String instance, SortedMap<String, String> facts) {
    private static final int FORMAT = 1;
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

    public NodeCondition {
        facts = Collections.unmodifiableSortedMap(new TreeMap<>(facts));
    }

    /**
     * Of a node's answers.
     *
     * @param users ACL users to a digest of their rights; absent when the agent may not read them
     * @param libraries libraries of functions to a digest of their code; absent when the server has none, or the agent may not read them
     */
    public static NodeCondition of(
            String agent,
            String instance,
            Optional<WriteObstacle> obstacle,
            Optional<Map<String, String>> users,
            Optional<Map<String, String>> libraries) {
        SortedMap<String, String> facts = new TreeMap<>();
        obstacle.ifPresent(found -> facts.put(OBSTACLE, found.name()));
        put(facts, USER, users);
        put(facts, LIBRARY, libraries);
        return new NodeCondition(agent, instance, facts);
    }

    private static void put(SortedMap<String, String> facts, String kind, Optional<Map<String, String>> values) {
        values.ifPresent(known -> {
            facts.put(kind, "");
            known.forEach((name, digest) -> facts.put(kind + name, digest));
        });
    }

    /** Why the node takes no writes; empty when it does, as far as it says. */
    public Optional<WriteObstacle> obstacle() {
        String named = facts.getOrDefault(OBSTACLE, "");
        if (named.isEmpty()) {
            return Optional.empty();
        }
        return Arrays.stream(WriteObstacle.values())
                .filter(obstacle -> obstacle.name().equals(named))
                .findFirst();
    }

    /** ACL users to a digest of their rights; absent when nobody knows. */
    public Optional<SortedMap<String, String>> users() {
        return named(USER);
    }

    /**
     * Returns a copy with digests of what the users' rules mean, which are the same on all server versions. The digests of {@link #users} depend on how
     * a server prints the rules; they remain for leaders of 0.2.
     */
    public NodeCondition withUserRules(Optional<Map<String, String>> digests) {
        SortedMap<String, String> more = new TreeMap<>(facts);
        put(more, USER_RULES, digests);
        return new NodeCondition(agent, instance, more);
    }

    /** See {@link #withUserRules}; absent from agents of 0.2. */
    public Optional<SortedMap<String, String>> userRules() {
        return named(USER_RULES);
    }

    /** Libraries of functions to a digest of their code; absent when nobody knows. */
    public Optional<SortedMap<String, String>> libraries() {
        return named(LIBRARY);
    }

    /**
     * The same with what has become of the declarations for all nodes.
     *
     * @param revision that the node has; 0 for none
     * @param refused what the node does not take of them, for people; empty when it takes all
     * @param changed names with their kinds that somebody has changed at the node since, and what they are there now
     */
    public NodeCondition withDeclared(long revision, String refused, Map<String, String> changed) {
        SortedMap<String, String> more = new TreeMap<>(facts);
        more.put(DECLARED, Long.toString(revision));
        if (!refused.isEmpty()) {
            more.put(REFUSED, refused);
        }
        more.put(CHANGED, "");
        changed.forEach((name, value) -> more.put(CHANGED + name, value));
        return new NodeCondition(agent, instance, more);
    }

    /**
     * Returns a copy with facts about the server process.
     *
     * @param release for example {@code Valkey 9.1.0}
     */
    public NodeCondition withProcess(String release, BootGuard guard) {
        SortedMap<String, String> more = new TreeMap<>(facts);
        more.put(SERVER, release);
        more.put(BOOT_GUARD, guard.name());
        return new NodeCondition(agent, instance, more);
    }

    /** Returns a copy that reports the import whose marker key the node holds, if any. */
    public NodeCondition withImport(Optional<UnfinishedImport> found) {
        SortedMap<String, String> more = new TreeMap<>(facts);
        found.ifPresent(unfinished -> {
            more.put(IMPORT_SOURCE, unfinished.source());
            more.put(IMPORT_RUNNING, Boolean.toString(unfinished.running()));
        });
        return new NodeCondition(agent, instance, more);
    }

    /** See {@link #withImport}; agents of 0.2 do not report it. */
    public Optional<UnfinishedImport> unfinishedImport() {
        return Optional.ofNullable(facts.get(IMPORT_SOURCE))
                .map(source -> new UnfinishedImport(source, Boolean.parseBoolean(facts.get(IMPORT_RUNNING))));
    }

    /** The product and version of the server; agents of 0.2 do not report it. */
    public Optional<ServerRelease> release() {
        return ServerRelease.parse(facts.getOrDefault(SERVER, ""));
    }

    public BootGuard bootGuard() {
        return Arrays.stream(BootGuard.values())
                .filter(guard -> guard.name().equals(facts.get(BOOT_GUARD)))
                .findFirst()
                .orElse(BootGuard.UNKNOWN);
    }

    /** The revision of the declarations that the node has; absent when its agent knows nothing of such. */
    public OptionalLong declaredRevision() {
        String revision = facts.getOrDefault(DECLARED, "");
        return revision.matches("[0-9]{1,18}") ? OptionalLong.of(Long.parseLong(revision)) : OptionalLong.empty();
    }

    /** What the node does not take of the declarations; empty when it takes all. */
    public String refusedDeclarations() {
        return facts.getOrDefault(REFUSED, "");
    }

    /** Names, with their kinds, of what is declared and was changed at the node by hand, and what they are there now. */
    public SortedMap<String, String> changedByHand() {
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

    /** Without the values: the hash of a password may be among them. */
    @Override
    public String toString() {
        return "NodeCondition[agent=" + agent + ", facts=" + facts.keySet() + "]";
    }

    public byte[] encode() {
        return WireFormat.encode(FORMAT, this);
    }

    /**
     * Decodes a message.
     *
     * @throws io.slotkeeper.core.codec.MalformedEncodingException if the bytes are none of this format
     */
    public static NodeCondition decode(byte[] bytes) {
        return WireFormat.decode(bytes, FORMAT, "node condition", NodeCondition.class);
    }
}
