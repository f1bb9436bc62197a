package io.slotkeeper.core.agent;

import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.NodeRole;
import io.slotkeeper.core.protocol.ReportedNodeState;
import io.slotkeeper.core.protocol.ResumePoint;
import java.util.Optional;

/**
 * The conditions under which an agent changes its server's role. Each check returns the reason to fail the command, if
 * there is one. A {@code view} is the server's state, and is empty unless the last probe was answered completely.
 */
public final class CommandChecks {
    public static final String NOT_SERVING = "the node is not serving commands: BUSY or LOADING";

    private CommandChecks() {}

    /**
     * Returns whether a replica has reached the offset that a switchover requires. The link must be up, because an offset
     * from an earlier link may belong to another replication history.
     */
    public static boolean hasReceived(AgentCommand.Promote command, String replicationId, boolean linkUp, long offset) {
        boolean same = command.expectedData().isEmpty() || replicationId.equals(command.expectedData());
        return same && linkUp && offset >= command.minOffset();
    }

    /** Checks that the process is the one that the leader has chosen. */
    public static Optional<String> checkProcess(AgentCommand.Promote command, Optional<ReportedNodeState> view) {
        return command.isFor(view.map(ReportedNodeState::runId).orElse(""))
                ? Optional.empty()
                : Optional.of("the node may have restarted since it was chosen for promotion");
    }

    /**
     * Checks the promotion of a standalone server. A replica that restarts becomes a primary too, with whatever its disk
     * holds, so the role alone does not prove a promotion.
     *
     * @param fork where the server's previous replication stream ends
     */
    public static Optional<String> checkStandalonePromotion(
            AgentCommand.Promote command, Optional<ReportedNodeState> view, ResumePoint fork) {
        if (view.isEmpty()) {
            return Optional.of(NOT_SERVING);
        }
        if (view.get().isUnverified() && !view.get().runId().equals(command.fencedRunId())) {
            return Optional.of("the node is a primary only because it has restarted, and its data is not verified");
        }
        boolean hadReceived = command.minOffset() <= 0
                || command.expectedData().isEmpty()
                || (fork.replicationId().equals(command.expectedData()) && fork.offset() > command.minOffset());
        return view.get().role() == NodeRole.PRIMARY && !hadReceived
                ? Optional.of("the node became a primary before it had reached offset " + command.minOffset()
                        + " of replication ID " + command.expectedData())
                : Optional.empty();
    }

    /** Checks that the process whose data would be overwritten is the one that the leader has compared. */
    public static Optional<String> checkReplicate(AgentCommand.Replicate command, Optional<ReportedNodeState> view) {
        if (view.isEmpty()) {
            return Optional.of("the node is not serving commands: it is busy, loading or unusable");
        }
        if (view.get().id().equals(command.primary().id())) {
            return Optional.of("the node cannot be a replica of itself; choose another primary");
        }
        return command.runId().isEmpty() || command.runId().equals(view.get().runId())
                ? Optional.empty()
                : Optional.of("the node has restarted since its data was compared");
    }
}
