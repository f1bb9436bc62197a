package io.slotkeeper.agent.node;

import io.slotkeeper.core.protocol.NodeProblem;
import java.util.List;

/** What a {@link NodeWatch} needs to know about the mode of its server. Used on the agent's event loop. */
public interface ServerMode {
    /** Creates the probe for the current mode. */
    TopologyProbe newProbe();

    /** Returns the commands that make the node reject writes. */
    List<RedisRequest> fence();

    /** Switches to the other mode if the problem shows that the server runs in it. Returns whether it has switched. */
    boolean trySwitch(NodeProblem problem);
}
