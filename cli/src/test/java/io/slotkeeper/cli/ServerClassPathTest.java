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

class ServerClassPathTest {
    @TempDir
    private Path lib;

    @Test
    void namesWhatEachServerUsesInTheSameOrder() throws IOException {
        Path program =
                program("slotkeeper-cli-1.jar ratis-server-3.jar hazelcast-5.jar kubernetes/snakeyaml-engine-2.jar"
                        + " slotkeeper-client-jedis-1.jar vertx-redis-client-5.jar");

        ServerClassPath.main(new String[] {program.toString()});

        assertThat(names(ServerClassPath.AGENT, program)).isEqualTo("slotkeeper-cli-1.jar hazelcast-5.jar");
        assertThat(names(ServerClassPath.COORDINATOR, program))
                .isEqualTo("slotkeeper-cli-1.jar ratis-server-3.jar hazelcast-5.jar");
    }

    private static String names(ServerClassPath server, Path program) throws IOException {
        try (JarFile jar = new JarFile(server.of(program.toString()))) {
            return jar.getManifest().getMainAttributes().getValue(Attributes.Name.CLASS_PATH);
        }
    }

    @Test
    void isTheProgramsWhereNoBuildHasMadeOne() throws IOException {
        String program = program("hazelcast-5.jar").toString();
        assertThat(ServerClassPath.AGENT.of(program)).isEqualTo(program);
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
