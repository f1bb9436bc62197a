package io.slotkeeper.core.loop;

import io.slotkeeper.core.raftlog.ApplyOutcome;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.Result;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Tracks the requests that are waiting for an answer from this coordinator, and the records that they wait for. Answers
 * a request with {@code OUTCOME_UNKNOWN} if its proposal fails, or if the leadership ends before the answer.
 */
final class PendingRequests {
    private static final String RETRY_ADVICE = "; check `slotkeeper status` before you repeat the request";

    private final Set<Long> pending = new LinkedHashSet<>();
    private final Map<String, Awaited> awaited = new HashMap<>();

    /** A request whose record is being committed, and the callback to run when the record is applied. */
    private record Awaited(long requestId, Consumer<ApplyOutcome> callback) {}

    void onRequest(long requestId) {
        pending.add(requestId);
    }

    void onAnswered(long requestId) {
        pending.remove(requestId);
    }

    static Effect.Answer refusal(long requestId, RefusalCode code, String text) {
        return new Effect.Answer(requestId, new Result.Refused(code, text));
    }

    void await(long requestId, String subject, Consumer<ApplyOutcome> callback) {
        awaited.put(subject, new Awaited(requestId, callback));
    }

    void onApplied(SlotMapRecord record, ApplyOutcome outcome) {
        Awaited request = awaited.remove(record.subject());
        if (request != null) {
            request.callback.accept(outcome);
        }
    }

    /**
     * Returns the answer for the request that was waiting for a failed proposal, if any. The record may still have been
     * committed.
     */
    List<Effect.Answer> onProposalFailed(SlotMapRecord record, String reason) {
        Awaited request = awaited.remove(record.subject());
        return request == null
                ? List.of()
                : List.of(refusal(
                        request.requestId,
                        RefusalCode.OUTCOME_UNKNOWN,
                        "the request may or may not have been committed (" + reason + ")" + RETRY_ADVICE));
    }

    /** Returns the answers for all requests that are still pending when the leadership ends. */
    List<Effect.Answer> abandonAll() {
        return pending.stream()
                .map(requestId -> refusal(
                        requestId,
                        RefusalCode.OUTCOME_UNKNOWN,
                        "this coordinator lost the leadership; the next leader will complete or roll back any change in progress"
                                + RETRY_ADVICE))
                .toList();
    }
}
