package io.slotkeeper.resp;

import java.nio.charset.StandardCharsets;

/**
 * A key in one database.
 *
 * @param name the name, with one character per byte
 */
public record DatabaseKey(int database, String name) {
    public static DatabaseKey of(int database, byte[] name) {
        return new DatabaseKey(database, new String(name, StandardCharsets.ISO_8859_1));
    }

    public byte[] bytes() {
        return name.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Omits the name, which is user data. */
    @Override
    public String toString() {
        return "a key in database " + database;
    }
}
