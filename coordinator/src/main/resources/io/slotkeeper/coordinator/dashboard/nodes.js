// The nodes of a shard: what they have to do, what they suffer from, and what can be done to them.

import { h } from './preact.js';
import { bytes, counted, duration, number } from './format.js';
import { show } from './dialog.js';
import { Menu } from './menu.js';
import { managed, model, standalone } from './model.js';
import { drain, drill, switchover, undrain } from './actions.js';
import { forget, removeReplica } from './reshape.js';

const FULL = 0.9;
const DEFAULT_PRIORITY = 100;

const choices = (shard, node, known) => [
  node !== shard.primary && ['Promote to primary …', () => switchover(shard, node.id)],
  known.drained ? ['Undo drain', () => undrain(known)] : ['Drain …', () => drain(known)],
  node !== shard.primary && (known.agentAlive ? ['Remove …', () => removeReplica(known)] : ['Forget …', () => forget(known)]),
  ['Run a failure drill …', () => drill(known)],
];

const speaks = (node) => node?.agentAlive && node.process === 'up';

/** The lag behind a silent primary is only the last one that was seen. */
function lag({ shard, lagBytes }) {
  const primary = model.nodes.get(model.shards.find(({ id }) => id === shard)?.primary.id);
  if (lagBytes < 0 || !speaks(primary)) return 'lag unknown';
  return lagBytes === 0 ? 'in sync' : `${bytes(lagBytes)} behind`;
}

const priority = (node) => (node?.priority ?? DEFAULT_PRIORITY) !== DEFAULT_PRIORITY && `priority ${node.priority}`;

const fullness = ({ memoryBytes, memoryLimitBytes }) =>
  memoryLimitBytes > 0 ? `${bytes(memoryBytes)} of ${bytes(memoryLimitBytes)} (${Math.floor((100 * memoryBytes) / memoryLimitBytes)} %)` : `${bytes(memoryBytes)} (no maxmemory limit)`;

export const leaseText = ({ leaseMillis, silenceMillis }) => (silenceMillis < 0
  ? "No replica's agent holds a lease timer on the primary. If its host becomes unreachable, it needs a forced failover."
  : `The primary accepts writes for ${duration(leaseMillis)} without a lease renewal. If its host becomes unreachable, it is replaced after ${duration(silenceMillis)}.`);

/** Everything that is known of a node. */
function Details({ agent }) {
  const node = model.status.nodes.find((each) => each.agent === agent);
  if (!node) return h('p', null, 'This node has left the cluster.');
  const { load, shard, role } = node;
  const state = model.states.get(shard);
  const rows = [
    ['Role', shard ? `${role} of ${shard}` : role],
    ['State', node.note || 'healthy'],
    ['Address', `${node.host}:${node.port}${node.zone ? `, zone ${node.zone}` : ''}`],
    ['Connect', h('code', null, `redis-cli${standalone() ? '' : ' -c'} -h ${node.host} -p ${node.port}`)],
    ['Server version', node.serverVersion ?? 'unknown'],
    load && ['Memory', fullness(load)],
    load && ['Commands', `${number(load.operationsPerSecond)} per second, from ${counted(load.clients, 'client')}`],
    load && ['Slowest response', `${duration(load.slowestAnswerMicros / 1000)} in the last two seconds, measured by the agent`],
    load && ['Evictions', `${number(load.evictionsPerSecond)} per second`],
    ['Keys', number(node.keys)],
    node.sentinels?.length > 0 && ['Sentinels', node.sentinels.join(', ')],
    role === 'replica' && ['Replication', lag(node)],
    role === 'primary' && state?.leaseMillis > 0 && model.shards.some((each) => each.id === shard && managed(each)) && ['Lease', leaseText(state)],
    ['Node ID', h('code', null, node.id)]];
  return h('dl', null, rows.filter(Boolean).map(([name, value]) => [h('dt', null, name), h('dd', null, value)]));
}

function Figures({ node, primary }) {
  const { load } = node;
  return [
    h('span', { class: 'figure' }, `${number(load?.operationsPerSecond)} cmd/s`),
    h('span', { class: 'figure' }, counted(node.keys, 'key')),
    h('span', { class: 'figure' }, bytes(load?.memoryBytes)),
    h('span', { class: 'figure' }, counted(load?.clients, 'client')),
    h('span', { class: 'figure' }, primary ? '' : lag(node))];
}

/** What a node suffers from, beside what its agent says. */
function strains(load) {
  const full = load?.memoryLimitBytes ? load.memoryBytes / load.memoryLimitBytes : 0;
  return [
    full >= FULL && `using ${Math.floor(100 * full)} % of maxmemory (${bytes(load.memoryLimitBytes)})`,
    load?.evictionsPerSecond > 0 && `evicting ${counted(load.evictionsPerSecond, 'key')} per second`];
}

export const Name = ({ agent }) =>
  h('button', { class: 'link name', title: 'Show node details', onClick: () => show(`Node ${agent}`, () => h(Details, { agent })) }, agent);

export function Node({ shard, node }) {
  const known = model.nodes.get(node.id);
  const primary = node === shard.primary;
  // Priority 0 already explains why a replica is not in the in-sync set.
  const outside = !primary && shard.inSync?.includes(node.id) === false && known?.priority !== 0;
  const note = [known?.note, outside && 'outside the in-sync set', ...strains(known?.load)].filter(Boolean).join(', ');
  return h('li', { class: 'node' },
    h('span', { class: primary ? 'role primary' : 'role' }, primary ? 'Primary' : 'Replica'),
    h('span', { class: 'who' }, known ? h(Name, { agent: known.agent }) : h('b', { class: 'name' }, node.id.slice(0, 8)), ' ', h('span', { class: 'quiet' }, `${node.host}:${node.port}`)),
    h('span', { class: 'quiet zone' }, [node.zone && `zone ${node.zone}`, priority(known)].filter(Boolean).join(', ')),
    // The figures of a silent node are outdated.
    speaks(known) && h(Figures, { node: known, primary }),
    known && managed(shard) && h(Menu, { label: '⋯', name: `Actions for ${known.agent}`, items: () => choices(shard, node, known) }),
    note && h('span', { class: 'finding note' }, note));
}

export function Spare({ node }) {
  return h('li', { class: 'node' },
    h('span', { class: 'role' }, node.role === 'spare' ? 'Spare' : 'Unusable'),
    h('span', { class: 'who' }, h(Name, { agent: node.agent }), ' ', h('span', { class: 'quiet' }, node.host ? `${node.host}:${node.port}` : '')),
    h('span', { class: 'quiet zone' }, node.zone && `zone ${node.zone}`),
    node.note && h('span', { class: 'finding note' }, node.note));
}
