package io.slotkeeper.transfer.rdb;

/** The input is an AOF: commands follow the RDB, so the RDB alone is not the whole data set. */
public final class AofException extends RdbFormatException {
    private static final long serialVersionUID = 1L;

    AofException(String message) {
        super(message);
    }
}
