package io.slotkeeper.system;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * The tests that share clusters, as one piece: the build hands classes to two JVMs one by one, and a cluster ends with the piece that started it.
 * It is the longest, so its name comes first. The module's pom keeps its classes from running a second time.
 */
@Suite(failIfNoTests = false)
@SelectPackages("io.slotkeeper.system")
@IncludeClassNamePatterns(".*IT")
@IncludeTags(AllOnSharedClustersIT.TAG)
public final class AllOnSharedClustersIT {
    public static final String TAG = "shared-cluster";

    private AllOnSharedClustersIT() {}
}
