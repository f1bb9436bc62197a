package io.slotkeeper.agent.health;

import io.slotkeeper.agent.AgentOptions;
import io.slotkeeper.agent.node.Credentials;
import io.slotkeeper.agent.node.NodeReply;
import io.slotkeeper.agent.node.NodeWatch;
import io.slotkeeper.agent.node.RedisRequest;
import io.slotkeeper.core.protocol.FailoverCheck;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.vertx.core.Future;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs the {@link FailoverCheck}s without executing any of the commands. {@code COMMAND INFO} shows whether a command exists, and
 * {@code ACL DRYRUN} whether the agent's user may run it. Where the server lacks or denies those two, nothing is reported. Runs on
 * the agent's event loop.
 */
public final class FailoverChecks {
    private static final boolean CAN_SEE_PROCESSES =
            System.getProperty("os.name").equals("Linux");

    /** Upper-case words name the command, and the others are sample arguments. */
    private static final List<String> GROUP_ROLE = List.of("REPLICAOF no one", "CONFIG SET name value");

    private static final List<String> CLUSTER_ROLE =
            List.of("CLUSTER FAILOVER", "CLUSTER REPLICATE id", "CONFIG SET name value");
    private static final List<String> REPAIR = List.of(
            "CLIENT PAUSE 1 write",
            "CLIENT UNPAUSE",
            "CLIENT KILL type normal",
            "CLIENT LIST",
            "MULTI",
            "EXEC",
            "WAIT 1 1",
            "SCRIPT KILL",
            "FLUSHALL",
            "SAVE");
    private static final List<String> CLUSTER_REPAIR = List.of(
            "CLUSTER MEET host 1",
            "CLUSTER FORGET id",
            "CLUSTER ADDSLOTS 1",
            "CLUSTER DELSLOTS 1",
            "CLUSTER SETSLOT 1 stable",
            "CLUSTER BUMPEPOCH",
            "CLUSTER RESET");

    private final AgentOptions options;
    private final NodeWatch node;
    private final Supplier<Optional<String>> hookFailure;
    private final Map<FailoverCheck, String> failed = new EnumMap<>(FailoverCheck.class);
    private List<Object> checkedState = List.of();

    /** @param hookFailure supplies how the last run of the role hook has failed */
    public FailoverChecks(AgentOptions options, NodeWatch node, Supplier<Optional<String>> hookFailure) {
        this.options = options;
        this.node = node;
        this.hookFailure = hookFailure;
    }

    /** Updates the results. The commands are checked again only when the process or its ACL has changed. */
    Future<Void> run(ReportedNodeState state, List<String> acl) {
        record(FailoverCheck.ROLE_HOOK, hookFailure.get());
        List<Object> current = List.of(state.runId(), acl);
        Future<Void> commands = current.equals(checkedState)
                ? Future.succeededFuture()
                : checkCommands(state.isStandalone()).onSuccess(done -> checkedState = current);
        return commands.compose(done -> checkProcess(state.runId()));
    }

    /** Returns what each failed check has found. */
    Map<FailoverCheck, String> failed() {
        return failed;
    }

    private void record(FailoverCheck check, Optional<String> failure) {
        failure.ifPresentOrElse(finding -> failed.put(check, finding), () -> failed.remove(check));
    }

    private Future<Void> checkProcess(String runId) {
        return node.process().canKill(runId).map(can -> {
            record(FailoverCheck.KILL, Optional.of("").filter(none -> CAN_SEE_PROCESSES && !can));
            return null;
        });
    }

    /** Returns samples of the commands of {@link FailoverCheck#ROLE_COMMANDS}, with their words separated by spaces. */
    public static List<String> roleCommands(boolean standalone) {
        return standalone ? GROUP_ROLE : CLUSTER_ROLE;
    }

    /** Returns samples of the commands of {@link FailoverCheck#REPAIR_COMMANDS}. */
    public static List<String> repairCommands(boolean standalone) {
        return standalone
                ? REPAIR
                : Stream.concat(REPAIR.stream(), CLUSTER_REPAIR.stream()).toList();
    }

    /** Returns a sample without its arguments. */
    public static String commandName(String sample) {
        return sample.replaceFirst(" [^A-Z].*", "");
    }

    private Future<Void> checkCommands(boolean standalone) {
        return check(FailoverCheck.ROLE_COMMANDS, roleCommands(standalone))
                .compose(done -> check(FailoverCheck.REPAIR_COMMANDS, repairCommands(standalone)));
    }

    private Future<Void> check(FailoverCheck check, List<String> samples) {
        List<RedisRequest> requests = new ArrayList<>();
        for (String sample : samples) {
            String[] words = sample.split(" ", -1);
            words[0] = options.renamed().of(words[0]);
            requests.add(RedisRequest.of("COMMAND", "INFO", words[0]));
            RedisRequest dryRun = RedisRequest.of(
                    "ACL",
                    "DRYRUN",
                    options.credentials().flatMap(Credentials::user).orElse("default"));
            Stream.of(words).forEach(dryRun::arg);
            requests.add(dryRun);
        }
        return node.run(requests).map(replies -> {
            String unusable = IntStream.range(0, samples.size())
                    .filter(i -> isMissing(replies.get(2 * i)) || isDenied(replies.get(2 * i + 1)))
                    .mapToObj(i -> commandName(samples.get(i)))
                    .collect(Collectors.joining(", "));
            record(check, Optional.of(unusable).filter(names -> !names.isEmpty()));
            return null;
        });
    }

    private static boolean isMissing(NodeReply info) {
        return !info.isError() && info.size() == 1 && info.element(0).size() == 0;
    }

    /** A denial is a string that gives the reason. An error means that the dry run itself is not possible. */
    private static boolean isDenied(NodeReply dryRun) {
        return !dryRun.isError() && !dryRun.text().equals("OK");
    }
}
