package io.slotkeeper.system;

import io.slotkeeper.testkit.net.TestNetwork;
import java.util.List;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Provides tests with a {@link SystemCluster} of three coordinators and three shards with one replica each. Each
 * coordinator, and each agent with its node, has its own test host. Tests are skipped with a reason if test hosts
 * cannot be created.
 *
 * <p>With {@code -Dslotkeeper.faults.standalone=true}, the shards are groups of servers without cluster mode.
 */
final class SharedHosts extends SharedCluster implements ExecutionCondition {
    private static final List<String> HOSTS = List.of("c1", "c2", "c3", "a1", "a2", "a3", "a4", "a5", "a6");

    @Override
    SystemCluster start() {
        HostLayout places = HostLayout.on(TestNetwork.create(HOSTS));
        SystemOptions options = Boolean.getBoolean("slotkeeper.faults.standalone")
                ? SystemOptions.ofGroups("hosts", List.of("s1", "s2", "s3"), 1)
                : SystemOptions.of("hosts", 3, 1);
        return SystemCluster.start(options.withCoordinators(3).withHostLayout(places));
    }

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return TestNetwork.missing()
                .map(ConditionEvaluationResult::disabled)
                .orElse(ConditionEvaluationResult.enabled("test networks are available"));
    }
}
