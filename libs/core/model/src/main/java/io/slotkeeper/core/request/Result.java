package io.slotkeeper.core.request;

import java.util.Objects;

/** The result of a {@link Request}. */
public sealed interface Result
        permits ManagementResult, DrillResult, MaintenanceResult, OperationResult, PromotionResult {
    /**
     * The request was refused. Nothing was changed, unless the code is {@link RefusalCode#OUTCOME_UNKNOWN}.
     *
     * @param code the stable reason code
     * @param text the problem, the violated rule and the remedy
     */
    record Refused(RefusalCode code, String text)
            implements ManagementResult, DrillResult, MaintenanceResult, OperationResult, PromotionResult {
        public Refused {
            Objects.requireNonNull(code);
            Objects.requireNonNull(text);
        }
    }
}
