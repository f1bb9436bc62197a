package io.slotkeeper.transfer.rdb;

import java.io.IOException;

/**
 * The input is not an RDB, is damaged, or comes from a server that is newer than this program. The message states
 * which.
 */
public class RdbFormatException extends IOException {
    private static final long serialVersionUID = 1L;

    RdbFormatException(String message) {
        super(message);
    }
}
