package io.slotkeeper.simulation.scenario;

import io.slotkeeper.core.options.DisposableData;
import io.slotkeeper.core.options.ForeignChangePolicy;
import io.slotkeeper.core.options.Policies;
import io.slotkeeper.core.options.ShardLoss;
import io.slotkeeper.core.options.SparePolicy;
import io.slotkeeper.core.options.WriteSafety;
import io.slotkeeper.core.plan.Grouping;

/** Builds policies that differ from the defaults. */
public final class PoliciesBuilder {
    private WriteSafety writeSafety = Policies.DEFAULTS.writeSafety();
    private ShardLoss shardLoss = Policies.DEFAULTS.shardLoss();
    private ForeignChangePolicy foreignChange = Policies.DEFAULTS.foreignChange();
    private SparePolicy spares = Policies.DEFAULTS.spares();
    private Grouping grouping = Policies.DEFAULTS.grouping();
    private boolean uncleanRecovery = Policies.DEFAULTS.uncleanRecovery();
    private DisposableData disposableData = Policies.DEFAULTS.disposableData();

    public PoliciesBuilder with(WriteSafety value) {
        writeSafety = value;
        return this;
    }

    public PoliciesBuilder with(ShardLoss value) {
        shardLoss = value;
        return this;
    }

    public PoliciesBuilder with(ForeignChangePolicy value) {
        foreignChange = value;
        return this;
    }

    public PoliciesBuilder with(SparePolicy value) {
        spares = value;
        return this;
    }

    public PoliciesBuilder with(Grouping value) {
        grouping = value;
        return this;
    }

    public PoliciesBuilder withUncleanRecovery(boolean value) {
        uncleanRecovery = value;
        return this;
    }

    public PoliciesBuilder with(DisposableData value) {
        disposableData = value;
        return this;
    }

    public Policies build() {
        return new Policies(
                writeSafety, shardLoss, foreignChange, spares, grouping, uncleanRecovery, 0, disposableData);
    }
}
