package io.slotkeeper.core.codec;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * One of the last components of a message, an {@code Optional}, which a later release has added: without a value it takes no byte, and where the
 * bytes end before it, it has none. So one has a value only if all before it have.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface Addition {}
