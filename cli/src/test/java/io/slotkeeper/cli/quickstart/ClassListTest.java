package io.slotkeeper.cli.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class ClassListTest {
    @Test
    void duplicatesAreKeptOnlyWhereAClassMayHaveThem() {
        String lambda =
                "@lambda-proxy a/Loop run ()Ljava/lang/Runnable; ()V REF_invokeStatic a/Loop lambda$go$0 ()V ()V";
        String reference = lambda.replace("lambda$go$0", "tick");
        String factory = reference.replace("a/Loop", "a/MapDataSerializerHook");
        ClassList listed = new ClassList(List.of(lambda, reference, factory, lambda, reference, factory));

        assertThat(listed.withoutDuplicates().lines()).containsExactly(lambda, reference, factory, reference);
    }

    @Test
    void theCoordinatorListExcludesAgentAndClientClassesAndTheirLambdas() {
        ClassList recorded = new ClassList(List.of(
                "java/lang/Object id: 0",
                "io/slotkeeper/agent/Agent id: 1",
                "@lambda-proxy io/slotkeeper/agent/Agent run ()Ljava/lang/Runnable; ()V",
                "jdk/internal/net/http/HttpClientImpl id: 2",
                "com/fasterxml/jackson/databind/ObjectMapper",
                "com/fasterxml/jackson/databind/node/InternalNodeMapper",
                "com/fasterxml/jackson/databind/node/ObjectNode",
                "@lambda-proxy io/slotkeeper/cli/AllCommands get ()Ljava/util/function/Supplier; ()Ljava/lang/Object;",
                "io/slotkeeper/coordinator/Coordinator id: 3",
                "@lambda-proxy io/slotkeeper/coordinator/Coordinator run ()Ljava/lang/Runnable; ()V"));

        assertThat(recorded.forCoordinators().lines())
                .containsExactly(
                        "java/lang/Object id: 0",
                        "com/fasterxml/jackson/databind/node/ObjectNode",
                        "io/slotkeeper/coordinator/Coordinator id: 3",
                        "@lambda-proxy io/slotkeeper/coordinator/Coordinator run ()Ljava/lang/Runnable; ()V");
    }
}
