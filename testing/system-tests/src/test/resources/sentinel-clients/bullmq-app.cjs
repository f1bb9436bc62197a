// Enqueues and runs BullMQ jobs. ClientLog describes the output.
const { Queue, Worker } = require('bullmq');
const { setTimeout: sleep } = require('node:timers/promises');

const sentinels = process.env.SENTINELS.split(',').map((address) => address.split(':'))
  .map(([host, port]) => ({ host, port: Number(port) }));
const options = { connection: { sentinels, name: 'mymaster' } };
const log = (error) => console.error(error.message);

new Worker('jobs', async (job) => console.log(`done ${job.data.number}`), options).on('error', log);
const queue = new Queue('jobs', options).on('error', log);

async function enqueue() {
  console.log('version', require('bullmq/package.json').version);
  for (let number = 0; ; number++) {
    await queue.add('job', { number })
      .then(() => console.log(`ack ${number}`), (error) => console.log('error', error.message));
    await sleep(100);
  }
}

enqueue();
