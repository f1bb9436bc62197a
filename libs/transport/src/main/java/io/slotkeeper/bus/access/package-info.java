/** Who may use the interfaces for people and programs, and how their connections are encrypted. */
package io.slotkeeper.bus.access;
