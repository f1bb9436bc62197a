/* Prints the answer of gate.pml for every combination of facts: the rule, its facts, and 1 if it permits the action. */

#include "gate.pml"

#define BIT(i) ((bits >> (i)) & 1)

init {
    byte old, bits;
    for (old : MAY_WRITE .. LEASE_EXPIRED) {
        for (bits : 0 .. 63) {
            printf("promote %d %d %d %d %d %d %d %d\n", old, BIT(0), BIT(1), BIT(2), BIT(3), BIT(4), BIT(5),
                   MAY_PROMOTE(old, BIT(0), BIT(1), BIT(2), BIT(3), BIT(4), BIT(5)))
        }
    }
    for (bits : 0 .. 15) {
        printf("unfence %d %d %d %d %d\n", BIT(0), BIT(1), BIT(2), BIT(3), MAY_UNFENCE(BIT(0), BIT(1), BIT(2), BIT(3)))
    }
    for (bits : 0 .. 63) {
        printf("sync %d %d %d %d %d %d %d\n", BIT(0), BIT(1), BIT(2), BIT(3), BIT(4), BIT(5),
               MAY_FULL_SYNC(BIT(0), BIT(1), MAY_OVERWRITE(BIT(2), BIT(3), BIT(4), BIT(5))))
    }
}
