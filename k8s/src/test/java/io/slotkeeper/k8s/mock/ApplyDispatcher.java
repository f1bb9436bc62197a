package io.slotkeeper.k8s.mock;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.kubernetes.api.model.GenericKubernetesResource;
import io.fabric8.kubernetes.api.model.HasMetadata;
import io.fabric8.kubernetes.client.server.mock.KubernetesCrudDispatcher;
import io.fabric8.kubernetes.client.utils.Serialization;
import io.fabric8.mockwebserver.crud.AttributeSet;
import io.fabric8.mockwebserver.dsl.HttpMethod;
import io.fabric8.mockwebserver.http.Buffer;
import io.fabric8.mockwebserver.http.Headers;
import io.fabric8.mockwebserver.http.MockResponse;
import io.fabric8.mockwebserver.http.RecordedRequest;
import io.slotkeeper.k8s.api.CrdManifest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Collectors;

/**
 * Extends the mock API server's CRUD mode with server-side apply, defaults and validation for the custom resources, and
 * a record of all calls.
 *
 * <p>Apply is implemented as far as the Kubernetes operator uses it. Object fields are merged, and lists are replaced.
 * Fields that the same manager applied before and now omits are removed. An apply that changes nothing keeps the
 * resource version. There is one field manager.
 */
class ApplyDispatcher extends KubernetesCrudDispatcher {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final String STATUS = "/status";
    private static final int UNPROCESSABLE = 422;
    private static final Map<String, CustomResources> BY_PLURAL =
            CrdManifest.KINDS.stream().collect(Collectors.toMap(HasMetadata::getPlural, CustomResources::new));

    private final Map<String, JsonNode> applied = new ConcurrentHashMap<>();
    private final List<Call> calls = new CopyOnWriteArrayList<>();
    private final List<Refusal> refusals = new CopyOnWriteArrayList<>();
    private volatile int failFrom;
    private volatile int writes;

    /** Thrown when a custom resource violates its schema or validation rules. */
    private static final class InvalidResourceException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        InvalidResourceException(String message) {
            super(message);
        }
    }

    /** A rule that makes matching calls fail. */
    record Refusal(String method, String pathPart, int status, String message) {}

    /**
     * Makes every call fail from the n-th write on, counted from 1; 0 disables this. Returns the number of writes since
     * the last call of this method.
     */
    int failFromWrite(int n) {
        int before = writes;
        failFrom = n;
        writes = 0;
        return before;
    }

    List<Call> calls() {
        return calls;
    }

    void refuse(Refusal refusal) {
        refusals.add(refusal);
    }

    void refuseNothing() {
        refusals.clear();
    }

    @Override
    public MockResponse dispatch(RecordedRequest request) {
        calls.add(Call.of(request));
        if (countWriteAndCheckKilled(request)) {
            // Use 401, because the client would retry a server error.
            return failure(401, "the operator was killed");
        }
        for (Refusal refusal : refusals) {
            if (request.getMethod().equals(refusal.method())
                    && request.getPath().contains(refusal.pathPart())) {
                return failure(refusal.status(), refusal.message());
            }
        }
        if (request.getMethod().equals("GET")) {
            return super.dispatch(request);
        }
        // Serialize the writes, because a patch reads the object that it changes.
        synchronized (applied) {
            try {
                return request.getPath().endsWith("/selfsubjectrulesreviews")
                        ? leasesAllowed()
                        : super.dispatch(request);
            } catch (InvalidResourceException e) {
                return failure(UNPROCESSABLE, e.getMessage());
            }
        }
    }

    /** Validates custom resources. Every write to the store passes through this method. */
    @Override
    public void processEvent(
            String path, AttributeSet query, AttributeSet before, GenericKubernetesResource resource, String now) {
        Optional<String> plural = BY_PLURAL.keySet().stream()
                .filter(name -> path.contains("/" + name))
                .findFirst();
        if (now == null || plural.isEmpty()) {
            super.processEvent(path, query, before, resource, now);
            return;
        }
        Optional<JsonNode> old = Optional.ofNullable(before).map(map::get).map(ApplyDispatcher::parse);
        JsonNode desired = parse(now);
        CustomResources kind = BY_PLURAL.get(plural.get());
        kind.addDefaults(desired);
        List<String> problems = kind.problems(old, desired);
        if (!problems.isEmpty()) {
            throw new InvalidResourceException(desired.path("kind").asText() + ".slotkeeper.io \""
                    + desired.path("metadata").path("name").asText() + "\" is invalid: " + String.join(", ", problems));
        }
        super.processEvent(path, query, before, null, desired.toString());
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Counts a write, and returns whether the call must fail. Calls arrive one at a time from the Kubernetes operator's
     * thread.
     */
    private boolean countWriteAndCheckKilled(RecordedRequest request) {
        boolean write = !request.getMethod().equals("GET");
        int before = writes;
        writes = before + (write ? 1 : 0);
        return failFrom > 0 && before + (write ? 1 : 0) >= failFrom;
    }

    private static MockResponse failure(int code, String message) {
        ObjectNode status = JSON.createObjectNode()
                .put("kind", "Status")
                .put("apiVersion", "v1")
                .put("status", "Failure")
                .put("message", message)
                .put("code", code);
        return new MockResponse().setResponseCode(code).setBody(status.toString());
    }

    /**
     * Grants the Lease permissions that JOSDK checks before leader election. Every account may query its own
     * permissions.
     */
    private static MockResponse leasesAllowed() {
        return new MockResponse().setResponseCode(201).setBody("""
                {"kind":"SelfSubjectRulesReview","apiVersion":"authorization.k8s.io/v1","status":{"incomplete":false,
                "nonResourceRules":[],"resourceRules":[{"verbs":["get","create","update"],
                "apiGroups":["coordination.k8s.io"],"resources":["leases"]}]}}""");
    }

    @Override
    public MockResponse handlePatch(RecordedRequest request) {
        String type = Optional.ofNullable(request.getHeader("Content-Type")).orElse("");
        String path = withoutQuery(request.getPath());
        if (type.startsWith("application/merge-patch")) {
            MockResponse existing = handleGet(path);
            return existing.code() == 200
                    ? handleUpdate(request(
                            HttpMethod.PUT,
                            path,
                            merge(
                                    (ObjectNode) read(existing),
                                    parse(request.getBody().readUtf8()))))
                    : existing;
        }
        if (!type.startsWith("application/apply-patch")) {
            return super.handlePatch(request);
        }
        JsonNode desired = Serialization.unmarshal(request.getBody().readUtf8(), JsonNode.class);
        boolean status = path.endsWith(STATUS);
        String resource = status ? path.substring(0, path.length() - STATUS.length()) : path;
        MockResponse existing = handleGet(resource);
        if (existing.code() == 404) {
            calls.add(Call.creation(request, path));
            MockResponse created =
                    handleCreate(request(HttpMethod.POST, resource.substring(0, resource.lastIndexOf('/')), desired));
            applied.put(manager(path, read(created)), desired);
            return created;
        }
        JsonNode live = read(existing);
        String manager = manager(path, live);
        JsonNode uid = desired.path("metadata").path("uid");
        if (uid.isTextual() && !uid.equals(live.path("metadata").path("uid"))) {
            return new MockResponse().setResponseCode(409).setBody("{}");
        }
        JsonNode patch = status
                ? JSON.createObjectNode().set("status", desired.path("status").deepCopy())
                : desired.deepCopy();
        addRemovals((ObjectNode) patch, applied.getOrDefault(manager, JSON.createObjectNode()), desired);
        applied.put(manager, desired);
        if (changesNothing(live, patch)) {
            return new MockResponse().setResponseCode(200).setBody(live.toString());
        }
        return handleUpdate(request(HttpMethod.PUT, path, merge((ObjectNode) live, patch)));
    }

    /**
     * Returns the key for the applied fields. The key includes the UID, so a recreated object starts with no applied
     * fields.
     */
    private static String manager(String path, JsonNode resource) {
        return path + " of " + resource.path("metadata").path("uid").asText();
    }

    /** Merges as specified in RFC 7386. The mock's own merge patch appends to lists. */
    private static JsonNode merge(ObjectNode live, JsonNode patch) {
        patch.properties().forEach(field -> {
            JsonNode existing = live.path(field.getKey());
            if (field.getValue().isNull()) {
                live.remove(field.getKey());
            } else if (field.getValue().isObject()) {
                merge(existing.isObject() ? (ObjectNode) existing : live.putObject(field.getKey()), field.getValue());
            } else {
                live.set(field.getKey(), field.getValue());
            }
        });
        return live;
    }

    private static RecordedRequest request(HttpMethod method, String path, JsonNode body) {
        Headers headers =
                Headers.builder().add("Content-Type", "application/json").build();
        return new RecordedRequest("HTTP/1.1", method, path, headers, new Buffer().writeUtf8(body.toString()));
    }

    /** Sets fields that were applied before and are now omitted to {@code null}, which removes them. */
    private static void addRemovals(ObjectNode patch, JsonNode before, JsonNode now) {
        List<String> names = new ArrayList<>();
        before.fieldNames().forEachRemaining(names::add);
        for (String name : names) {
            if (!now.has(name) && !patch.has(name)) {
                patch.putNull(name);
            } else if (before.path(name).isObject() && patch.path(name).isObject()) {
                addRemovals((ObjectNode) patch.get(name), before.get(name), now.path(name));
            }
        }
    }

    private static boolean changesNothing(JsonNode live, JsonNode patch) {
        return patch.properties().stream().allMatch(field -> isSame(live.path(field.getKey()), field.getValue()));
    }

    private static boolean isSame(JsonNode existing, JsonNode desired) {
        if (desired.isObject() && existing.isObject()) {
            return changesNothing(existing, desired);
        }
        return desired.isNull() ? existing.isMissingNode() : existing.equals(desired);
    }

    private static JsonNode read(MockResponse response) {
        try {
            return JSON.readTree(response.getBody().getBytes());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String withoutQuery(String path) {
        int mark = path.indexOf('?');
        return mark < 0 ? path : path.substring(0, mark);
    }
}
