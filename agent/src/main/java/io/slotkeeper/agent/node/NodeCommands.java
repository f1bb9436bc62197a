package io.slotkeeper.agent.node;

import io.vertx.core.Future;
import io.vertx.redis.client.Request;
import java.util.List;

/** Sends commands to the node. Called and completed on the agent's event loop. */
@FunctionalInterface
public interface NodeCommands {
    /**
     * Sends all requests at once. They are executed in order, and nothing of this agent comes between.
     *
     * @return one reply for each request; an error reply is a reply. Fails with {@link NodeLostException} only
     */
    Future<List<NodeReply>> run(List<Request> requests);

    /**
     * The same for questions and whatever else may be said twice, and with nothing of others between them only as a rule: they can be sent and
     * answered in one piece, which spares the agent and the node most of the work.
     */
    default Future<List<NodeReply>> ask(List<Request> questions) {
        return run(questions);
    }

    /** Sends one request. */
    default Future<NodeReply> run(Request request) {
        return run(List.of(request)).map(replies -> replies.get(0));
    }
}
