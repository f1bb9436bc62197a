/**
 * JSON support that uses only Jackson's streaming API and tree model. It avoids {@code ObjectMapper}, whose classes
 * take 5 MiB, because a coordinator does no data binding. Avoid {@code JsonNode.toString()}, which also loads those
 * classes.
 */
package io.slotkeeper.coordinator.json;
