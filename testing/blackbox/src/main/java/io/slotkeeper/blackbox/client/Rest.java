package io.slotkeeper.blackbox.client;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.slotkeeper.blackbox.lab.Host;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.net.HttpURLConnection;
import java.net.Proxy;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Requests to a coordinator's REST API. */
public final class Rest {
    private static final int CONNECT_MILLIS = 500;
    private static final int GET_MILLIS = 1_500;
    private static final int POST_MILLIS = 20_000;
    private static final ObjectMapper JSON = new ObjectMapper();

    private Rest() {}

    /** The status is 0 if no response arrived. */
    public record Reply(int status, String text) {
        public boolean ok() {
            return status / 100 == 2;
        }

        /** The body of a successful response, or else a missing node. */
        public JsonNode json() {
            try {
                return ok() ? JSON.readTree(text) : MissingNode.getInstance();
            } catch (JsonProcessingException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    public static Reply get(Host coordinator, String path) {
        return request(coordinator, path, Optional.empty());
    }

    /** The first successful response of these coordinators, or else a missing node. */
    public static JsonNode getFromAny(List<Host> coordinators, String path) {
        for (Host coordinator : coordinators) {
            Reply reply = get(coordinator, path);
            if (reply.ok()) {
                return reply.json();
            }
        }
        return MissingNode.getInstance();
    }

    public static Reply post(Host coordinator, String path, Map<String, ?> body) {
        return request(coordinator, path, Optional.of(JSON.valueToTree(body)));
    }

    private static Reply request(Host coordinator, String path, Optional<JsonNode> body) {
        try {
            HttpURLConnection http = (HttpURLConnection) URI.create("http://" + coordinator.address() + ":8080" + path)
                    .toURL()
                    .openConnection(Proxy.NO_PROXY);
            http.setConnectTimeout(CONNECT_MILLIS);
            http.setReadTimeout(body.isPresent() ? POST_MILLIS : GET_MILLIS);
            http.setRequestProperty("Accept", "application/json");
            if (body.isPresent()) {
                byte[] bytes = JSON.writeValueAsBytes(body.get());
                http.setRequestProperty("Content-Type", "application/json");
                // Without streaming, the JDK silently repeats a POST whose response is lost.
                http.setFixedLengthStreamingMode(bytes.length);
                http.setDoOutput(true);
                http.getOutputStream().write(bytes);
            }
            int status = http.getResponseCode();
            try (InputStream input = status < 400 ? http.getInputStream() : http.getErrorStream()) {
                return new Reply(status, input == null ? "" : new String(input.readAllBytes(), UTF_8));
            }
        } catch (IOException e) {
            return new Reply(0, e.toString());
        }
    }
}
