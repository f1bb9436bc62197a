package io.slotkeeper.agent;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.slotkeeper.agent.declare.DeclaredReconciler;
import io.slotkeeper.agent.handler.Outcome;
import io.slotkeeper.agent.node.ClientConnection;
import io.slotkeeper.agent.node.SideConnection;
import io.slotkeeper.core.agent.NodeState;
import io.slotkeeper.core.protocol.AgentCommand;
import io.slotkeeper.core.protocol.ContactLoss;
import io.slotkeeper.core.protocol.Declared;
import io.slotkeeper.core.protocol.NodeCondition;
import io.slotkeeper.core.protocol.NodeProblem;
import io.slotkeeper.core.protocol.ProcessState;
import io.slotkeeper.testkit.RedisProbe;
import io.vertx.core.Context;
import io.vertx.core.Future;
import io.vertx.core.Promise;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Triggers each check of the reconciler explicitly, so that a check can run at an unfavourable moment. */
@Tag("quick")
class DeclaredReconcilerIT {
    private static final Declared USER = Declared.NONE.with(Declared.USER + "app", Optional.of("on nopass +get ~*"));

    private final AgentHarness harness =
            AgentHarness.of(AgentHarness.serverOrSkip("Redis 7", server -> server.major() >= 7), 1);
    private final Context context = harness.vertx.getOrCreateContext();
    private final DeclaredReconciler reconciler = new DeclaredReconciler(
            new ClientConnection(harness.vertx, harness.options(0).build()),
            new SideConnection(harness.vertx, harness.options(0).build()),
            Optional.empty());

    @BeforeEach
    void passNodeStateToReconciler() {
        NodeState state = new NodeState(
                ProcessState.UP,
                0,
                0,
                NodeProblem.NONE,
                Optional.of(harness.awaitState(0, nodeState -> true)),
                ContactLoss.NONE);
        call(() -> {
            reconciler.onStateRead(state);
            return Future.succeededFuture();
        });
    }

    @AfterEach
    void stop() {
        harness.close();
    }

    @Test
    void aTemporarilyRefusedLibraryIsLoadedLater() {
        assertThat(call(() -> reconciler.apply(library("one"), false))).isEmpty();
        command("CONFIG", "SET", "min-replicas-to-write", "9");
        assertThat(call(() -> reconciler.apply(library("two"), false))).contains("NOREPLICAS");
        NodeCondition plain = NodeCondition.of("a0", "i", Optional.empty(), Optional.empty(), Optional.empty());
        assertThat(reconciler.addTo(plain).refusedDeclarations()).isEmpty();

        command("CONFIG", "SET", "min-replicas-to-write", "0");

        assertThat(manualChanges()).isEmpty();
        await().untilAsserted(
                        () -> assertThat(command("FCALL_RO", "version", "0")).isEqualTo("two"));
    }

    @Test
    void aRefusedAclListIsNotAManualChange() {
        assertThat(call(() -> reconciler.apply(USER, false))).isEmpty();
        command("ACL", "SETUSER", "default", "-acl|list");
        assertThat(manualChanges()).isEmpty();

        command("ACL", "SETUSER", "default", "+acl|list");
        command("ACL", "DELUSER", "app");
        assertThat(manualChanges()).containsOnlyKeys(Declared.USER + "app");
    }

    @Test
    void reorderedRulesAreAManualChange() {
        Declared user = Declared.NONE.with(Declared.USER + "app", Optional.of("on nopass ~* +@all -@dangerous +keys"));
        assertThat(call(() -> reconciler.apply(user, false))).isEmpty();

        command("ACL", "SETUSER", "app", "+@all", "+keys", "-@dangerous");

        assertThat(manualChanges()).containsOnlyKeys(Declared.USER + "app");
    }

    @Test
    void onlyTheManagedClassesOfABufferLimitCanDrift() {
        String name = "client-output-buffer-limit";
        Declared limits = Declared.NONE.with(Declared.SETTING + name, Optional.of("REPLICA 2kb 1kb 9 pubsub 3 2 1"));
        assertThat(call(() -> reconciler.apply(limits, false))).isEmpty();

        command("CONFIG", "SET", name, "normal 1gb 1gb 5");
        assertThat(manualChanges()).isEmpty();

        command("CONFIG", "SET", name, "pubsub 4 2 1");
        assertThat(manualChanges()).containsEntry(Declared.SETTING + name, "slave 2048 1024 9 pubsub 4 2 1");
    }

    @Test
    void anUndetectedRestartIsNotAManualChange() {
        assertThat(call(() -> reconciler.apply(USER, false))).isEmpty();

        harness.restart(0);

        // The first check may still use the old connection.
        assertThat(manualChanges()).isEmpty();
        assertThat(manualChanges()).isEmpty();
    }

    @Test
    void aCheckOfAUserChangesNothing() {
        command("ACL", "SETUSER", "app", "on", "nopass", "+get");
        Object before = command("ACL", "LIST");
        assertThat(check("app", "off (~a +set)")).isEqualTo(Outcome.DONE);
        assertThat(check("other", "on +get")).isEqualTo(Outcome.DONE);
        assertThat(check("app", "on +gte").text()).contains("+gte");
        assertThat(check("app", "on (~a +set").text()).contains("parenthesis");
        assertThat(check("default", "on +get").stats()).containsKey(AgentCommand.CheckUser.AGENT_USER);
        assertThat(command("ACL", "LIST")).isEqualTo(before);
    }

    private Outcome check(String user, String rules) {
        return call(() -> reconciler.checkUser(new AgentCommand.CheckUser(user, rules)));
    }

    private static Declared library(String version) {
        return Declared.NONE.with(
                Declared.FUNCTION + "lib",
                Optional.of("#!lua name=lib\nredis.register_function{function_name='version', flags={'no-writes'},"
                        + " callback=function() return '" + version + "' end}"));
    }

    private Map<String, String> manualChanges() {
        NodeCondition plain = NodeCondition.of("a0", "i", Optional.empty(), Optional.empty(), Optional.empty());
        return call(() ->
                reconciler.checkDrift().map(checked -> reconciler.addTo(plain).manualChanges()));
    }

    private <T> T call(Supplier<Future<T>> work) {
        Promise<T> result = Promise.promise();
        context.runOnContext(now -> work.get().onComplete(result));
        return AgentHarness.get(result.future());
    }

    private Object command(String... words) {
        try (RedisProbe probe = new RedisProbe(harness.redis.server(0).address())) {
            return probe.command(words);
        }
    }
}
