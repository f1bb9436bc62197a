package io.slotkeeper.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class AgentClassPathTest {
    @TempDir
    private Path lib;

    @Test
    void namesWhatAnAgentUsesInTheSameOrder() throws IOException {
        Path program =
                program("slotkeeper-cli-1.jar ratis-server-3.jar hazelcast-5.jar kubernetes/snakeyaml-engine-2.jar"
                        + " slotkeeper-client-jedis-1.jar vertx-redis-client-5.jar");

        AgentClassPath.main(new String[] {program.toString()});

        try (JarFile jar = new JarFile(AgentClassPath.of(program.toString()))) {
            assertThat(jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH))
                    .isEqualTo("slotkeeper-cli-1.jar hazelcast-5.jar vertx-redis-client-5.jar");
        }
    }

    @Test
    void isTheProgramsWhereNoBuildHasMadeOne() throws IOException {
        String program = program("hazelcast-5.jar").toString();
        assertThat(AgentClassPath.of(program)).isEqualTo(program);
    }

    private Path program(String classPath) throws IOException {
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, classPath);
        Path jar = lib.resolve("slotkeeper.jar");
        try (OutputStream out = Files.newOutputStream(jar)) {
            new JarOutputStream(out, manifest).close();
        }
        return jar;
    }
}
