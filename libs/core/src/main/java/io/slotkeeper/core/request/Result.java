package io.slotkeeper.core.request;

import java.util.Objects;

/** What comes of a {@link Request}. */
public sealed interface Result permits CustodyResult, DrillResult, MaintenanceResult, OperationResult, PromotionResult {
    /**
     * Nothing was done, unless the code is {@link RefusalCode#OUTCOME_UNKNOWN}.
     *
     * @param code stable reason code
     * @param text what is wrong, the rule and the remedy
     */
    record Refused(RefusalCode code, String text)
            implements CustodyResult, DrillResult, MaintenanceResult, OperationResult, PromotionResult {
        public Refused {
            Objects.requireNonNull(code);
            Objects.requireNonNull(text);
        }
    }
}
