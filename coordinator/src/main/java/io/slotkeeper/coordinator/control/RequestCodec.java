package io.slotkeeper.coordinator.control;

import io.slotkeeper.core.request.DrillRequest;
import io.slotkeeper.core.request.DrillResult;
import io.slotkeeper.core.request.MaintenanceRequest;
import io.slotkeeper.core.request.MaintenanceResult;
import io.slotkeeper.core.request.ManagementRequest;
import io.slotkeeper.core.request.ManagementResult;
import io.slotkeeper.core.request.OperationCodec;
import io.slotkeeper.core.request.OperationRequest;
import io.slotkeeper.core.request.OperationResult;
import io.slotkeeper.core.request.PromotionRequest;
import io.slotkeeper.core.request.PromotionResult;
import io.slotkeeper.core.request.Request;
import io.slotkeeper.core.request.Result;
import io.vertx.core.json.JsonObject;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;

/**
 * Encodes the requests and results that coordinators exchange. Each kind has its own address and is encoded with
 * {@link RecordJson}. The leader or the caller may run release 0.4.0 during an upgrade, so the readers also accept its spellings.
 */
enum RequestCodec {
    PROMOTION("promote", PromotionResult.Planned.class, List.of(PromotionRequest.class)) {
        // Release 0.4.0 takes only this prefix of the kind for a dry run, and would otherwise promote the replica.
        private static final String DRY_RUN = "DRY_RUN_OF_";

        @Override
        JsonObject write(Request<?> request) {
            JsonObject json = super.write(request);
            return json.getBoolean("dryRun") ? json.put("kind", DRY_RUN + json.getString("kind")) : json;
        }

        @Override
        Request<?> readRequest(JsonObject json) {
            return super.readRequest(json.put("kind", json.getString("kind").replace(DRY_RUN, "")));
        }

        @Override
        Result readSuccess(JsonObject json) {
            return json.containsKey("tookMicros")
                    ? RecordJson.read(json, PromotionResult.Promoted.class)
                    : super.readSuccess(json);
        }
    },
    /** The first field of a maintenance request is sent under the name of the request type. */
    MAINTENANCE(
            "upkeep",
            MaintenanceResult.Done.class,
            List.of(
                    MaintenanceRequest.Pause.class,
                    MaintenanceRequest.Resume.class,
                    MaintenanceRequest.Drain.class,
                    MaintenanceRequest.ExclusiveDrain.class,
                    MaintenanceRequest.Reassign.class,
                    MaintenanceRequest.Declare.class,
                    MaintenanceRequest.Undrain.class,
                    MaintenanceRequest.ReportBackup.class,
                    MaintenanceRequest.RecordCaller.class,
                    MaintenanceRequest.RecordPresence.class,
                    MaintenanceRequest.ListLostWrites.class,
                    MaintenanceRequest.AccessLostWrites.class,
                    MaintenanceRequest.SentinelLookup.class)) {
        // The label under which release 0.4.0 sends the dry run of a declaration.
        private static final String CHECK = "checkDeclaration";

        @Override
        JsonObject write(Request<?> request) {
            JsonObject json = super.write(request);
            return json.put(label(request.getClass()), json.remove(firstField(request.getClass())));
        }

        @Override
        Request<?> readRequest(JsonObject json) {
            if (json.containsKey(CHECK)) {
                return RecordJson.read(json.put("name", json.getValue(CHECK)), MaintenanceRequest.Declare.class);
            }
            Class<? extends Record> type = types.stream()
                    .filter(candidate -> json.containsKey(label(candidate)))
                    .findFirst()
                    .orElseThrow(() -> new IllegalArgumentException("this release does not support the request"));
            return (Request<?>) RecordJson.read(json.put(firstField(type), json.getValue(label(type))), type);
        }

        private static String label(Class<?> type) {
            return type.getSimpleName().toLowerCase(Locale.ROOT);
        }

        private static String firstField(Class<?> type) {
            return type.getRecordComponents()[0].getName();
        }
    },
    /** Operations use the same binary encoding as in the log. */
    OPERATION("operate", Record.class, List.of(OperationRequest.Start.class, OperationRequest.Control.class)) {
        private static final String BYTES = "bytes";

        @Override
        JsonObject write(Request<?> request) {
            return new JsonObject().put(BYTES, OperationCodec.encode((OperationRequest) request));
        }

        @Override
        Request<?> readRequest(JsonObject json) {
            return OperationCodec.decodeRequest(json.getBinary(BYTES));
        }

        @Override
        JsonObject write(Result result) {
            return new JsonObject().put(BYTES, OperationCodec.encode((OperationResult) result));
        }

        @Override
        Result readSuccess(JsonObject json) {
            return OperationCodec.decodeResult(json.getBinary(BYTES));
        }
    },
    MANAGEMENT("custody", ManagementResult.Accepted.class, List.of(ManagementRequest.class)) {
        // The prefix with which release 0.4.0 sends an action on a group.
        private static final String ON_GROUP = "ON_GROUP_";

        // The name under which all releases send the action.
        private static final String ACTION = "wish";

        @Override
        JsonObject write(Request<?> request) {
            JsonObject json = super.write(request);
            return json.put(ACTION, json.remove("action"));
        }

        @Override
        Request<?> readRequest(JsonObject json) {
            return super.readRequest(
                    json.copy().put("action", json.getString(ACTION).replace(ON_GROUP, "")));
        }
    },
    DRILL("drill", DrillResult.Started.class, List.of(DrillRequest.class));

    /** Release 0.4.0 sends a promotion with a zone or {@code force} to this address. */
    private static final String EXTENDED_PROMOTION = "promote-extended";

    final List<Class<? extends Record>> types;
    private final String address;
    private final Class<? extends Record> success;

    RequestCodec(String address, Class<? extends Record> success, List<Class<? extends Record>> types) {
        this.address = address;
        this.success = success;
        this.types = types;
    }

    static RequestCodec of(Request<?> request) {
        return Arrays.stream(values())
                .filter(codec -> codec.types.contains(request.getClass()))
                .findFirst()
                .orElseThrow();
    }

    /** Returns the last segment of the address at which a coordinator accepts this kind of request. */
    String address() {
        return address;
    }

    /** Returns all addresses at which a coordinator accepts this kind of request. */
    List<String> addresses() {
        return this == PROMOTION ? List.of(address, EXTENDED_PROMOTION) : List.of(address);
    }

    JsonObject write(Request<?> request) {
        return RecordJson.write((Record) request);
    }

    Request<?> readRequest(JsonObject json) {
        return (Request<?>) RecordJson.read(json, types.get(0));
    }

    JsonObject write(Result result) {
        return RecordJson.write((Record) result);
    }

    Result readResult(JsonObject json) {
        return json.containsKey("code") ? RecordJson.read(json, Result.Refused.class) : readSuccess(json);
    }

    /** Decodes a result that is not a refusal. */
    Result readSuccess(JsonObject json) {
        return (Result) RecordJson.read(json, success);
    }
}
