// Sentences of the coordinators say what helps by naming commands. Here is what those do on this page.

import { changeManagement, failover, reassign, resume } from './actions.js';
import { offer } from './menu.js';
import { model } from './model.js';
import { addReplica, addShard, forget, rebalance, removeReplica, removeShards } from './reshape.js';

const shard = (wanted) => model.shards.find(({ id }) => id === wanted);
const node = (wanted) => model.status.nodes.find(({ agent }) => agent === wanted);

/** The page cannot talk to Sentinels, so it offers these commands only with no option, or with the group. */
const atMostGroup = (option, name, ...more) => option === undefined || (option === '--group' && more.length === 0);

offer('adopt', (option, group) => changeManagement('adopt', group), atMostGroup);
offer('observe', () => changeManagement('observe'));
offer('release', (option, group) => changeManagement('release', group), atMostGroup);
offer('resume', (option, id) => resume(id));
offer('rebalance', rebalance);
// The dialog cannot force a failover or choose a zone, so such commands stay text.
offer('failover', (id, option, agent) => failover(shard(id), agent && node(agent).id), (...words) => !words.includes('--force') && !words.includes('--to-zone'));
offer('reassign', (id) => reassign(shard(id)));
offer('add-shard', addShard);
offer('remove-shard', removeShards);
offer('add-replica', (id, option, agent) => addReplica(id, agent));
offer('remove-replica', (agent) => removeReplica(node(agent)));
offer('forget', (agent) => forget(node(agent)));
