package io.slotkeeper.e2e.kube;

import java.nio.file.Path;
import java.util.Map;

/**
 * What pods find where they run.
 *
 * @param logs where the output of each container goes
 * @param variables added to those of the pods
 * @param registry where images come from
 */
record Machine(Path logs, Map<String, String> variables, CpuShares shares, Registry registry) {}
