package io.slotkeeper.system;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;

/** Gives the tests of a class the cluster of {@link SharedHosts}. */
@Target(ElementType.TYPE)
@Retention(RetentionPolicy.RUNTIME)
@Tag(AllOnSharedClustersIT.TAG)
@ExtendWith(SharedHosts.class)
@interface OnSharedHosts {}
