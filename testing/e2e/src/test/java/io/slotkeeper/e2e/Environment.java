package io.slotkeeper.e2e;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Path;

/** The settings of a test run, which CONTRIBUTING.md describes. A test is skipped if a variable that it needs is not set. */
final class Environment {
    static final Path DEPLOY = Path.of("../../deploy/kubernetes");

    private Environment() {}

    /** Returns the pattern of the image names, with {@code %s} for agent, coordinator or operator. */
    static String images() {
        return require("E2E_IMAGES", "needs a Kubernetes with this version's images; see testing/e2e/run");
    }

    static String previousImages() {
        return require("E2E_PREVIOUS_IMAGES", "needs the images of the previous release");
    }

    static String previousChart() {
        return require("E2E_PREVIOUS_CHART", "needs the chart of the previous release");
    }

    static String valkeyImage() {
        return require("E2E_VALKEY_IMAGE", "needs a Valkey image");
    }

    /** Returns a Redis image that has a module named {@code hello} where Redis 8 has its own. */
    static String moduleImage() {
        return require("E2E_MODULE_IMAGE", "needs an image with the test module");
    }

    static String s3Image() {
        return require("E2E_S3_IMAGE", "needs a SeaweedFS image");
    }

    /** Returns the program that switches nodes, with the arguments {@code off NODE...} and {@code on NODE...}. */
    static String power() {
        return require("E2E_POWER", "needs a program that cuts the power of nodes");
    }

    private static String require(String variable, String reason) {
        String value = System.getenv(variable);
        assumeTrue(value != null && !value.isEmpty(), () -> reason + " (" + variable + " is not set)");
        return value;
    }
}
