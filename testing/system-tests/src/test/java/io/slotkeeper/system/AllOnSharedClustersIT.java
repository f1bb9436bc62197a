package io.slotkeeper.system;

import org.junit.platform.suite.api.IncludeClassNamePatterns;
import org.junit.platform.suite.api.IncludeTags;
import org.junit.platform.suite.api.SelectPackages;
import org.junit.platform.suite.api.Suite;

/**
 * Runs all tests that share clusters as one suite. The build distributes classes over two JVMs one by one, and a
 * cluster stops with the class or suite that started it.
 *
 * <p>This suite takes longest, so its name sorts first. The module's pom keeps its classes from running a second time.
 */
@Suite(failIfNoTests = false)
@SelectPackages("io.slotkeeper.system")
@IncludeClassNamePatterns(".*IT")
@IncludeTags(AllOnSharedClustersIT.TAG)
public final class AllOnSharedClustersIT {
    public static final String TAG = "shared-cluster";

    private AllOnSharedClustersIT() {}
}
