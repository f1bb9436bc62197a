package io.slotkeeper.coordinator.api;

import io.vertx.core.Handler;
import io.vertx.core.http.HttpMethod;
import io.vertx.ext.web.RoutingContext;

/**
 * One operation of the REST API. A test checks that the OpenAPI document lists exactly these operations.
 *
 * @param method GET, POST or DELETE
 * @param path the path, with parameters written as {@code {name}}
 * @param handler handles the request on an event loop
 */
record RestOperation(HttpMethod method, String path, Handler<RoutingContext> handler) {
    static RestOperation get(String path, Handler<RoutingContext> handler) {
        return new RestOperation(HttpMethod.GET, path, handler);
    }

    static RestOperation post(String path, Handler<RoutingContext> handler) {
        return new RestOperation(HttpMethod.POST, path, handler);
    }

    static RestOperation delete(String path, Handler<RoutingContext> handler) {
        return new RestOperation(HttpMethod.DELETE, path, handler);
    }

    /** Returns the path in the syntax of the Vert.x router, with parameters written as {@code :name}. */
    String routerPath() {
        return path.replaceAll("\\{(\\w+)}", ":$1");
    }
}
