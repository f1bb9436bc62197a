package io.slotkeeper.core.options;

import io.slotkeeper.core.protocol.GroupReport;
import java.util.Set;

/**
 * The groups and shards whose data may be lost, such as caches. They serve again without the operator.
 *
 * @param names their names; {@link #ALL} stands for every one
 */
public record DisposableData(Set<String> names) {
    public static final String ALL = "all";
    public static final DisposableData NONE = new DisposableData(Set.of());

    public DisposableData {
        for (String name : names) {
            if (!GroupReport.NAME.matcher(name).matches()) {
                throw new IllegalArgumentException(
                        "allow-data-loss has '" + name + "'; give the names of groups or shards, or " + ALL);
            }
        }
        names = Set.copyOf(names);
    }

    public boolean includes(String shard) {
        return names.contains(ALL) || names.contains(shard);
    }
}
