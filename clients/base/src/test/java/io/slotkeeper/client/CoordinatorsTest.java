package io.slotkeeper.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class CoordinatorsTest {
    @Test
    void acceptsCommonAddressFormats() {
        assertThat(Coordinators.at("10.0.0.1:8080, http://c2:8080/ ,", "HTTPS://c3")
                        .addresses())
                .containsExactly(
                        URI.create("http://10.0.0.1:8080"), URI.create("http://c2:8080"), URI.create("https://c3"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", " , ", "redis://c1:6379", "http://", "c1:80 80"})
    void rejectsInvalidAddresses(String text) {
        assertThatThrownBy(() -> Coordinators.at(text))
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("http://HOST:PORT");
    }

    @Test
    void readsATokenAgainForEachConnectionAndNeverShowsIt(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("token"), "first\r\n");
        Coordinators coordinators = Coordinators.at("c1:8080").withTokenFile(file);
        assertThat(coordinators.token()).contains("first");
        Files.writeString(file, "second\n");
        assertThat(coordinators.token()).contains("second");
        Files.write(file, "\uFEFFthird\r\n".getBytes(StandardCharsets.UTF_8));
        assertThat(coordinators.token()).contains("third");
        assertThat(coordinators.toString()).contains("c1").doesNotContain("second");
    }

    @Test
    void refusesAFileWithoutCertificates(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("ca.pem"), "nothing\n");
        assertThatThrownBy(() -> Coordinators.at("c1:8080").withAuthorities(file))
                .isInstanceOf(IOException.class)
                .hasMessageContaining("PEM");
    }
}
