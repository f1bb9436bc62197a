package io.slotkeeper.transfer.rdb;

import java.io.IOException;
import java.util.Set;

/** The metadata that modules attach to keys since Redis 8.6. In an RDB and in a payload it precedes the type of the value. */
final class KeyMetadata {
    /** Valkey uses the same opcode for slot imports. */
    static final int OPCODE = 243;
    /** The first RDB version that has key metadata. */
    static final int SINCE = 13;

    private static final int ALLOW_IGNORE = 1;

    private KeyMetadata() {}

    /** Skips what follows the opcode: for each class its name, version and flags in 32 bits, then the module's data. */
    static void scan(RdbInput in, Set<ValueFeature> found) throws IOException {
        found.add(ValueFeature.KEY_METADATA);
        for (long classes = in.length(); classes > 0; classes--) {
            if ((in.littleEndian(Integer.BYTES) & ALLOW_IGNORE) == 0) {
                found.add(ValueFeature.MANDATORY_KEY_METADATA);
            }
            ValueType.module(in);
        }
    }
}
