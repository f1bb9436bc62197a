package io.slotkeeper.k8s.render;

import io.fabric8.kubernetes.api.model.ConfigMap;
import io.fabric8.kubernetes.api.model.ConfigMapBuilder;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Renders the ConfigMap that every Redis pod mounts. It holds {@code redis.conf} and the scripts of the Redis
 * container.
 */
final class RedisConfig {
    private static final List<String> SCRIPTS = List.of("start.sh", "ready.sh", "leave.sh");

    private RedisConfig() {}

    static ConfigMap render(RenderRequest request) {
        ResourceNames names = request.names();
        Map<String, String> data = new TreeMap<>();
        data.put("redis.conf", redisConf(request, request.directives().written()));
        SCRIPTS.forEach(script -> data.put(script, resource(script)));
        ConfigMap files = new ConfigMapBuilder()
                .withMetadata(names.metadata(names.nodes(), ResourceNames.REDIS))
                .withData(data)
                .build();
        request.directives().annotate(files);
        return files;
    }

    /** Renders {@code redis.conf}. Slotkeeper's directives come after the user's, because the last line wins. */
    static String redisConf(RenderRequest request, SortedMap<String, String> directives) {
        boolean clustered = !request.names().standalone();
        Map<String, String> lines = new LinkedHashMap<>();
        // These two must stay first: a different order would change the template hash and restart all pods.
        List.of("appendonly", "save").forEach(name -> lines.put(name, directives.get(name)));
        lines.putAll(directives);
        lines.put("port", request.spec().tls() == null ? Integer.toString(Ports.REDIS) : "0");
        if (request.spec().tls() != null) {
            lines.put("tls-port", Integer.toString(Ports.REDIS));
            lines.put("tls-auth-clients", "optional");
            lines.put("tls-replication", "yes");
            if (clustered) {
                lines.put("tls-cluster", "yes");
            }
        }
        lines.put("protected-mode", "no");
        lines.put("daemonize", "no");
        lines.put("cluster-enabled", clustered ? "yes" : "no");
        if (clustered) {
            lines.put("cluster-config-file", "nodes.conf");
            lines.put("cluster-replica-no-failover", "yes");
            lines.put("cluster-allow-replica-migration", "no");
            lines.put("cluster-require-full-coverage", "no");
        }
        lines.put("repl-diskless-sync", "yes");
        lines.put("repl-diskless-sync-delay", "999999999");
        return Directives.text(lines);
    }

    static String resource(String name) {
        try (InputStream in = RedisConfig.class.getResourceAsStream(name)) {
            if (in == null) {
                throw new IllegalStateException(name + " is missing from the class path");
            }
            return new String(in.readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
