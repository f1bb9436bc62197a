package io.slotkeeper.net;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.ConnectException;
import java.net.URI;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class UrlAuthorityTest {
    @ParameterizedTest
    @CsvSource({
        "http://shop_redis_1:8080/a_b?c, , shop_redis_1, 8080",
        "http://shop_redis_1, , shop_redis_1, -1",
        "http://_a.shop_default.:1, , _a.shop_default., 1",
        "https://me:p%40ss@shop_hook_1/x@y, me:p%40ss, shop_hook_1, -1",
        "http://a_b@plain:80, a_b, plain, 80",
        "http://[::1]:80, , [::1], 80"
    })
    void readsTheLoginHostAndPort(URI url, String login, String host, int port) {
        assertThat(UrlAuthority.of(url)).contains(new UrlAuthority(Optional.ofNullable(login), host, port));
    }

    @ParameterizedTest
    @ValueSource(strings = {"http://a_b:port", "http://a_b:1:2", "http://a_b,c:1", "http://:80", "http://a..b", "a_b"})
    void rejectsInvalidAuthorities(URI url) {
        assertThat(UrlAuthority.of(url)).isEmpty();
    }

    @Test
    void neverPrintsTheLogin() {
        assertThat(UrlAuthority.of(URI.create("http://me:secret@a_b:1")).orElseThrow())
                .hasToString("a_b:1");
    }

    @Test
    void otherHostsAreLeftToTheHttpClient() throws ConnectException {
        URI url = URI.create("https://coordinator.invalid/a_b");
        assertThat(UrlAuthority.connectable(url)).isSameAs(url);
    }
}
