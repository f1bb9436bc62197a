// A Node.js application, which `slotkeeper bench clients` runs as:
//
//   node node-application.js CLIENT HOST PORT WRITERS READERS PAUSE_MILLIS
//
// Standard input provides the keys, one per line, up to an empty line. The program exits when its input is closed.
// After each operation it prints THREAD NANOS and "ok" or the error.
// Each "thread" is a loop that waits for every reply; the writers come first. NANOS is on the system's monotonic
// clock, which the JVM also reads.
'use strict';

const { createInterface } = require('readline');

const [, , client, host, port, writers, readers, pauseMillis] = process.argv;

const clients = {
    ioredis() {
        const Redis = require('ioredis');
        return new Redis.Cluster([{ host, port: Number(port) }]);
    },

    async 'node-redis'() {
        const { createCluster } = require('redis');
        const redis = createCluster({ rootNodes: [{ url: `redis://${host}:${port}` }] });
        // Without a listener the first lost connection would end the program.
        redis.on('error', () => {});
        await redis.connect();
        return redis;
    },
};

function report(thread, text) {
    process.stdout.write(`${thread} ${process.hrtime.bigint()} ${text.replace(/\s+/g, ' ')}\n`);
}

async function repeat(thread, keys, operation) {
    for (let number = 0; ; number++) {
        try {
            await operation(keys[number % keys.length], number);
            report(thread, 'ok');
            await new Promise(done => setTimeout(done, Number(pauseMillis)));
        } catch (problem) {
            report(thread, `${problem.name}: ${problem.message}`);
            // Yield to the event loop, so that immediate errors do not stop the client from reading its sockets.
            await new Promise(done => setImmediate(done));
        }
    }
}

async function run(keys) {
    const redis = await clients[client]();
    for (let thread = 0; thread < Number(writers) + Number(readers); thread++) {
        const write = thread < Number(writers);
        repeat(thread, keys, (key, number) => (write ? redis.set(key, `${client}${number}`) : redis.get(key)));
    }
}

const keys = [];
createInterface({ input: process.stdin })
    .on('line', line => (line === '' ? run(keys) : keys.push(line)))
    .on('close', () => process.exit(0));
