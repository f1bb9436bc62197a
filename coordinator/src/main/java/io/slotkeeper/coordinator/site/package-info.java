/** The link between the coordinator groups of two sites; see {@code docs/design/sites.md}. */
package io.slotkeeper.coordinator.site;
