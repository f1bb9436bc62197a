// What can be done to a shard, to a node, and to the cluster as a whole.

import { post } from './api.js';
import { ask } from './dialog.js';
import { clock, duration } from './format.js';
import { model, refresh, standalone, tell, unit } from './model.js';

const MINUTE = 60_000;
const segment = encodeURIComponent;

/** Does what needs no question, and says what came of it, in these words or in those of the answer. */
export async function run(act, words) {
  try {
    const answer = await act();
    tell(words ?? answer.text ?? '');
  } catch (refusal) {
    tell(refusal.message);
  }
  refresh();
}

const agentOf = (node) => model.nodes.get(node.id)?.agent ?? `${node.host}:${node.port}`;

function took(answer) {
  const blocked = answer.blockedMillis ? `, and writes were paused for ${duration(answer.blockedMillis)}` : '';
  return `${agentOf(answer.primary)} is now the primary. The promotion took ${duration(answer.tookMillis)}${blocked}. ${answer.loss ?? ''}`;
}

function promote(shard, kind, wanted, words) {
  const path = `/v1/shards/${segment(shard.id)}/${kind}`;
  ask({
    ...words, eager: true, done: took,
    fields: [{
      name: 'to', label: 'New primary', value: wanted,
      choices: [
        ['', 'Best replica (automatic)'], ...shard.replicas.map((node) => [node.id, agentOf(node)]),
        wanted === shard.primary.id && [wanted, `${agentOf(shard.primary)} (current primary)`]].filter(Boolean),
    }],
    plan: async ({ to }) => {
      const { primary, epoch, loss } = await post(path, { ...(to && { to }), dryRun: true });
      return { text: `${agentOf(primary)} becomes the primary of ${shard.id}. ${loss}`, request: { to: primary.id, epoch } };
    },
    act: (values, { request }) => post(path, request),
  });
}

export const switchover = (shard, to = '') =>
  promote(shard, 'switchover', to, {
    title: `Switch over ${shard.id}`, confirm: 'Switch over',
    text: `Promotes a replica. Writes to this ${unit()} are paused for a few milliseconds. No acknowledged write is lost.`,
  });

/** To the present primary where it and a replica each hold what the other lacks. */
export const failover = (shard, to = '') =>
  promote(shard, 'failover', to, {
    title: `Fail over ${shard.id}`, confirm: 'Fail over',
    text: 'Fences the primary and promotes a replica. Writes that the replica has not received are lost. If the primary is still serving, use a switchover to avoid data loss.',
  });

export function drain(node) {
  const path = `/v1/nodes/${segment(node.agent)}/drain`;
  ask({
    title: `Drain ${node.agent}`, confirm: 'Drain', eager: true,
    text: `Makes the node safe to stop. If the node is a primary, its ${unit()} switches over first. The node is not promoted until it has restarted.`,
    plan: async () => (await post(path, { dryRun: true })).text,
    act: () => post(path),
  });
}

export const undrain = (node) => run(() => post(`/v1/nodes/${segment(node.agent)}/drain`, { undo: true }));

export function reassign(shard) {
  const path = `/v1/shards/${segment(shard.id)}/reassign`;
  ask({
    title: `Reassign the slots of ${shard.id}`, confirm: 'Reassign and lose the keys', eager: true,
    text: 'Use this only if all nodes of the shard and their data are permanently lost. The other shards take over its slots without their keys. If a node may still come back, wait for it.',
    plan: async () => (await post(path, { dryRun: true })).text,
    act: () => post(path),
  });
}

/** All shards, or one. */
export function pause(shard) {
  const minutes = (values) => Number(values.minutes);
  ask({
    title: `Pause failovers of ${shard ? shard.id : `all ${unit()}s`}`, confirm: 'Pause', eager: true,
    text: 'Pauses automatic failovers and repairs for maintenance. Manual failovers remain possible.',
    fields: [
      { name: 'minutes', label: 'Minutes', type: 'number', min: 1, max: 1440, value: 10, required: true },
      { name: 'reason', label: 'Reason', maxlength: 200, hint: 'Shown on the dashboard and in the history.' }],
    plan: async (values) => `Until ${clock(Date.now() + minutes(values) * MINUTE)}, a failed primary of ${shard ? shard.id : `any ${unit()}`} is not replaced automatically, and no repairs run.`,
    act: (values) => post('/v1/pause', { forMillis: minutes(values) * MINUTE, ...(shard && { shard: shard.id }), ...(values.reason && { reason: values.reason }) }),
  });
}

export const resume = (shard) => run(() => post('/v1/resume', shard ? { shard } : {}));

const MANAGEMENT = {
  adopt: ['Adopt this cluster', 'Adopt', 'Slotkeeper configures the running nodes and handles all failovers from then on. No node is restarted, and no key is moved.', 'Slotkeeper is adopting the cluster.'],
  observe: ['Observe this cluster', 'Observe', 'Slotkeeper monitors the cluster, but changes nothing on the nodes.', 'Slotkeeper is observing the cluster.'],
  release: ['Release this cluster', 'Release', 'Slotkeeper restores the previous settings of the nodes and stops managing them. Redis Cluster then handles failovers itself.', 'Slotkeeper is releasing the cluster.'],
};

const GROUP_MANAGEMENT = {
  adopt: (name) => [`Adopt ${name}`, 'Adopt', 'Slotkeeper configures the running servers and handles all failovers from then on. No server is restarted. Remove the group from its Sentinels first, or run slotkeeper adopt --sentinel, which does both.'],
  release: (name) => [`Release ${name}`, 'Release', 'Slotkeeper restores the previous settings of the servers and no longer fails the group over. Sentinel clients can still look up its primary.'],
};

/** Who acts on the nodes of the cluster, or of one group. */
export function changeManagement(action, group) {
  const [title, confirm, text, begun = ''] = standalone() ? GROUP_MANAGEMENT[action](group ?? 'the group') : MANAGEMENT[action];
  ask({
    title, confirm, text, eager: true,
    plan: async () => (await post(`/v1/${action}`, { group, dryRun: true })).text,
    act: () => post(`/v1/${action}`, group && { group }),
    done: (answer) => `${begun} ${answer.text}`.trim(),
  });
}

const FAULTS = [
  ['crash', 'Kill the server (kill -9)'], ['hang', 'Freeze the server for 5 seconds'], ['kill-agent', 'Kill the agent'],
];

/** A fault on purpose. */
export function drill(node) {
  const body = ({ fault }) => ({ fault, node: node.agent });
  ask({
    title: `Run a failure drill on ${node.agent}`, confirm: 'Inject the fault', eager: true,
    text: 'Injects a real fault to test recovery. If the node is a primary, writes that no replica has received may be lost. The history shows how long the recovery took.',
    fields: [{ name: 'fault', label: 'Fault', choices: FAULTS }],
    plan: async (values) => {
      await post('/v1/drills', { ...body(values), dryRun: true });
      return `${node.agent}: ${FAULTS.find(([fault]) => fault === values.fault)[1]}.`;
    },
    act: (values) => post('/v1/drills', body(values)),
    done: () => 'The fault was injected. Follow the recovery in the history.',
  });
}
