// Writes through the Sentinel client of ioredis. ClientLog describes the output.
const Redis = require('ioredis');
const { setTimeout: sleep } = require('node:timers/promises');

const sentinels = process.env.SENTINELS.split(',').map((address) => address.split(':'))
  .map(([host, port]) => ({ host, port: Number(port) }));
const primary = new Redis({ sentinels, name: 'mymaster', db: 1 });
// Connection errors are not failed writes: the client reconnects and resends.
primary.on('error', (error) => console.error(error.message));

async function write() {
  console.log('version', require('ioredis/package.json').version);
  for (let number = 0; ; number++) {
    await primary.set(`ioredis:${number}`, number)
      .then(() => console.log(`ack ${number}`), (error) => console.log('error', error.message));
    await sleep(20);
  }
}

write();
