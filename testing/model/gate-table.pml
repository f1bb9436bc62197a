/* Prints the answer of gate.pml for every combination of facts: the rule, its facts, and 1 if it permits the action. */

#include "gate.pml"

#define BIT(i) ((bits >> (i)) & 1)

init {
    byte old, bits;
    for (old : MAY_WRITE .. LEASE_EXPIRED) {
        for (bits : 0 .. 127) {
            printf("promote %d %d %d %d %d %d %d %d %d\n", old, BIT(0), BIT(1), BIT(2), BIT(3), BIT(4), BIT(5), BIT(6),
                   MAY_PROMOTE(old, BIT(0), BIT(1), BIT(2), BIT(3), BIT(4), BIT(5), BIT(6)))
        }
    }
    for (bits : 0 .. 1) {
        printf("unbar %d %d\n", BIT(0), MAY_UNBAR(BIT(0)))
    }
    for (bits : 0 .. 3) {
        printf("resume %d %d %d\n", BIT(0), BIT(1), MAY_RESUME(BIT(0), BIT(1)));
        printf("reopen %d %d %d\n", BIT(0), BIT(1), MAY_REOPEN(BIT(0), BIT(1)))
    }
    for (bits : 0 .. 15) {
        printf("unfence %d %d %d %d %d\n", BIT(0), BIT(1), BIT(2), BIT(3), MAY_UNFENCE(BIT(0), BIT(1), BIT(2), BIT(3)))
    }
    for (bits : 0 .. 63) {
        printf("overwrite %d %d %d %d %d %d %d\n", BIT(0), BIT(1), BIT(2), BIT(3), BIT(4), BIT(5),
               MAY_OVERWRITE(BIT(0), BIT(1), BIT(2), BIT(3), BIT(4), BIT(5)))
    }
    for (bits : 0 .. 127) {
        printf("sync %d %d %d %d %d %d %d %d\n", BIT(0), BIT(1), BIT(2), BIT(3), BIT(4), BIT(5), BIT(6),
               MAY_FULL_SYNC(BIT(4), BIT(5), MAY_OVERWRITE(BIT(0), BIT(1), BIT(2), BIT(3), 0, 0), BIT(6)))
    }
}
