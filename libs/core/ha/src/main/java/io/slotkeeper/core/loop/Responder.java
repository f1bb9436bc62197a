package io.slotkeeper.core.loop;

import io.slotkeeper.core.plan.PlanRefusedException;
import io.slotkeeper.core.raftlog.SlotMapRecord;
import io.slotkeeper.core.request.RefusalCode;
import io.slotkeeper.core.request.RefusedException;
import io.slotkeeper.core.request.Result;

/** Answers one request. A handler refuses it by throwing {@link RefusedException} within {@link #attempt}. */
public record Responder(LoopContext context, long requestId) {
    /** Runs a step of the handler. Each callback that may refuse needs its own call. */
    public void attempt(Runnable step) {
        try {
            step.run();
        } catch (RefusedException refused) {
            refuse(refused.code(), refused.getMessage());
        } catch (PlanRefusedException refused) {
            refuse(RefusalCode.valueOf(refused.refusal().name()), refused.getMessage());
        }
    }

    public void answer(Result result) {
        context.emit(new Effect.Answer(requestId, result));
    }

    public void refuse(RefusalCode code, String text) {
        context.refuse(requestId, code, text);
    }
    /** Proposes a record, and continues once it is applied. A rejected record refuses the request. */
    public void commit(SlotMapRecord record, Runnable then) {
        context.proposeFor(
                requestId,
                record,
                outcome -> outcome.rejection()
                        .ifPresentOrElse(
                                rejection -> refuse(RefusalCode.OPERATION_IN_PROGRESS, rejection.text()),
                                () -> attempt(then)));
    }
}
