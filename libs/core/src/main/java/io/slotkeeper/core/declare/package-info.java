/** ACL users and settings that people have declared for all nodes alike. */
package io.slotkeeper.core.declare;
