package io.slotkeeper.admin;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import java.net.URI;

/** Thrown when a coordinator refuses a request. Carries the RFC 9457 problem document. */
public final class ProblemException extends CommandFailure {
    private static final long serialVersionUID = 1L;
    private static final String OUTCOME_UNKNOWN = "OUTCOME_UNKNOWN";

    private final String code;
    private final String detail;
    private final int status;
    private final String body;

    private ProblemException(ExitCode exitCode, String code, String detail, int status, String body) {
        super(exitCode, code.isEmpty() ? detail : detail + " [" + code + "]");
        this.code = code;
        this.detail = detail;
        this.status = status;
        this.body = body;
    }

    /** Creates an exception from a response with a status other than 2xx. */
    static ProblemException of(URI coordinator, int status, String body) {
        JsonNode problem = parse(body);
        String code = problem.path("code").asText("");
        String text = problem.path("detail").asText(problem.path("title").asText(""));
        if (text.isEmpty()) {
            text = coordinator + " responded with status " + status
                    + " and no explanation. Check that a Slotkeeper coordinator listens there.";
        }
        boolean unknown = code.equals(OUTCOME_UNKNOWN);
        return new ProblemException(unknown ? ExitCode.OUTCOME_UNKNOWN : ExitCode.FAILED, code, text, status, body);
    }

    private static JsonNode parse(String body) {
        try {
            return Json.parse(body);
        } catch (CommandFailure e) {
            // This is not a problem document, so the server is not a coordinator. The caller reports that.
            return MissingNode.getInstance();
        }
    }

    /** Returns the reason code (see docs/protocol.md); empty if the response has none. */
    public String code() {
        return code;
    }

    /** Returns the human-readable reason, as one clause. */
    public String detail() {
        return detail;
    }

    /** Returns the HTTP status. */
    public int status() {
        return status;
    }

    /** Returns the raw response body. */
    public String body() {
        return body;
    }
}
