/** Forms, observes, adopts and releases groups of servers without cluster mode. */
package io.slotkeeper.core.group;
