package io.slotkeeper.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;

/** The running Spring Boot example. */
record SpringApp(Project project, Program program, int port) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static SpringApp start(Project project, Quickstart cluster) throws IOException {
        int port = FreePorts.reserve();
        Program program = Program.java(
                project.name(),
                ProjectBuilder.classPath(project),
                "com.example.CounterApplication",
                "--server.port=" + port,
                "--slotkeeper.coordinators=" + cluster.url());
        return new SpringApp(project, program, port);
    }

    void assertHealthy() throws IOException, InterruptedException {
        assertThat(send("GET", "/actuator/health")).contains("\"slotkeeper\"");
    }

    /** Writes enough keys to reach every shard. */
    void assertWrites() throws IOException, InterruptedException {
        for (int i = 0; i < 10; i++) {
            assertThat(send("POST", "/counters/key" + i)).containsOnlyDigits();
        }
    }

    private String send(String method, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(Program.TIMEOUT)
                .build();
        HttpResponse<String> response = HTTP.send(request, HttpResponse.BodyHandlers.ofString());
        assertThat(response.statusCode())
                .as("%s of %s: %s", path, project, response.body())
                .isEqualTo(200);
        return response.body();
    }
}
