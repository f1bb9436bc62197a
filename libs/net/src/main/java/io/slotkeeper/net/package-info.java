/** Reads PEM certificates, and supports host names with underscores. Docker Compose creates such names, and the JDK rejects them. */
package io.slotkeeper.net;
