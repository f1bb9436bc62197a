/** Checks a host before and after the installation. The checks change nothing. */
package io.slotkeeper.cli.setup.doctor;
