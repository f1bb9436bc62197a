package io.slotkeeper.admin;

import java.net.URI;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;

/** Builds the URLs of the REST API. */
public final class RestPaths {
    private RestPaths() {}

    /** Escapes one path segment. */
    public static String segment(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    static URI resolve(URI coordinator, String path) {
        String base = coordinator.toString();
        return URI.create((base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + path);
    }
}
