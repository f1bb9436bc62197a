// Confirms writes with ioredis, by waiting for all replicas.
// Arguments: the number of replicas in each shard, and the topology ports of all coordinators as HOST:PORT.
import { setTimeout } from 'node:timers/promises';
import { Cluster } from 'ioredis';

const replicas = Number(process.argv[2]);
const addresses = process.argv.slice(3).map(argument => {
  const [host, port] = argument.split(':');
  return { host, port: Number(port) };
});
const client = new Cluster(addresses);
client.on('error', error => console.error(error.message));

async function confirmedSet(key, value) {
  // A pipeline uses one connection, to the primary of its keys.
  const [[setError], [waitError, count]] = await client.pipeline().set(key, value).wait(replicas, 2000).exec();
  if (setError || waitError || count < replicas) {
    throw setError ?? waitError ?? new Error('the write was not confirmed');
  }
}

for (let i = 0; ; i++) {
  try {
    await confirmedSet(`greeting:${i % 10}`, 'hello');
    console.log('ok');
  } catch (error) {
    console.log('err', error.message);
  }
  await setTimeout(20);
}
