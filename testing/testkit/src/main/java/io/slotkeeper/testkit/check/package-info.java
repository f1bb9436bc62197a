/** Checks a cluster's data: keys, replies and replicas, and whether lost writes have an acceptable cause. */
package io.slotkeeper.testkit.check;
