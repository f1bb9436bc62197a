package io.slotkeeper.core.protocol;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class AgentScopeTest {
    private final AgentScope scope = new AgentScope("jobs-group", Set.of("jobs"));

    @ParameterizedTest
    @CsvSource({
        "jobs-group, true",
        "jobs-group-12, true",
        "jobs-group-group-0, false",
        "jobs-group.example.com, false",
        "jobs, false",
        "carts-group-0, false"
    })
    void anAgentServesOnlyTheAddressesOfItsOwnName(String agent, boolean allowed) {
        assertThat(List.of(
                        AddressNames.agent(agent, "1f"), AddressNames.leases(agent, "1f"), AddressNames.frames(agent)))
                .allMatch(address -> scope.mayServe(address) == allowed);
    }

    @Test
    void anAgentServesNoAddressOfACoordinator() {
        assertThat(scope.mayServe(AddressNames.term("jobs-group"))).isFalse();
    }
}
