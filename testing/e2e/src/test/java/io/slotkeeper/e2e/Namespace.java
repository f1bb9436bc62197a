package io.slotkeeper.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Stream;

/** A namespace that enforces the "restricted" Pod Security Standard. */
record Namespace(String name) {
    static Namespace create(String name) {
        Namespace namespace = new Namespace(name);
        namespace.apply("{apiVersion: v1, kind: Namespace, metadata: {name: " + name
                + ", labels: {pod-security.kubernetes.io/enforce: restricted}}}");
        return namespace;
    }

    /** Returns the kubectl command for arguments that are separated by spaces. */
    List<String> command(String arguments, String... literal) {
        return Stream.concat(
                        Commands.words("kubectl --namespace " + name + " " + arguments).stream(), Stream.of(literal))
                .toList();
    }

    String kubectl(String arguments, String... literal) {
        return Commands.run(command(arguments, literal));
    }

    JsonNode get(String what) {
        return Commands.json(kubectl("get " + what + " -o json"));
    }

    /** Returns the items of a list by name. */
    SortedMap<String, JsonNode> list(String what) {
        SortedMap<String, JsonNode> items = new TreeMap<>();
        get(what)
                .path("items")
                .forEach(item -> items.put(item.at("/metadata/name").asText(), item));
        return items;
    }

    void apply(String yaml) {
        // Without the separator, kubectl would parse YAML that starts with a brace as JSON.
        Commands.run(command("apply -f -"), ("---\n" + yaml).getBytes(StandardCharsets.UTF_8));
    }

    /** Reads the metrics of a pod through the API server. */
    String metrics(String pod, int port) {
        return kubectl("get --raw /api/v1/namespaces/" + name + "/pods/" + pod + ":" + port + "/proxy/metrics");
    }

    /** Creates or replaces a Secret. */
    void secret(String secret, Map<String, String> data) {
        ObjectNode json =
                Commands.JSON.createObjectNode().put("apiVersion", "v1").put("kind", "Secret");
        json.putObject("metadata").put("name", secret);
        ObjectNode encoded = json.putObject("data");
        data.forEach((key, value) ->
                encoded.put(key, Base64.getEncoder().encodeToString(value.getBytes(StandardCharsets.UTF_8))));
        apply(json.toString());
    }

    /** Writes the resources, events and container logs to a directory. */
    void dump(Path directory) throws IOException {
        Files.createDirectories(directory);
        Files.writeString(
                directory.resolve("resources.txt"),
                kubectl("get rdc,rdg,pods,pvc,events -o wide") + kubectl("get rdc,rdg -o yaml"));
        for (String pod : list("pods").keySet()) {
            // A container that has not started has no log, and kubectl then fails.
            new ProcessBuilder(command("logs --all-containers --ignore-errors --timestamps " + pod))
                    .redirectErrorStream(true)
                    .redirectOutput(directory.resolve(pod + ".log").toFile())
                    .start()
                    .onExit()
                    .join();
        }
    }
}
