package io.slotkeeper.agent.node;

import io.vertx.core.Future;
import java.util.List;
import java.util.Map;

/**
 * The login with which a node replicates. It belongs to the operator, and the agent's own replaces it only in these cases:
 *
 * <ul>
 *   <li>The node has none.
 *   <li>It is the agent's login with the password from before a change.
 *   <li>It names the agent's user, and the primary rejects it but accepts the agent's. The password has then changed while the
 *       agent was down.
 * </ul>
 */
public final class ReplicationLogin {
    public static final String USER = "masteruser";
    public static final String PASSWORD = "masterauth";

    private final String user;
    private final String password;

    private ReplicationLogin(String user, String password) {
        this.user = user;
        this.password = password;
    }

    public static Future<ReplicationLogin> read(NodeCommands node) {
        return node.run(List.of(RedisRequest.configGet(USER), RedisRequest.configGet(PASSWORD)))
                .map(replies -> new ReplicationLogin(
                        replies.get(0).fields().getOrDefault(USER, ""),
                        replies.get(1).fields().getOrDefault(PASSWORD, "")));
    }

    /** Returns the settings that give the node the agent's login; none if it has a login. */
    public Map<String, String> completedWith(Credentials agent) {
        return password.isEmpty()
                ? Map.of(
                        USER,
                        agent.user().orElse(""),
                        PASSWORD,
                        agent.password().reveal())
                : Map.of();
    }

    public boolean hasUserOf(Credentials agent) {
        return orDefault(user).equals(orDefault(agent.user().orElse("")));
    }

    public boolean hasPassword(String other) {
        return password.equals(other);
    }

    /** Returns the request with which the node logs in to its primary; none if it has no password. */
    public List<RedisRequest> auth() {
        if (password.isEmpty()) {
            return List.of();
        }
        return List.of(user.isEmpty() ? RedisRequest.of("AUTH", password) : RedisRequest.of("AUTH", user, password));
    }

    /** Returns the request that sets the agent's current password. Its error reply can contain the password. */
    public static RedisRequest renewal(Credentials agent) {
        return RedisRequest.configSet(PASSWORD, agent.password().reveal());
    }

    private static String orDefault(String user) {
        return user.isEmpty() ? "default" : user;
    }
}
