package io.slotkeeper.k8s.mock;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.cel.common.CelFunctionDecl;
import dev.cel.common.CelOverloadDecl;
import dev.cel.common.CelValidationException;
import dev.cel.common.types.SimpleType;
import dev.cel.compiler.CelCompiler;
import dev.cel.compiler.CelCompilerFactory;
import dev.cel.parser.CelStandardMacro;
import dev.cel.runtime.CelEvaluationException;
import dev.cel.runtime.CelFunctionBinding;
import dev.cel.runtime.CelRuntime;
import dev.cel.runtime.CelRuntimeFactory;
import io.fabric8.kubernetes.api.model.Quantity;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Evaluates the rules in {@code x-kubernetes-validations} as an API server does. A rule that uses {@code oldSelf}
 * applies only if there is a previous value. Of the functions that Kubernetes adds to CEL, only {@code quantity} is
 * supported. Thread-safe.
 */
final class CelRules {
    private static final ObjectMapper JSON = new ObjectMapper();

    private final CelCompiler compiler = CelCompilerFactory.standardCelCompilerBuilder()
            .setStandardMacros(CelStandardMacro.STANDARD_MACROS)
            .addVar("self", SimpleType.DYN)
            .addVar("oldSelf", SimpleType.DYN)
            .addFunctionDeclarations(
                    CelFunctionDecl.newFunctionDeclaration(
                            "quantity",
                            CelOverloadDecl.newGlobalOverload("quantity_text", SimpleType.DOUBLE, SimpleType.STRING)),
                    CelFunctionDecl.newFunctionDeclaration(
                            "compareTo",
                            CelOverloadDecl.newMemberOverload(
                                    "quantity_compare", SimpleType.INT, SimpleType.DOUBLE, SimpleType.DOUBLE)))
            .build();
    private final CelRuntime runtime = CelRuntimeFactory.plannerRuntimeBuilder()
            .addFunctionBindings(
                    CelFunctionBinding.from(
                            "quantity_text",
                            String.class,
                            text -> new Quantity(text).getNumericalAmount().doubleValue()),
                    CelFunctionBinding.from("quantity_compare", Double.class, Double.class, (one, other) ->
                            (long) one.compareTo(other)))
            .build();
    private final Map<String, CelRuntime.Program> programs = new ConcurrentHashMap<>();

    /** Adds the messages of all rules that a value or its children violate. */
    void check(String path, JsonNode schema, Optional<JsonNode> before, JsonNode value, List<String> problems) {
        for (JsonNode rule : schema.path("x-kubernetes-validations")) {
            String text = rule.path("rule").asText();
            boolean applies = before.isPresent() || !text.contains("oldSelf");
            if (applies && !holds(text, before, value)) {
                problems.add(path + rule.path("fieldPath").asText() + ": "
                        + rule.path("message").asText());
            }
        }
        schema.path("properties").properties().forEach(property -> {
            JsonNode inner = value.path(property.getKey());
            if (!inner.isMissingNode()) {
                Optional<JsonNode> was =
                        before.map(old -> old.path(property.getKey())).filter(old -> !old.isMissingNode());
                check(path + "." + property.getKey(), property.getValue(), was, inner, problems);
            }
        });
        if (value.isArray()) {
            // List items have no previous value unless the list has keys. None of our lists with rules has keys.
            value.forEach(item -> check(path + "[]", schema.path("items"), Optional.empty(), item, problems));
        }
    }

    private boolean holds(String rule, Optional<JsonNode> before, JsonNode value) {
        Map<String, Object> variables = new HashMap<>();
        variables.put("self", java(value));
        before.ifPresent(old -> variables.put("oldSelf", java(old)));
        try {
            return (Boolean) programs.computeIfAbsent(rule, this::program).eval(variables);
        } catch (CelEvaluationException e) {
            throw new IllegalStateException(rule, e);
        }
    }

    private CelRuntime.Program program(String rule) {
        try {
            return runtime.createProgram(compiler.compile(rule).getAst());
        } catch (CelValidationException | CelEvaluationException e) {
            throw new IllegalStateException(rule, e);
        }
    }

    /** Converts JSON to the Java values that CEL expects. CEL integers are longs. */
    private static Object java(JsonNode value) {
        if (value.isIntegralNumber()) {
            return value.longValue();
        }
        if (value.isObject()) {
            Map<String, Object> fields = new HashMap<>();
            value.properties().forEach(field -> fields.put(field.getKey(), java(field.getValue())));
            return fields;
        }
        if (value.isArray()) {
            return java.util.stream.StreamSupport.stream(value.spliterator(), false)
                    .map(CelRules::java)
                    .toList();
        }
        return JSON.convertValue(value, Object.class);
    }
}
