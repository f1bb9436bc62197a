package io.slotkeeper.transfer.backup;

import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.node.ShardNode;
import io.slotkeeper.transfer.rdb.RdbKey;
import java.io.IOException;
import java.util.function.Predicate;

/**
 * Finds the keys of a backup that the cluster lacks. A key counts as absent only if its primary confirms that. The
 * result is therefore a lower bound during a failover or migration, or without permission to run {@code EXISTS}.
 */
final class AbsentKeys {
    private static final byte[] EXISTS = RespWriter.bytes("EXISTS");

    private final SlotBytes bytes = new SlotBytes();
    private final KeySample keys = new KeySample();

    private AbsentKeys() {}

    static AbsentKeys find(RestoreInput input, RestoreTarget target, Predicate<RdbKey> relevant)
            throws IOException, InterruptedException {
        AbsentKeys absent = new AbsentKeys();
        input.read(() -> absent.new Probe(target, relevant), false);
        return absent;
    }

    SlotBytes bytes() {
        return bytes;
    }

    KeySample keys() {
        return keys;
    }

    private final class Probe implements RestoreInput.Sink, KeyedPipeline.Listener<RdbKey> {
        private final KeyedPipeline<RdbKey> pipeline;
        private final Predicate<RdbKey> relevant;

        Probe(RestoreTarget target, Predicate<RdbKey> relevant) {
            this.pipeline = new KeyedPipeline<>(target, this);
            this.relevant = relevant;
        }

        @Override
        public void write(RdbKey key) throws IOException {
            if (relevant.test(key)) {
                pipeline.send(key.database(), key.slot(), key, key.size(), EXISTS, key.name());
            }
        }

        @Override
        public void onReply(ShardNode node, RdbKey key, ServerReply answer) {
            if (answer.integer() == 0) {
                bytes.add(key);
                keys.add(key.name());
            }
        }

        @Override
        public void onLost(RdbKey key, boolean sent, IOException cause) {
            // A key without a reply does not count as absent.
        }

        @Override
        public void finish() throws IOException {
            pipeline.drain();
        }

        @Override
        public void close() {
            pipeline.close();
        }
    }
}
