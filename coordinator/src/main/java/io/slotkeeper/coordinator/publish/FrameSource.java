package io.slotkeeper.coordinator.publish;

import io.vertx.core.Future;
import java.util.Optional;

/** Provides the frames that subscribers send. Thread-safe. */
interface FrameSource {
    /** Returns the newest published version. */
    long head();

    /** Returns the change that produced a version, unless it is no longer kept. */
    Optional<MapFrame> change(long version);

    /** Returns whether all changes after a version are kept. */
    boolean reachesBackTo(long version);

    /** Returns whether this coordinator is the leader, in which case no client can have a newer version. */
    boolean isAuthoritative();

    /** Returns whether this coordinator is in contact with a leader, and therefore receives new versions. */
    boolean hasLeaderContact();

    /** Returns whether the newest version is provably current. The future completes on the caller's context. */
    Future<Boolean> isCurrent();

    /** Returns a snapshot frame of the newest map. */
    MapFrame snapshot();
}
