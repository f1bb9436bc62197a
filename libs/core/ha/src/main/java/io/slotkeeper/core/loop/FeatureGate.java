package io.slotkeeper.core.loop;

import io.slotkeeper.core.observation.ClusterModel;
import io.slotkeeper.core.protocol.FeatureLevel;
import io.slotkeeper.core.raftlog.FeatureLevelRaised;
import io.slotkeeper.core.raftlog.RecordType;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Decides which record types the leader may propose, and remembers those that it had to withhold. A coordinator that cannot
 * read a record cannot continue, so a type needs a {@link FeatureLevel} that all coordinators support. The Raft log proves a
 * level for good. Their announcements prove one only if all have answered this process.
 */
public final class FeatureGate {
    /** Why a record is withheld and what to do, as clauses. */
    public static final String REMEDY =
            "a coordinator runs an earlier release or has not reported its version; upgrade and start all coordinators first";

    /** A withheld proposal is repeated at least this often while it is still needed. */
    private static final long WITHHELD_TTL_MILLIS = 3000;

    private final ClusterModel model;
    private final Map<RecordType, Long> withheldNanos = new EnumMap<>(RecordType.class);
    private int announced = FeatureLevel.OLDEST;

    FeatureGate(ClusterModel model) {
        this.model = model;
    }

    /**
     * Processes the lowest level that the coordinators announce. Every coordinator can read {@link FeatureLevel#OLDEST}, whatever it
     * announces.
     *
     * @return the record that commits it, if it is new
     */
    public Optional<FeatureLevelRaised> onAnnounced(int level) {
        announced = Math.max(level, FeatureLevel.OLDEST);
        return model.state().initialized() && announced > model.state().featureLevel()
                ? Optional.of(new FeatureLevelRaised(announced))
                : Optional.empty();
    }

    boolean isReadable(RecordType type) {
        return supports(type.level());
    }

    /** Returns whether all coordinators can read the formats of that level. */
    public boolean supports(int level) {
        return level <= announced || level <= model.state().featureLevel();
    }

    /** Records that a record of this type is needed, but was not proposed. */
    public void onWithheld(RecordType type) {
        withheldNanos.put(type, model.now().nanos());
    }

    /** Returns the types that are being withheld. */
    public List<RecordType> withheld() {
        return withheldNanos.entrySet().stream()
                .filter(entry ->
                        model.now().millisSince(entry.getValue()) <= WITHHELD_TTL_MILLIS && !isReadable(entry.getKey()))
                .map(Map.Entry::getKey)
                .toList();
    }
}
