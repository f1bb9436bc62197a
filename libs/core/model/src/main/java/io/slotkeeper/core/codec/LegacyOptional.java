package io.slotkeeper.core.codec;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks an {@code Optional} that keeps the encoding of the original node report format. An empty node id is written as
 * an empty string. Any other type is preceded by a boolean that is true if a value follows.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface LegacyOptional {}
