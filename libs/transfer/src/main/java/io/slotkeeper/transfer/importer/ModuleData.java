package io.slotkeeper.transfer.importer;

import io.slotkeeper.commandline.CommandFailure;
import io.slotkeeper.commandline.ExitCode;
import io.slotkeeper.resp.RespWriter;
import io.slotkeeper.resp.ServerReply;
import io.slotkeeper.transfer.backup.RestoreTarget;
import io.slotkeeper.transfer.backup.SearchIndexes;
import io.slotkeeper.transfer.node.KeyText;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Finds what an import would leave behind, because modules keep it outside the values that {@code DUMP} returns. */
final class ModuleData {
    private static final int MAX_SERIES = 20;

    private final Set<String> indexes = new TreeSet<>();
    private final List<String> seriesWithRules = new ArrayList<>();

    void read(SourceReader source) throws IOException, InterruptedException {
        indexes.addAll(SearchIndexes.<InterruptedException>of(source::ask));
        if (source.ask("INFO", "modules").text().contains("module:name=timeseries,")) {
            for (int database : source.databases()) {
                source.scan(database, keys -> source.withRetries(() -> findRules(source, keys)));
            }
        }
    }

    /** Throws with the names of everything that the target would lack. */
    void requireNoneLost(RestoreTarget target) throws IOException {
        List<String> problems = new ArrayList<>();
        SearchIndexes.missingFrom(target, indexes).ifPresent(problems::add);
        if (!seriesWithRules.isEmpty()) {
            problems.add(
                    "The compaction rules of these time series cannot be copied, so note them with TS.INFO, and create them"
                            + " again after the cutover: " + String.join(", ", seriesWithRules)
                            + (seriesWithRules.size() == MAX_SERIES ? ", and perhaps more." : "."));
        }
        if (!problems.isEmpty()) {
            throw new CommandFailure(
                    ExitCode.FAILED,
                    "Nothing was imported. " + String.join(" ", problems)
                            + " To import the keys anyway, add --skip-module-data.");
        }
    }

    private Void findRules(SourceReader source, List<SourceKey> page) throws IOException {
        List<SourceKey> keys = page.stream().filter(source::owns).toList();
        List<ServerReply> types = askEach(source, "TYPE", keys);
        List<SourceKey> series = IntStream.range(0, keys.size())
                .filter(i -> types.get(i).text().equals("TSDB-TYPE"))
                .mapToObj(keys::get)
                .toList();
        List<ServerReply> infos = askEach(source, "TS.INFO", series);
        for (int i = 0; i < series.size() && seriesWithRules.size() < MAX_SERIES; i++) {
            if (mayHaveRules(infos.get(i))) {
                seriesWithRules.add(KeyText.of(series.get(i).name()));
            }
        }
        return null;
    }

    private static List<ServerReply> askEach(SourceReader source, String command, List<SourceKey> keys)
            throws IOException {
        List<ServerReply> replies = new ArrayList<>();
        for (SourceKey key : keys) {
            source.link(key.database()).send(RespWriter.bytes(command), key.name());
        }
        for (SourceKey key : keys) {
            replies.add(source.link(key.database()).read());
        }
        return replies;
    }

    private static boolean mayHaveRules(ServerReply info) {
        List<ServerReply> fields = info.elements();
        return info.errorCode().equals("NOPERM")
                || IntStream.range(0, fields.size() / 2)
                        .anyMatch(i -> fields.get(2 * i).text().equals("rules")
                                && !fields.get(2 * i + 1).elements().isEmpty());
    }
}
