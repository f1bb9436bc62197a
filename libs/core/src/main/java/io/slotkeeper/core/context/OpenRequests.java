package io.slotkeeper.core.context;

import io.slotkeeper.core.record.ApplyOutcome;
import io.slotkeeper.core.record.SlotMapRecord;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Who waits for an answer of this coordinator, and what for. The one place that says that the outcome of a request is unknown:
 * when its record got lost on the way, or the leadership ended before the answer.
 */
final class OpenRequests {
    private static final String REPEAT = "; look at the status before repeating the request";

    private final Set<Long> open = new LinkedHashSet<>();
    private final Map<String, Awaited> awaited = new HashMap<>();

    /** A request whose record is on its way, and what follows once it is applied. */
    private record Awaited(long requestId, Consumer<ApplyOutcome> then) {}

    void opened(long requestId) {
        open.add(requestId);
    }

    void answered(long requestId) {
        open.remove(requestId);
    }

    static Effect.Answer refusal(long requestId, RefusalCode code, String text) {
        return new Effect.Answer(requestId, new Result.Refused(code, text));
    }

    void await(long requestId, String subject, Consumer<ApplyOutcome> then) {
        awaited.put(subject, new Awaited(requestId, then));
    }

    void applied(SlotMapRecord record, ApplyOutcome outcome) {
        Awaited request = awaited.remove(record.subject());
        if (request != null) {
            request.then.accept(outcome);
        }
    }

    /** The answer to whoever waited for a record that did not get through, or perhaps did. */
    List<Effect.Answer> failed(SlotMapRecord record, String why) {
        Awaited request = awaited.remove(record.subject());
        return request == null
                ? List.of()
                : List.of(refusal(
                        request.requestId,
                        RefusalCode.OUTCOME_UNKNOWN,
                        "the request may or may not be committed (" + why + ")" + REPEAT));
    }

    /** The answers to all who wait still. */
    List<Effect.Answer> abandoned() {
        return open.stream()
                .map(requestId -> refusal(
                        requestId,
                        RefusalCode.OUTCOME_UNKNOWN,
                        "this coordinator lost the leadership, and the next leader finishes or undoes what was begun"
                                + REPEAT))
                .toList();
    }
}
