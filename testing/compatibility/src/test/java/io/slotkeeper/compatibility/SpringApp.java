package io.slotkeeper.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.slotkeeper.local.FreePorts;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;

/** The running Spring Boot example. */
record SpringApp(Project project, Program program, int port) {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    static SpringApp start(Project project, Quickstart cluster, String... properties) throws IOException {
        int port = FreePorts.reserve();
        List<String> arguments = new ArrayList<>(List.of(
                "com.example.CounterApplication",
                "--server.port=" + port,
                "--slotkeeper.coordinators=" + cluster.url()));
        arguments.addAll(List.of(properties));
        Program program = Program.java(
                project.name() + "-" + port, ProjectBuilder.classPath(project), arguments.toArray(String[]::new));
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

    void assertWriteIsNotConfirmed() throws IOException, InterruptedException {
        assertThat(request("POST", "/counters/key").statusCode()).isEqualTo(500);
        program.awaitOutput("OutcomeUnknownException: the write was not confirmed");
    }

    private HttpResponse<String> request(String method, String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                .method(method, HttpRequest.BodyPublishers.noBody())
                .timeout(Program.TIMEOUT)
                .build();
        return HTTP.send(request, HttpResponse.BodyHandlers.ofString());
    }

    private String send(String method, String path) throws IOException, InterruptedException {
        HttpResponse<String> response = request(method, path);
        assertThat(response.statusCode())
                .as("%s of %s: %s", path, project, response.body())
                .isEqualTo(200);
        return response.body();
    }
}
