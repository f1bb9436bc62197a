package io.slotkeeper.k8s.install;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Checks the files in {@code deploy/monitoring}. {@code -Dslotkeeper.docs.write=true} regenerates the derived files. */
class MonitoringFilesTest {
    private static final Path ROOT = Path.of("../deploy/monitoring");
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    private static final Pattern METRIC = Pattern.compile("slotkeeper_[a-z_]+");

    @Test
    void kubernetesHasTheSameAlerts() throws IOException {
        ObjectNode rule = YAML.createObjectNode()
                .put("apiVersion", "monitoring.coreos.com/v1")
                .put("kind", "PrometheusRule");
        rule.putObject("metadata").put("name", "slotkeeper");
        JsonNode plain = YAML.readTree(ROOT.resolve("slotkeeper-alerts.yaml").toFile());
        ArrayNode rules = (ArrayNode) plain.at("/groups/0/rules");
        for (int i = rules.size() - 1; i >= 0; i--) {
            // On Kubernetes the jobs have different names, and the kubelet restarts processes.
            if (rules.get(i).path("alert").asText().equals("SlotkeeperProcessGone")) {
                rules.remove(i);
            }
        }
        rule.set("spec", plain);
        assertGenerated("slotkeeper-prometheusrule.yaml", YAML.writeValueAsString(rule));
    }

    @Test
    void plainHostsHaveTheSameDashboard() throws IOException {
        try (var in = MonitoringFilesTest.class.getResourceAsStream("/io/slotkeeper/k8s/render/dashboard.json")) {
            String text = new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .replace("{namespace=\\\"$namespace\\\"}", "")
                    .replace("namespace=\\\"$namespace\\\", ", "")
                    .replace("by (pod)", "by (instance)")
                    .replace("{{pod}}", "{{instance}}");
            ObjectNode dashboard = (ObjectNode) JSON.readTree(text);
            ArrayNode variables = (ArrayNode) dashboard.at("/templating/list");
            for (int i = variables.size() - 1; i >= 0; i--) {
                if (variables.get(i).path("name").asText().equals("namespace")) {
                    variables.remove(i);
                }
            }
            assertThat(dashboard.toString()).doesNotContain("namespace", "pod");
            assertGenerated(
                    "slotkeeper-dashboard.json",
                    JSON.writerWithDefaultPrettyPrinter().writeValueAsString(dashboard) + "\n");
        }
    }

    private static void assertGenerated(String name, String expected) throws IOException {
        Path file = ROOT.resolve(name);
        if (Boolean.getBoolean("slotkeeper.docs.write")) {
            Files.writeString(file, expected);
        }
        assertThat(file)
                .as("regenerate with -Dslotkeeper.docs.write=true")
                .usingCharset(UTF_8)
                .hasContent(expected);
    }

    @Test
    void eachMetricIsInTheManual() throws IOException {
        String manual = Files.readString(Path.of("../docs/monitoring.md"));
        for (String name : new String[] {"slotkeeper-alerts.yaml", "slotkeeper-dashboard.json"}) {
            Matcher metrics = METRIC.matcher(Files.readString(ROOT.resolve(name)));
            while (metrics.find()) {
                assertThat(manual).contains(metrics.group().replaceFirst("_bucket$", ""));
            }
        }
    }

    @Test
    void eachAlertLinksToItsTroubleshootingEntry() throws IOException {
        String guide = Files.readString(Path.of("../docs/troubleshooting.md"));
        for (JsonNode rule :
                YAML.readTree(ROOT.resolve("slotkeeper-alerts.yaml").toFile()).at("/groups/0/rules")) {
            String alert = rule.path("alert").asText();
            String runbook = rule.at("/annotations/runbook_url").asText();
            if (alert.equals("SlotkeeperFinding")) {
                assertThat(runbook).isEqualTo("docs/troubleshooting.md#{{ $labels.code | toLower }}");
            } else {
                assertThat(runbook).isEqualTo("docs/troubleshooting.md#" + alert.toLowerCase(Locale.ROOT));
                assertThat(guide.lines()).contains("### " + alert);
            }
        }
    }

    @Test
    void eachPanelShowsOnlyTheSelectedCluster() throws IOException {
        JsonNode dashboard =
                JSON.readTree(ROOT.resolve("slotkeeper-dashboard.json").toFile());
        assertThat(dashboard.path("templating").findValuesAsText("name")).contains("cluster");
        assertThat(dashboard.findValuesAsText("expr"))
                .isNotEmpty()
                .allMatch(query -> query.contains("{cluster=\"$cluster\"}"));
    }

    @Test
    void promtoolAcceptsTheAlertsAndTheirTests() throws Exception {
        boolean installed = Arrays.stream(System.getenv("PATH").split(File.pathSeparator))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, "promtool")));
        assumeTrue(installed, "promtool is not on the PATH; install the package prometheus");
        assertPasses("promtool", "check", "rules", "slotkeeper-alerts.yaml");
        assertPasses("promtool", "test", "rules", "slotkeeper-alerts-test.yaml");
    }

    private static void assertPasses(String... command) throws Exception {
        Process process = new ProcessBuilder(command)
                .directory(ROOT.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(process.waitFor()).as(output).isZero();
    }
}
