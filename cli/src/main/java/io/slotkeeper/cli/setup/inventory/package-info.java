/** The inventory, and the secrets and bundles that are created from it. */
package io.slotkeeper.cli.setup.inventory;
