package io.slotkeeper.procedures.sentinel;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.slotkeeper.admin.CoordinatorClient;
import io.slotkeeper.admin.Json;
import io.slotkeeper.admin.ProblemException;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.core.request.RefusalCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** The requests about groups that go to the coordinators. Methods block. */
record GroupApi(CoordinatorClient client) {
    private static final Duration REQUEST_TIMEOUT = Duration.ofSeconds(15);

    JsonNode status() {
        return client.read("/v1/status");
    }

    /** Sends {@code adopt} or {@code release}, and returns the coordinator's sentence. */
    String request(String action, Optional<String> group, boolean dryRun) {
        ObjectNode body = Json.object().put("dryRun", dryRun).put("group", group.orElse(null));
        return Json.sentence(client.post("/v1/" + action, body, REQUEST_TIMEOUT));
    }

    /** Returns the named group. Without a name, returns the only group, or else the only one that qualifies. */
    static GroupStatus select(JsonNode status, Optional<String> name, Predicate<GroupStatus> qualifies) {
        List<GroupStatus> all = GroupStatus.allOf(status);
        if (all.isEmpty()) {
            throw CommandFailure.failed(
                    "These coordinators have no group of servers without cluster mode; see `slotkeeper status`.");
        }
        List<GroupStatus> matching = all.stream()
                .filter(group -> name.map(group.name()::equals).orElse(all.size() == 1 || qualifies.test(group)))
                .toList();
        if (matching.size() != 1) {
            throw CommandFailure.failed(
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
