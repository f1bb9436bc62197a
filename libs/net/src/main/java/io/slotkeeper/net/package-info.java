/** Supports host names with underscores, as Docker Compose creates them. The JDK rejects them in URLs and in TLS. */
package io.slotkeeper.net;
