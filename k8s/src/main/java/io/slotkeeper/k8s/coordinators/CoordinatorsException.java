package io.slotkeeper.k8s.coordinators;

/** Thrown when the coordinators are unreachable or refuse a request. The message is suitable for users. */
public final class CoordinatorsException extends RuntimeException {
    /** The reason code for a request that no coordinator answered. */
    public static final String UNREACHABLE = "COORDINATORS_UNREACHABLE";

    private static final long serialVersionUID = 1L;

    private final String code;

    /**
     * Creates an exception with a stable reason code.
     *
     * @param code a reason code of the REST API, or {@link #UNREACHABLE}
     */
    public CoordinatorsException(String code, String message, Throwable cause) {
        super(message, cause);
        this.code = code;
    }

    /** Returns the stable reason code. */
    public String code() {
        return code;
    }
}
