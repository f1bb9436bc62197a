package io.slotkeeper.k8s.mock;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.fabric8.mockwebserver.dsl.HttpMethod;
import io.fabric8.mockwebserver.http.Buffer;
import io.fabric8.mockwebserver.http.Headers;
import io.fabric8.mockwebserver.http.MockResponse;
import io.fabric8.mockwebserver.http.RecordedRequest;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Adds what kubectl needs beyond the Kubernetes operator's calls: discovery, tables, the scale subresource, and the
 * events of one resource.
 */
final class KubectlDispatcher extends ApplyDispatcher {
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Pattern OF_OBJECT = Pattern.compile("involvedObject\\.uid=([^,&]+)");
    private static final String SCALE = "/scale";

    private final Discovery discovery = new Discovery();
    private final Tables tables = new Tables();
    private final Scales scales = new Scales();

    @Override
    public MockResponse dispatch(RecordedRequest request) {
        String path = request.getPath().replaceFirst("\\?.*", "");
        boolean get = request.getMethod().equals("GET");
        Optional<String> document = get ? discovery.get(path) : Optional.empty();
        if (document.isPresent()) {
            return ok(document.get());
        }
        if (path.endsWith(SCALE)) {
            return scale(request, path.substring(0, path.length() - SCALE.length()));
        }
        Matcher events = OF_OBJECT.matcher(URLDecoder.decode(request.getPath(), StandardCharsets.UTF_8));
        if (get && path.endsWith("/events") && events.find()) {
            calls().add(Call.of(request));
            return eventsOf(events.group(1), path);
        }
        MockResponse response = super.dispatch(request);
        String accepted = Optional.ofNullable(request.getHeader("Accept")).orElse("");
        boolean asTable = get && path.contains("/redisclusters") && accepted.contains("as=Table");
        return asTable && response.code() == 200 ? ok(tables.of(body(response))) : response;
    }

    private MockResponse scale(RecordedRequest request, String resource) {
        if (!request.getMethod().equals("GET")) {
            String patch = scales.patch(parse(request.getBody().readUtf8()));
            MockResponse patched = super.dispatch(new RecordedRequest(
                    "HTTP/1.1",
                    HttpMethod.PATCH,
                    resource,
                    Headers.builder()
                            .add("Content-Type", "application/merge-patch+json")
                            .build(),
                    new Buffer().writeUtf8(patch)));
            if (patched.code() >= 300) {
                return patched;
            }
        }
        return ok(scales.of(body(handleGet(resource))));
    }

    private MockResponse eventsOf(String uid, String path) {
        ObjectNode list = (ObjectNode) body(handleGet(path));
        for (Iterator<JsonNode> items = list.path("items").elements(); items.hasNext(); ) {
            if (!items.next().at("/involvedObject/uid").asText().equals(uid)) {
                items.remove();
            }
        }
        return ok(list.put("kind", "EventList").put("apiVersion", "v1").toString());
    }

    private static MockResponse ok(String body) {
        return new MockResponse()
                .setResponseCode(200)
                .addHeader("Content-Type", "application/json")
                .setBody(body);
    }

    private static JsonNode body(MockResponse response) {
        return parse(new String(response.getBody().getBytes(), StandardCharsets.UTF_8));
    }

    private static JsonNode parse(String json) {
        try {
            return JSON.readTree(json);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
