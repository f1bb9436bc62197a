package io.slotkeeper.dist;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SbomTest {
    private static final String MAVEN_BOM = """
            {"components": [
              {"bom-ref": "h", "group": "com.hazelcast", "name": "hazelcast", "hashes": []},
              {"bom-ref": "e", "group": "com.github.codemonstur", "name": "embedded-redis"}],
             "dependencies": [{"ref": "root", "dependsOn": ["h", "e"]}, {"ref": "h"}, {"ref": "e"}]}
            """;

    @TempDir
    Path directory;

    @Test
    void itListsWhatIsShipped() throws IOException {
        JsonNode bom = new ObjectMapper().readTree(Sbom.describe(MAVEN_BOM, List.of(hazelcast("5.7.0"))));

        JsonNode components = bom.get("components");
        assertThat(components)
                .extracting(component -> component.get("name").asText())
                .containsExactly("hazelcast", "jctools-core", "objenesis", "jackson-core");
        assertThat(components.get(0).has("hashes")).as("the jar is trimmed").isFalse();
        assertThat(components.get(3).get("purl").asText())
                .isEqualTo("pkg:maven/tools.jackson.core/jackson-core@3.1.2?type=jar");
        assertThat(bom.get("dependencies")).hasSize(2);
        assertThat(bom.at("/dependencies/0/dependsOn"))
                .extracting(JsonNode::asText)
                .containsExactly("h");
        assertThat(bom.at("/dependencies/1/dependsOn"))
                .contains(components.get(3).get("bom-ref"));
    }

    @Test
    void anUpgradeNeedsANewListOfShadedLibraries() throws IOException {
        Library upgraded = hazelcast("99.0.0");

        assertThatThrownBy(upgraded::shaded).hasMessageContaining("shaded.properties describes hazelcast");
    }

    private Library hazelcast(String version) throws IOException {
        Path jar = directory.resolve("hazelcast.jar");
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(jar))) {
            addMetadata(out, "com.hazelcast", "hazelcast", version);
            addMetadata(out, "tools.jackson.core", "jackson-core", "3.1.2");
            addMetadata(out, "tools.jackson.core", "jackson-databind", "3.1.2");
        }
        return new Library("com.hazelcast", "hazelcast", version, jar);
    }

    private static void addMetadata(ZipOutputStream jar, String group, String artifact, String version)
            throws IOException {
        jar.putNextEntry(new ZipEntry("META-INF/maven/" + group + "/" + artifact + "/pom.properties"));
        jar.write(("groupId=" + group + "\nartifactId=" + artifact + "\nversion=" + version)
                .getBytes(StandardCharsets.UTF_8));
    }
}
