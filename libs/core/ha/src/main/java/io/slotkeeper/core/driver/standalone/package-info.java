/** The driver for groups of servers without cluster mode. */
package io.slotkeeper.core.driver.standalone;
