package io.slotkeeper.e2e;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.testkit.History;
import io.slotkeeper.testkit.HistoryText;
import io.slotkeeper.testkit.WriteLoad;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import redis.clients.jedis.HostAndPort;

/**
 * An application inside Kubernetes, because only pods can reach the addresses that Redis redirects to. It runs
 * {@link ClientMain} with the JVM of the operator's image. Not thread-safe.
 */
final class ClientPod {
    private static final String POD = "client";
    private static final int WRITERS = 2;

    /** One class from each jar or directory that {@link ClientMain} needs. */
    private static final List<String> CLASS_PATH = List.of(
            ClientMain.class.getName(),
            WriteLoad.class.getName(),
            HostAndPort.class.getName(),
            "com.fasterxml.jackson.core.JsonParser",
            "io.slotkeeper.client.RetryPolicy",
            "io.slotkeeper.client.jedis.JedisAdapter",
            "io.slotkeeper.local.HashTags",
            "io.slotkeeper.net.UrlAuthority",
            "io.slotkeeper.core.slot.KeySlot",
            "org.apache.commons.pool2.ObjectPool",
            "org.slf4j.Logger",
            "redis.clients.authentication.core.Token");

    private final Cluster cluster;
    private final Class<?> program;
    private String login = "\n\n";

    ClientPod(Cluster cluster) {
        this(cluster, cluster.standalone() ? GroupClientMain.class : ClientMain.class);
    }

    /** Starts a pod for a program that has the modes of {@link ClientMain}. */
    ClientPod(Cluster cluster, Class<?> program) {
        this.cluster = cluster;
        this.program = program;
        start();
    }

    /** Starts the pod, or starts it again after it has lost its node. */
    void start() {
        Namespace namespace = cluster.namespace();
        namespace.kubectl("delete pod " + POD + " --ignore-not-found --force");
        namespace.apply("""
                apiVersion: v1
                kind: Pod
                metadata: {name: %s}
                spec:
                  terminationGracePeriodSeconds: 1
                  securityContext: {runAsNonRoot: true, seccompProfile: {type: RuntimeDefault}}
                  containers:
                    - name: client
                      image: %s
                      command: [sleep, infinity]
                      resources: {requests: {cpu: 100m}}
                      securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}
                """.formatted(POD, Environment.images().replace("%s", "operator")));
        namespace.kubectl("wait --for=condition=Ready --timeout=3m pod/" + POD);
        CLASS_PATH.stream()
                .map(ClientPod::location)
                .distinct()
                .forEach(path -> Commands.run(
                        namespace.command(
                                "exec -i " + POD + " -- sh -c",
                                "cat >/tmp/" + Integer.toHexString(path.hashCode()) + ".jar"),
                        jar(path)));
    }

    String node() {
        return cluster.nodeOf(POD);
    }

    /** Sets the password and the PEM text of the CA for later calls. */
    void login(String password, String authority) {
        login = password + "\n" + Base64.getEncoder().encodeToString(authority.getBytes(StandardCharsets.UTF_8)) + "\n";
    }

    /** Starts writing, and returns after the first writes have succeeded. */
    Load load() {
        Load load = new Load(command("write"));
        load.send(login + WriteLoad.reserve(WRITERS) + "\n");
        load.awaitProgress();
        return load;
    }

    /** Writes a few keys. */
    History write() {
        try (Load load = load()) {
            return load.stop();
        }
    }

    /** Runs an action under load, and checks that no acknowledged write is lost. */
    History losesNothingDuring(String what, Runnable action) {
        try (Load load = load()) {
            action.run();
            load.awaitProgress();
            History history = load.stop();
            System.out.println("FIGURE " + what + ": " + history.acks().size() + " writes, blocked "
                    + history.blockedMillis() + ", errors " + history.errors());
            verify(history);
            return history;
        }
    }

    /** Checks that the cluster has every acknowledged write. */
    void verify(History history) {
        assertThat(history.acks()).isNotEmpty();
        String input = HistoryText.lines(history).collect(Collectors.joining("\n", login, "\n"));
        assertThat(Commands.run(command("verify"), input.getBytes(StandardCharsets.UTF_8))
                        .strip())
                .isEqualTo(ClientMain.CLEAN);
    }

    private List<String> command(String mode) {
        return cluster.namespace()
                .command("exec -i " + POD
                        + " -- java -XX:+UseSerialGC -XX:TieredStopAtLevel=1 -Xmx256m -Dslf4j.internal.verbosity=ERROR -cp /tmp/* "
                        + program.getName() + " " + mode + " " + cluster.name() + " " + cluster.standalone());
    }

    private static Path location(String className) {
        try {
            return Path.of(Class.forName(className)
                    .getProtectionDomain()
                    .getCodeSource()
                    .getLocation()
                    .toURI());
        } catch (ClassNotFoundException | URISyntaxException e) {
            throw new IllegalStateException(className + " is not on the class path", e);
        }
    }

    private static byte[] jar(Path location) {
        try {
            if (!Files.isDirectory(location)) {
                return Files.readAllBytes(location);
            }
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            try (ZipOutputStream zip = new ZipOutputStream(bytes);
                    Stream<Path> files = Files.walk(location)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    zip.putNextEntry(new ZipEntry(location.relativize(file).toString()));
                    Files.copy(file, zip);
                }
            }
            return bytes.toByteArray();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
