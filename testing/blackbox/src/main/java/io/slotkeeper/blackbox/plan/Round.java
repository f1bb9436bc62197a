package io.slotkeeper.blackbox.plan;

import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * What happens between two healthy states of an installation.
 *
 * @param step for a storm, the step that runs once without faults and once while they are injected
 */
public record Round(int number, Layout layout, Optional<Step> step, List<Injection> injections) {
    @Override
    public String toString() {
        return layout
                + step.map(it -> " storm:" + Names.of(it)).orElse("")
                + injections.stream().map(it -> " " + it).collect(Collectors.joining());
    }
}
