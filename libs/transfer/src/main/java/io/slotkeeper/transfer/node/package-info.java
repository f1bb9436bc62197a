/** Direct connections to Redis servers, and the map of the servers that own the cluster's slots. Methods block. */
package io.slotkeeper.transfer.node;
