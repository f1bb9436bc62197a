package io.slotkeeper.bench;

import io.slotkeeper.cli.config.CountConverter;

/** Converters for whole numbers with bounds. Their error messages name the bounds. */
final class Bounded {
    private Bounded() {}

    /** 1 to 1000. */
    static final class Rounds extends CountConverter {
        Rounds() {
            super("a number of kills or rounds", 1, 1000);
        }
    }

    /** 1 to 64. More shards would measure the machine rather than the cluster. */
    static final class Shards extends CountConverter {
        Shards() {
            super("a number of shards to measure", 1, 64);
        }
    }

    /** 4 to 500. */
    static final class Groups extends CountConverter {
        Groups() {
            super("a number of groups to measure", 4, 500);
        }
    }

    /** 1 to 5. A failover needs at least one replica. */
    static final class Replicas extends CountConverter {
        Replicas() {
            super("a number of replicas to measure", 1, 5);
        }
    }

    /** 0 to 1048576. */
    static final class Mebibytes extends CountConverter {
        Mebibytes() {
            super("a number of MiB", 0, 1 << 20);
        }
    }

    /** 0 to 256. */
    static final class Burners extends CountConverter {
        Burners() {
            super("a number of processes", 0, 256);
        }
    }

    /** 1 to 25000. All subscribers connect from one address, which has a limited number of ports. */
    static final class Subscribers extends CountConverter {
        Subscribers() {
            super("a number of subscribers", 1, 25_000);
        }
    }

    /** 1 to 64. */
    static final class Writers extends CountConverter {
        Writers() {
            super("a number of writers", 1, 64);
        }
    }

    /** 100 to 60000 milliseconds. */
    static final class NodeTimeout extends CountConverter {
        NodeTimeout() {
            super("a node timeout in milliseconds", 100, 60_000);
        }
    }

    /** 1000 to 20 million. */
    static final class Keys extends CountConverter {
        Keys() {
            super("a number of keys", 1000, 20_000_000);
        }
    }

    /** 1 to 3600. */
    static final class Seconds extends CountConverter {
        Seconds() {
            super("a number of seconds", 1, 3600);
        }
    }

    /** 1 to 999999999. */
    static final class Seeds extends CountConverter {
        Seeds() {
            super("a number of seeds", 1, 999_999_999);
        }
    }

    /** 0 to 999999999. */
    static final class Seed extends CountConverter {
        Seed() {
            super("a seed", 0, 999_999_999);
        }
    }

    /** 1 to 64. */
    static final class Threads extends CountConverter {
        Threads() {
            super("a number of threads", 1, 64);
        }
    }

    /** 0 to 10. */
    static final class Forks extends CountConverter {
        Forks() {
            super("a number of forks", 0, 10);
        }
    }

    /** 2 to 1000 simulated nodes: two for each shard, up to the maximum number of shards. */
    static final class Nodes extends CountConverter {
        Nodes() {
            super("a number of nodes", 2, 1000);
        }
    }

    /** 1 to 1000 connections of simulated agents. */
    static final class Connections extends CountConverter {
        Connections() {
            super("a number of connections", 1, 1000);
        }
    }
}
