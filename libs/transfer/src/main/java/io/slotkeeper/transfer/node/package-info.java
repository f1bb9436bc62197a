/** Direct connections to Redis servers, and which of them serve the cluster's slots. Methods block. */
package io.slotkeeper.transfer.node;
