package io.slotkeeper.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Test;

class CacheDirectoryTest {

    @Test
    void followsThePrecedenceOfTheLauncher() {
        Map<String, String> environment = new HashMap<>(Map.of("HOME", ""));
        assertThat(EmbeddedRedis.cacheDirectory(environment))
                .isEqualTo(Path.of(System.getProperty("user.home"), ".cache/slotkeeper"));
        environment.put("HOME", "/home/other");
        assertThat(EmbeddedRedis.cacheDirectory(environment)).hasToString("/home/other/.cache/slotkeeper");
        environment.put("XDG_CACHE_HOME", "/xdg");
        assertThat(EmbeddedRedis.cacheDirectory(environment)).hasToString("/xdg/slotkeeper");
        environment.put("CACHE_DIRECTORY", "/systemd");
        assertThat(EmbeddedRedis.cacheDirectory(environment)).hasToString("/systemd");
        environment.put("SLOTKEEPER_CACHE_DIR", "/own");
        assertThat(EmbeddedRedis.cacheDirectory(environment)).hasToString("/own");
    }
}
