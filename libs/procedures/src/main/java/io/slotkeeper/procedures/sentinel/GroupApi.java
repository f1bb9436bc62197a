package io.slotkeeper.procedures.sentinel;

import com.fasterxml.jackson.databind.JsonNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.core.request.RefusalCode;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The requests about groups that go to the coordinators. Methods block. */
record GroupApi(CoordinatorClient client) {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

    JsonNode status() {
        return Json.parse(client.get("/v1/status"));
    }

    /** Sends {@code adopt} or {@code release}, and returns the response. */
    JsonNode request(String action, Optional<String> group, boolean dryRun) {
        Map<String, Object> body = new LinkedHashMap<>();
        body.put("dryRun", dryRun);
        group.ifPresent(name -> body.put("group", name));
        return Json.parse(client.post("/v1/" + action, Json.write(body), REQUEST_TIMEOUT));
    }

    /** Returns the named group. Without a name, returns the only group, or else the only one that qualifies. */
    static GroupStatus select(JsonNode status, Optional<String> name, Predicate<GroupStatus> qualifies) {
        List<GroupStatus> all = GroupStatus.allOf(status);
        if (all.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "These coordinators have no group of servers without cluster mode; see `slotkeeper status`.");
        }
        List<GroupStatus> matching = all.stream()
                .filter(group -> name.map(group.name()::equals).orElse(all.size() == 1 || qualifies.test(group)))
                .toList();
        if (matching.size() != 1) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    name.map(each -> "There is no group '" + each + "'.").orElse("Name the group with --group.")
                            + " The groups are "
                            + all.stream()
                                    .map(group -> group.name() + " (" + group.state() + ")")
                                    .collect(Collectors.joining(", "))
                            + ".");
        }
        return matching.get(0);
    }

    static boolean isRefusal(CommandFailure failure, RefusalCode code) {
        return failure instanceof ProblemException problem && problem.code().equals(code.name());
    }
}
