/** Sends notifications about history events to a webhook or an external program. */
package io.slotkeeper.coordinator.notify;
