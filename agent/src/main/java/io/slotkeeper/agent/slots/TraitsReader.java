package io.slotkeeper.agent.slots;

import io.slotkeeper.agent.node.InfoReply;
import io.slotkeeper.agent.node.NodeCommands;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.CommandRefusal;
import io.slotkeeper.core.protocol.MigrationTraits;
import io.slotkeeper.core.protocol.Persistence;
import io.slotkeeper.resp.Keyspace;
import io.vertx.core.Future;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads the {@link MigrationTraits} of the local node. Changes nothing. */
final class TraitsReader {
    private static final String LIST_INDEXES = "FT._LIST";
    private static final String INDEX_COUNT = "search_number_of_indexes";
    private static final Pattern SEARCH_MODULE = Pattern.compile("^module:name=(search\\w*|ft),", Pattern.MULTILINE);

    private static final List<String> COMMANDS = Stream.concat(
                    MigrationTraits.SOURCE_COMMANDS.stream(), MigrationTraits.TARGET_COMMANDS.stream())
            .distinct()
            .toList();

    /**
     * The number of dummy arguments for each command, because {@code ACL DRYRUN} checks the arity. The default is one.
     */
    private static final Map<String, Integer> ARGUMENTS = Map.of(
            "CLIENT UNPAUSE", 0,
            "CLUSTER BUMPEPOCH", 0,
            "CLUSTER GETKEYSINSLOT", 2,
            "CLUSTER SETSLOT", 2,
            "EXEC", 0,
            "MULTI", 0,
            "PSYNC", 2,
            "RESTORE-ASKING", 3);

    private final NodeCommands node;

    /** False once the node has denied {@code ACL}: every further attempt would add to its ACL log. */
    private boolean mayUseAcl = true;

    TraitsReader(NodeCommands node) {
        this.node = node.serving();
    }

    Future<MigrationTraits> read() {
        RedisRequest commandInfo = RedisRequest.of("COMMAND").arg("INFO").arg(LIST_INDEXES);
        COMMANDS.forEach(command -> commandInfo.arg(command.split(" ", 2)[0]));
        return node.run(List.of(
                        commandInfo,
                        RedisRequest.of("INFO", "modules"),
                        RedisRequest.INFO_KEYSPACE,
                        RedisRequest.configGet("appendonly"),
                        RedisRequest.configGet("save")))
                .compose(replies -> listIndexes(replies.get(0))
                        .compose(listed -> denied().map(denied -> traits(replies, listed, denied))));
    }

    private Future<NodeReply> listIndexes(NodeReply commandInfo) {
        return isUnknown(commandInfo, 0)
                ? Future.succeededFuture(NodeReply.error("ERR unknown command"))
                : node.run(RedisRequest.of(LIST_INDEXES));
    }

    private static MigrationTraits traits(List<NodeReply> replies, NodeReply listed, Set<String> denied) {
        Set<String> refused = new HashSet<>(denied);
        IntStream.range(0, COMMANDS.size())
                .filter(i -> isUnknown(replies.get(0), 1 + i))
                .forEach(i -> refused.add(COMMANDS.get(i)));
        return new MigrationTraits(
                listed.elements().stream().map(NodeReply::text).collect(Collectors.toSet()),
                listed.isError() && mayHaveIndexes(replies.get(1).text()),
                !Keyspace.parse(replies.get(2).text()).otherDatabases().isEmpty(),
                refused,
                Optional.ofNullable(replies.get(3).fields().get("appendonly"))
                        .map(appendOnly -> Persistence.of(
                                appendOnly, replies.get(4).fields().getOrDefault("save", ""))));
    }

    private static boolean mayHaveIndexes(String modules) {
        InfoReply info = InfoReply.parse(modules);
        return info.has(INDEX_COUNT)
                ? info.number(INDEX_COUNT, 0) > 0
                : SEARCH_MODULE.matcher(modules).find();
    }

    /**
     * Returns whether the server does not know the command at this index. Returns false if {@code COMMAND INFO} itself
     * was refused.
     */
    private static boolean isUnknown(NodeReply commandInfo, int index) {
        return commandInfo.size() > index && commandInfo.element(index).size() == 0;
    }

    /**
     * Returns the commands that the agent's ACL user may not run. The result is empty before Redis 7, or without
     * permission to run {@code ACL}.
     */
    private Future<Set<String>> denied() {
        if (!mayUseAcl) {
            return Future.succeededFuture(Set.of());
        }
        return node.run(RedisRequest.of("ACL", "WHOAMI"))
                .compose(user -> user.isError()
                        ? Future.succeededFuture(List.of(user))
                        : node.run(COMMANDS.stream()
                                .map(command -> dryRun(user.text(), command))
                                .toList()))
                .map(verdicts -> {
                    mayUseAcl = !CommandRefusal.isIn(verdicts.get(0).error());
                    return IntStream.range(0, verdicts.size())
                            .filter(i -> !verdicts.get(i).isError()
                                    && !verdicts.get(i).text().equals("OK"))
                            .mapToObj(COMMANDS::get)
                            .collect(Collectors.toSet());
                });
    }

    private static RedisRequest dryRun(String user, String command) {
        RedisRequest request = RedisRequest.of("ACL").arg("DRYRUN").arg(user);
        Arrays.stream(command.split(" ", -1)).forEach(request::arg);
        IntStream.range(0, ARGUMENTS.getOrDefault(command, 1)).forEach(i -> request.arg(0));
        return request;
    }
}
