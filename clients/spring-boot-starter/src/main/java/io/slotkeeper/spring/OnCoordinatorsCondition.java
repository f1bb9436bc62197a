package io.slotkeeper.spring;

import java.util.List;
import org.springframework.boot.autoconfigure.condition.ConditionOutcome;
import org.springframework.boot.autoconfigure.condition.SpringBootCondition;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.context.annotation.ConditionContext;
import org.springframework.core.type.AnnotatedTypeMetadata;

/** Matches if {@code slotkeeper.coordinators} is not empty. {@code ConditionalOnProperty} would miss a YAML list. */
final class OnCoordinatorsCondition extends SpringBootCondition {
    @Override
    public ConditionOutcome getMatchOutcome(ConditionContext context, AnnotatedTypeMetadata metadata) {
        List<String> coordinators = Binder.get(context.getEnvironment())
                .bind("slotkeeper.coordinators", Bindable.listOf(String.class))
                .orElse(List.of());
        return coordinators.isEmpty()
                ? ConditionOutcome.noMatch("slotkeeper.coordinators is not set")
                : ConditionOutcome.match("slotkeeper.coordinators is set");
    }
}
