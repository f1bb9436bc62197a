package io.slotkeeper.transfer.importer;

/** What the source holds under a key at one moment. Nobody changes the payload. */
final class KeyState {
    private static final byte[] NOTHING = {};

    private final byte[] payload;
    private final long expiresAtMillis;

    /**
     * A key that is there.
     *
     * @param payload as {@code DUMP} gives it
     * @param expiresAtMillis since 1970; 0 for never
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
