// An application with a client for Node.js, as `slotkeeper bench clients` runs it:
//
//   node node-application.js CLIENT HOST PORT WRITERS READERS PAUSE_MILLIS
//
// Standard input has the keys, one a line, up to an empty line; when it ends, so does this program. After each operation it says THREAD NANOS and "ok" or the error.
// Threads are loops that wait for each answer, writers first. The clock is the monotonic one of the system, which the JVM reads too.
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

function say(thread, text) {
    process.stdout.write(`${thread} ${process.hrtime.bigint()} ${text.replace(/\s+/g, ' ')}\n`);
}

async function repeat(thread, keys, operation) {
    for (let number = 0; ; number++) {
        try {
            await operation(keys[number % keys.length], number);
            say(thread, 'ok');
            await new Promise(done => setTimeout(done, Number(pauseMillis)));
        } catch (problem) {
            say(thread, `${problem.name}: ${problem.message}`);
            // Errors that come at once must not keep the client from reading its sockets.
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
