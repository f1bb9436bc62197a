package io.slotkeeper.e2e;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.TestInfo;

/** Gives each test the installed operator and a namespace of its own. The logs of a test's pods go to {@code target/e2e}. */
abstract class KubernetesTest {
    /** One shard with a replica. The nodes share a few cores, so this has the lease that the docs advise for that. */
    static final String SMALL = "shards: 1, storage: {size: 1Gi}, failover: {leaseMillis: 3000}";

    static final String ONE_COORDINATOR = "coordinators: {count: 1}";

    /** The overrides that make a sample fit on a test machine, without braces. */
    static final String SMALL_SAMPLE = ONE_COORDINATOR + ", failover: {leaseMillis: 3000}";

    Namespace namespace;
    Cluster cluster;

    @BeforeEach
    void createNamespace(TestInfo test) {
        Environment.images();
        installOperator();
        String subject = getClass().getSimpleName().replaceFirst("IT$", "").toLowerCase(Locale.ROOT);
        namespace = Namespace.create(
                "e2e-" + subject + "-" + UUID.randomUUID().toString().substring(0, 4));
        cluster = new Cluster(namespace, "demo");
        System.out.println(namespace.name() + ": " + test.getDisplayName());
    }

    void installOperator() {
        Chart.installCurrent();
    }

    @AfterEach
    void deleteNamespace() throws IOException {
        if (namespace != null) {
            try {
                namespace.dump(Path.of("target", "e2e", namespace.name()));
            } finally {
                // Waiting for the namespace would take a minute, in proportion to its pods' grace period.
                namespace.kubectl("delete rdc,rdg,rdcs --all");
                namespace.kubectl("delete namespace --wait=false " + namespace.name());
            }
        }
    }

    static List<String> nodes() {
        return Commands.words(Commands.run("kubectl get nodes -o jsonpath={.items[*].metadata.name}"));
    }

    /** Applies a sample, with a YAML mapping merged into its spec. */
    Cluster applySample(String sample, String name, String overrides) throws IOException {
        ObjectMapper yaml = new YAMLMapper();
        Path file = Environment.DEPLOY.resolve("samples/" + sample + ".yaml");
        boolean standalone = false;
        for (JsonNode document : yaml.readerFor(JsonNode.class)
                .<JsonNode>readValues(Files.readString(file))
                .readAll()) {
            if (document.path("apiVersion").asText().startsWith("slotkeeper.io/")) {
                yaml.readerForUpdating(document.path("spec")).readValue(overrides);
                standalone = document.path("kind").asText().equals("RedisGroup");
            }
            namespace.apply(document.toString());
        }
        return new Cluster(namespace, name, standalone);
    }
}
