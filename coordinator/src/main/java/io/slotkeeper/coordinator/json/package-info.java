/**
 * JSON by Jackson's streaming parts and its tree, without an {@code ObjectMapper}: the classes of that take 5 MiB, and a coordinator binds no
 * objects. {@code JsonNode.toString()} would load them too.
 */
package io.slotkeeper.coordinator.json;
