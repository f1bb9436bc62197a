package io.slotkeeper.core.codec;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * Marks a trailing {@code Optional} component that a later release added to a message. An empty value is encoded as
 * zero bytes, and a message that ends before the component decodes as empty. Such a component can therefore have a
 * value only if all added components before it have one.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.RECORD_COMPONENT)
public @interface AddedField {}
