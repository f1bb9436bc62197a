package io.slotkeeper.transfer.importer;

/** The state of a key on the source at one moment. Callers must not modify the payload. */
final class KeyState {
    private static final byte[] NOTHING = {};

    private final byte[] payload;
    private final long expiresAtMillis;

    /**
     * Creates the state of an existing key.
     *
     * @param payload the value as {@code DUMP} returns it
     * @param expiresAtMillis the expiry time in milliseconds since 1970; 0 for none
     */
    KeyState(byte[] payload, long expiresAtMillis) {
        this.payload = payload;
        this.expiresAtMillis = expiresAtMillis;
    }

    static KeyState absent() {
        return new KeyState(NOTHING, 0);
    }

    boolean isAbsent() {
        return payload.length == 0;
    }

    byte[] payload() {
        return payload;
    }

    long expiresAtMillis() {
        return expiresAtMillis;
    }
}
