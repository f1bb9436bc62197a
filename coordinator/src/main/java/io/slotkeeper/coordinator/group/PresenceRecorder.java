package io.slotkeeper.coordinator.group;

import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.Result;
import io.vertx.core.Future;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** Lets the leader record in the history when another coordinator is lost or back. Checks run on one event loop. */
public final class PresenceRecorder {
    public static final long INTERVAL_MILLIS = 1000;

    /** A coordinator that starts a little later than the others is not lost. */
    private static final int ABSENT_CHECKS = 3;

    private final Function<MaintenanceRequest, Future<MaintenanceResult>> leader;
    private final Map<String, Integer> absentChecks = new HashMap<>();
    private final Map<String, Boolean> recorded = new ConcurrentHashMap<>();

    public PresenceRecorder(Function<MaintenanceRequest, Future<MaintenanceResult>> leader) {
        this.leader = leader;
    }

    /** Must be called every {@link #INTERVAL_MILLIS}. */
    public void check(List<GroupView.Member> members, boolean isLeader) {
        if (!isLeader) {
            recorded.clear();
        }
        for (GroupView.Member member : members) {
            int absent = member.present() ? 0 : absentChecks.getOrDefault(member.id(), 0) + 1;
            absentChecks.put(member.id(), absent);
            boolean settled = member.present() || absent >= ABSENT_CHECKS;
            if (isLeader
                    && settled
                    && !recorded.getOrDefault(member.id(), !member.present()).equals(member.present())) {
                leader.apply(new MaintenanceRequest.RecordPresence(member.id(), member.present()))
                        .onSuccess(result -> {
                            if (!(result instanceof Result.Refused)) {
                                recorded.put(member.id(), member.present());
                            }
                        });
            }
        }
    }
}
