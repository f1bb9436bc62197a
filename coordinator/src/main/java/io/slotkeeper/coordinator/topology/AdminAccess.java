package io.slotkeeper.coordinator.topology;

import io.slotkeeper.bus.access.Access;
import io.slotkeeper.bus.access.AccessOptions;
import io.slotkeeper.bus.access.Grant;
import io.slotkeeper.bus.access.Role;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import java.util.Optional;

/**
 * Decides which clients of a topology port may change the cluster. If the REST API has tokens, a client needs an admin
 * token. Otherwise every client may, as with the REST API, except on the outside port: that port is usually exposed to
 * networks that cannot reach the API.
 *
 * @param tokens the tokens of the REST API, if it has any
 * @param open whether changes need no token
 */
record AdminAccess(Optional<Access> tokens, boolean open) {
    /**
     * Loads the tokens.
     *
     * @param api the access settings of the REST API; empty for a read-only port
     */
    static Future<AdminAccess> load(Vertx vertx, Optional<AccessOptions> api, boolean outside) {
        if (api.flatMap(AccessOptions::tokens).isEmpty()) {
            return Future.succeededFuture(new AdminAccess(Optional.empty(), api.isPresent() && !outside));
        }
        return Access.open(vertx, new AccessOptions(api.orElseThrow().tokens(), Optional.empty()))
                .map(access -> new AdminAccess(Optional.of(access), false));
    }

    boolean isAdminToken(String password) {
        return tokens.filter(
                        access -> access.check(Optional.of("Bearer " + password), Role.ADMIN) == Access.Verdict.ALLOWED)
                .isPresent();
    }

    Grant grantOf(Optional<String> password) {
        return tokens.map(access -> access.grantOf(password.map(token -> "Bearer " + token)))
                .orElse(open ? Grant.ALL : Grant.ANONYMOUS);
    }

    void close() {
        tokens.ifPresent(Access::close);
    }
}
