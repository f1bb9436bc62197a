package io.slotkeeper.transfer.storage;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/** One bucket in memory, for faults and dialects that a real server cannot be made to show. Its listings have one entry per page. */
final class FakeS3 implements AutoCloseable {
    private static final String WRITER = "x-amz-meta-slotkeeper-writer";

    final NavigableMap<String, byte[]> objects = new ConcurrentSkipListMap<>();
    volatile Fault fault = exchange -> false;
    volatile boolean ignoresRanges;
    volatile boolean hasOnlyListVersion1;

    private final Map<String, String> writers = new ConcurrentHashMap<>();
    private final Map<String, NavigableMap<Integer, byte[]>> uploads = new ConcurrentHashMap<>();
    private final ExecutorService threads = Executors.newCachedThreadPool();
    private final HttpServer http;

    /** Sees each request first. */
    interface Fault {
        /** Returns whether it has dealt with the request. An exception closes the connection. */
        boolean handle(HttpExchange exchange) throws IOException, InterruptedException;
    }

    FakeS3() throws IOException {
        http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        http.setExecutor(threads);
        http.createContext("/bucket", exchange -> {
            try {
                if (!fault.handle(exchange)) {
                    respond(exchange, execute(exchange));
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        });
        http.start();
    }

    String endpoint() {
        return "http://127.0.0.1:" + http.getAddress().getPort();
    }

    /** A status and a body. */
    static final class Response {
        final int status;
        private final byte[] body;

        Response(int status, byte[] body) {
            this.status = status;
            this.body = body;
        }

        static Response of(String xml) {
            return new Response(200, xml.getBytes(UTF_8));
        }

        static Response error(int status, String code) {
            return new Response(status, ("<Error><Code>" + code + "</Code></Error>").getBytes(UTF_8));
        }
    }

    static boolean refuse(HttpExchange exchange, int status, String code) throws IOException {
        exchange.getRequestBody().readAllBytes();
        respond(exchange, Response.error(status, code));
        return true;
    }

    private static void respond(HttpExchange exchange, Response response) throws IOException {
        try (exchange) {
            boolean empty =
                    response.body.length == 0 || exchange.getRequestMethod().equals("HEAD");
            exchange.sendResponseHeaders(response.status, empty ? -1 : response.body.length);
            if (!empty) {
                exchange.getResponseBody().write(response.body);
            }
        }
    }

    /** Carries out a request without responding. */
    Response execute(HttpExchange exchange) throws IOException {
        String key = exchange.getRequestURI().getPath().replaceFirst("/bucket/?", "");
        Map<String, String> query = new HashMap<>();
        for (String pair :
                Objects.toString(exchange.getRequestURI().getQuery(), "").split("&", -1)) {
            query.put(pair.replaceFirst("=.*", ""), pair.replaceFirst("^[^=]*=?", ""));
        }
        byte[] body = exchange.getRequestBody().readAllBytes();
        if (exchange.getRequestHeaders().containsKey(WRITER)) {
            writers.put(key, exchange.getRequestHeaders().getFirst(WRITER));
        }
        exchange.getResponseHeaders().add("ETag", "\"" + writers.get(key) + "\"");
        return switch (exchange.getRequestMethod()) {
            case "PUT" -> put(key, query, body);
            case "POST" -> query.containsKey("uploads") ? begin(key) : complete(key);
            case "DELETE" -> objects.remove(key) == null ? Response.error(404, "NoSuchKey") : Response.of("");
            default -> key.isEmpty() ? list(query) : get(key, exchange);
        };
    }

    private Response put(String key, Map<String, String> query, byte[] body) {
        if (query.containsKey("partNumber")) {
            uploads.get(key).put(Integer.valueOf(query.get("partNumber")), body);
        } else {
            objects.put(key, body);
        }
        return Response.of("");
    }

    private Response begin(String key) {
        uploads.put(key, new ConcurrentSkipListMap<>());
        return Response.of("<InitiateMultipartUploadResult><UploadId>1</UploadId></InitiateMultipartUploadResult>");
    }

    private Response complete(String key) {
        NavigableMap<Integer, byte[]> parts = uploads.remove(key);
        if (parts == null) {
            return Response.error(404, "NoSuchUpload");
        }
        ByteArrayOutputStream whole = new ByteArrayOutputStream();
        parts.values().forEach(whole::writeBytes);
        objects.put(key, whole.toByteArray());
        return Response.of("<CompleteMultipartUploadResult/>");
    }

    private Response get(String key, HttpExchange exchange) {
        byte[] content = objects.get(key);
        if (content == null) {
            return Response.error(404, "NoSuchKey");
        }
        exchange.getResponseHeaders().add(WRITER, writers.getOrDefault(key, "none"));
        String range = exchange.getRequestHeaders().getFirst("Range");
        if (range == null || ignoresRanges) {
            return new Response(200, content);
        }
        int from = Integer.parseInt(range.replaceAll("\\D", ""));
        exchange.getResponseHeaders()
                .add("Content-Range", "bytes " + from + "-" + (content.length - 1) + "/" + content.length);
        return new Response(206, Arrays.copyOfRange(content, from, content.length));
    }

    private Response list(Map<String, String> query) {
        String prefix = query.getOrDefault("prefix", "");
        TreeSet<String> names = new TreeSet<>();
        for (String key : objects.keySet()) {
            int slash = key.indexOf('/', prefix.length());
            if (key.startsWith(prefix)) {
                names.add(slash < 0 ? key : key.substring(0, slash + 1));
            }
        }
        String name = names.higher(query.getOrDefault(hasOnlyListVersion1 ? "marker" : "continuation-token", ""));
        if (name == null) {
            return Response.of("<ListBucketResult><IsTruncated>false</IsTruncated></ListBucketResult>");
        }
        return Response.of("<ListBucketResult><IsTruncated>" + (names.higher(name) != null) + "</IsTruncated>"
                + (hasOnlyListVersion1 ? "" : "<NextContinuationToken>" + name + "</NextContinuationToken>")
                + (name.endsWith("/")
                        ? "<CommonPrefixes><Prefix>" + name + "</Prefix></CommonPrefixes>"
                        : "<Contents><Key>" + name + "</Key><Size>" + objects.get(name).length + "</Size></Contents>")
                + "</ListBucketResult>");
    }

    @Override
    public void close() {
        threads.shutdownNow();
        http.stop(0);
    }
}
