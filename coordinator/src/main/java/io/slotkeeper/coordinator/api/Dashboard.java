package io.slotkeeper.coordinator.api;

import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpHeaders;
import io.vertx.ext.web.Router;
import io.vertx.ext.web.RoutingContext;
import io.vertx.ext.web.handler.BodyHandler;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Serves the dashboard page at {@code /} and its static files. These files contain no cluster data, so they need no
 * token. The page prompts for a token when it reads the cluster state through the regular API.
 *
 * <p>If its coordinator goes down, the page switches to another coordinator of the group. The content security policy
 * therefore allows connections to those coordinators. The page passes its token in a form, because the browser would
 * store a URL.
 */
final class Dashboard {
    private static final String FILES = "/io/slotkeeper/coordinator/dashboard/";
    private static final String PREACT = "/META-INF/resources/webjars/preact/10.28.0/dist/preact.module.js";

    /** A copy of {@code docs/troubleshooting.md}. The Maven build adds it; the dashboard also works without it. */
    private static final String TROUBLESHOOTING = "troubleshooting.md";

    private static final String HANDOFF_PATH = "/dashboard/enter";
    private static final int MAX_FORM_BYTES = 4096;
    private static final Pattern TOKEN = Pattern.compile("[A-Za-z0-9+/=._~-]+");

    private static final Map<String, String> TYPES = Map.of(
            "html", "text/html; charset=utf-8",
            "css", "text/css; charset=utf-8",
            "js", "text/javascript; charset=utf-8",
            "md", "text/plain; charset=utf-8");

    private static final List<String> NAMES = List.of(
            "index.html",
            "style.css",
            "main.js",
            "api.js",
            "model.js",
            "format.js",
            "dialog.js",
            "menu.js",
            "actions.js",
            "reshape.js",
            "commands.js",
            "slots.js",
            "trends.js",
            "shards.js",
            "nodes.js",
            "zones.js",
            "operations.js",
            "history.js",
            "troubleshooting.js");

    private final Map<String, Buffer> files = new TreeMap<>();
    private final ApiServices services;

    Dashboard(ApiServices services) {
        this.services = services;
        for (String name : NAMES) {
            files.put(name, Responses.resource(FILES + name));
        }
        files.put("preact.js", Responses.resource(PREACT));
        if (Dashboard.class.getResource(FILES + TROUBLESHOOTING) != null) {
            files.put(TROUBLESHOOTING, Responses.resource(FILES + TROUBLESHOOTING));
        }
    }

    /**
     * Mounts the route that accepts a page switching over from another coordinator. This is the only cross-origin
     * request that is allowed, because it changes nothing.
     */
    void mountHandoff(Router router) {
        router.post(HANDOFF_PATH)
                .handler(BodyHandler.create(false).setBodyLimit(MAX_FORM_BYTES))
                .handler(this::handleHandoff);
    }

    void mount(Router router) {
        router.get("/").handler(this::page);
        router.get("/dashboard/:file").handler(ctx -> send(ctx, ctx.pathParam("file")));
    }

    /** Serves the page to browsers. Other clients fall through to the plain-text list of paths. */
    private void page(RoutingContext ctx) {
        String accepted = ctx.request().getHeader(HttpHeaders.ACCEPT);
        if (accepted != null && accepted.contains("text/html")) {
            send(ctx, "index.html");
        } else {
            ctx.next();
        }
    }

    private void handleHandoff(RoutingContext ctx) {
        String token = ctx.request().getFormAttribute("token");
        String page = files.get("index.html").toString(StandardCharsets.UTF_8);
        if (token != null && TOKEN.matcher(token).matches()) {
            page = page.replace("</head>", "<meta name=\"slotkeeper-token\" content=\"" + token + "\">\n</head>");
        }
        send(ctx, "index.html", Buffer.buffer(page));
    }

    private void send(RoutingContext ctx, String name) {
        Buffer file = files.get(name);
        if (file == null) {
            ctx.next();
        } else {
            send(ctx, name, file);
        }
    }

    private void send(RoutingContext ctx, String name, Buffer content) {
        ctx.response().putHeader("Content-Security-Policy", contentSecurityPolicy());
        Responses.send(ctx, 200, TYPES.get(name.substring(name.lastIndexOf('.') + 1)), content);
    }

    /**
     * Returns the content security policy: no external or inline resources, and requests only to the coordinators of
     * this group.
     */
    private String contentSecurityPolicy() {
        // Any port is allowed, because a coordinator that is down has announced none.
        String coordinatorOrigins = services.group().hosts().stream()
                .map(host -> " " + services.scheme() + host + ":*")
                .collect(Collectors.joining());
        return "default-src 'none'; script-src 'self'; style-src 'self'; connect-src 'self'" + coordinatorOrigins
                + "; img-src data:; base-uri 'none'; form-action 'self'" + coordinatorOrigins
                + "; frame-ancestors 'none'";
    }
}
