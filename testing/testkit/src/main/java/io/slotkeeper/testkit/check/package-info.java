/** Whether the data of a cluster is what it should be: keys, answers, replicas, and what went wrong when an acknowledged write is lost. */
package io.slotkeeper.testkit.check;
