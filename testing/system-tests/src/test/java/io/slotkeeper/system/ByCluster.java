package io.slotkeeper.system;

import java.util.Comparator;
import org.junit.jupiter.api.ClassDescriptor;
import org.junit.jupiter.api.ClassOrderer;
import org.junit.jupiter.api.ClassOrdererContext;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Orders test classes by their shared cluster, and then by name. Classes that share a cluster run consecutively,
 * because idle clusters use CPU.
 */
public final class ByCluster implements ClassOrderer {
    @Override
    public void orderClasses(ClassOrdererContext context) {
        context.getClassDescriptors()
                .sort(Comparator.comparing(ByCluster::cluster)
                        .thenComparing(test -> test.getTestClass().getName()));
    }

    private static String cluster(ClassDescriptor test) {
        return test.findAnnotation(ExtendWith.class)
                .map(extended -> extended.value()[0].getSimpleName())
                .orElse("");
    }
}
