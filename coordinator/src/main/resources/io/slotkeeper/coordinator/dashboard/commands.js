// Sentences of the coordinators say what helps by naming commands. Here is what those do on this page.

import { custody, failover, reassign, resume } from './actions.js';
import { offer } from './menu.js';
import { model } from './model.js';
import { addReplica, addShard, forget, rebalance, removeReplica, removeShards } from './reshape.js';

const shard = (wanted) => model.shards.find(({ id }) => id === wanted);
const node = (wanted) => model.status.nodes.find(({ agent }) => agent === wanted);

offer('adopt', () => custody('adopt'));
offer('observe', () => custody('observe'));
offer('release', () => custody('release'));
offer('resume', (option, id) => resume(id));
offer('rebalance', rebalance);
offer('failover', (id, option, agent) => failover(shard(id), agent && node(agent).id));
offer('reassign', (id) => reassign(shard(id)));
offer('add-shard', addShard);
offer('remove-shard', removeShards);
offer('add-replica', (id, option, agent) => addReplica(id, agent));
offer('remove-replica', (agent) => removeReplica(node(agent)));
offer('forget', (agent) => forget(node(agent)));
