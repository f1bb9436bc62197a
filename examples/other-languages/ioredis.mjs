// Writes with ioredis. Arguments: the topology ports of all coordinators, as HOST:PORT.
import { setTimeout } from 'node:timers/promises';
import { Cluster } from 'ioredis';

const addresses = process.argv.slice(2).map(argument => {
  const [host, port] = argument.split(':');
  return { host, port: Number(port) };
});
const client = new Cluster(addresses);
client.on('error', error => console.error(error.message));

for (let i = 0; ; i++) {
  try {
    await client.set(`greeting:${i % 10}`, 'hello');
    console.log('ok');
  } catch (error) {
    console.log('err', error.message);
  }
  await setTimeout(20);
}
