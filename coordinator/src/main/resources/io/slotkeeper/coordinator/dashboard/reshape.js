// Long work: slots, shards and replicas come, go and move.

import { h } from './preact.js';
import { post } from './api.js';
import { ask } from './dialog.js';
import { bytes, counted, number, sentence, size, sum } from './format.js';
import { model, standalone, unit, unitTitle } from './model.js';

const GENTLE = 'The cluster stays available: the source shard serves the keys while they are copied, and the cutover is atomic.';
/** More shards than that are named in a line. */
const MOST_FIELDS = 12;

function Plan({ plan }) {
  const cells = (tag, row) => h('tr', null, row.map((cell) => h(tag, null, cell)));
  return h('div', null,
    h('p', null, sentence(plan.text)),
    plan.nodes.length > 0 && h('p', null, `Nodes: ${plan.nodes.map((node) => node.agent).join(', ')}`),
    plan.moves.length > 0 && h('table', null,
      h('thead', null, cells('th', ['From', 'To', 'Slots', 'Keys', 'Size'])),
      h('tbody', null, plan.moves.map((move) => cells('td', [move.from, move.to, number(move.count), number(move.keys), bytes(move.bytes)])))),
    plan.moves.length > 1 && h('p', { class: 'quiet' }, `Total: ${counted(plan.slots, 'slot')}, ${counted(sum(plan.moves, (move) => move.keys), 'key')}, ${bytes(sum(plan.moves, (move) => move.bytes))}`),
    plan.problems.map((problem) => h('p', { class: 'finding' }, problem.text)));
}

const words = (text) => (text ?? '').split(/[,\s]+/).filter(Boolean);
const chosen = (values, ...names) => Object.fromEntries(names.filter((name) => values[name]?.length).map((name) => [name, values[name]]));

const PACE = [
  { name: 'keysPerSecond', label: 'Maximum keys per second', type: 'number', min: 0, required: true, value: 0, hint: '0 adapts the rate to the spare capacity of the nodes.' },
  { name: 'bigKeys', label: 'Slots with big keys', choices: [['last', 'Migrate them last'], ['skip', 'Skip them'], ['abort', 'Abort the operation']] },
];
const PLACEMENT = { name: 'placement', label: 'Placement', choices: [['balanced', 'As even as possible'], ['ring', 'Consistent hashing'], ['merged', 'Even, one slot range per shard']] };
const pace = (values) => ({ ...chosen(values, 'bigKeys', 'placement'), ...(Number(values.keysPerSecond) > 0 && { keysPerSecond: Number(values.keysPerSecond) }) });

/**
 * `body` gives what is asked for: one request, or a list of them that are carried out in this order. `idle` says what is so already when no
 * slot has to move.
 */
function operation(title, kind, { text, fields = [], details, body, eager, idle }) {
  const request = async (values, dryRun) => {
    const answers = [];
    for (const each of [body(values, dryRun)].flat()) {
      try {
        answers.push(await post('/v1/operations', { kind, ...(details && pace(values)), ...each, dryRun }));
      } catch (refusal) {
        if (dryRun || answers.length === 0) throw refusal;
        throw new Error(`${begun(answers)} The next operation was refused: ${refusal.message}`);
      }
    }
    return answers;
  };
  ask({
    title, text, fields, details, eager, confirm: title,
    plan: async (values) => {
      const plans = await request(values, true);
      const nothing = idle && plans.every((plan) => plan.moves.length === 0 && plan.problems.length === 0);
      return nothing ? { idle } : plans.map((plan) => h(Plan, { plan }));
    },
    act: (values) => request(values, false),
    done: (answers) => `${begun(answers)} You can follow, pause and abort operations at the top of the page.`,
  });
}

const begun = (answers) => (answers.length === 1 ? `Operation ${answers[0].id} has started.` : `Operations ${answers.map(({ id }) => id).join(', ')} will run one after the other.`);

const shards = (label, value) => ({ name: 'shard', label, value, choices: model.shards.map(({ id }) => [id, id]) });

function spares(hint, value) {
  const nodes = model.status.nodes.filter((node) => node.role === 'spare').map((node) => [node.agent, `${node.agent}${node.zone ? ` (zone ${node.zone})` : ''}`]);
  return { name: 'nodes', label: 'Nodes', several: true, value, choices: nodes, hint: nodes.length ? hint : 'There are no spare nodes. To add one, start a Redis server and its agent.' };
}

function weightFields() {
  if (model.shards.length > MOST_FIELDS) {
    return [{ name: 'weights', label: 'Weights', placeholder: 's1=2, s2=1', hint: 'Shards that are not listed have weight 1.' }];
  }
  return model.shards.map(({ id, slots }) => ({ name: `weight ${id}`, label: `Weight of ${id}`, type: 'number', min: 0, step: 'any', required: true, value: 1, hint: `Currently ${counted(size(slots), 'slot')}` }));
}

function weights(values) {
  const given = values.weights === undefined
    ? model.shards.map(({ id }) => [id, values[`weight ${id}`]])
    : words(values.weights).map((pair) => pair.split('='));
  const unusual = given.filter(([, weight]) => Number(weight) !== 1).map(([id, weight]) => [id, Number(weight)]);
  return unusual.length ? { weights: Object.fromEntries(unusual) } : {};
}

export const rebalance = () => operation('Rebalance', 'rebalance', {
  text: `Distributes the slots by weight. A shard with weight 2 gets twice as many slots as a shard with weight 1. A shard with weight 0 gets none. ${GENTLE}`, fields: weightFields(), details: [PLACEMENT, ...PACE], body: weights,
  idle: 'No slots need to move: the distribution already matches these weights.',
});

export const moveSlots = ({ slots = '', shard } = {}) => operation('Move slots', 'move', {
  text: GENTLE, details: PACE, idle: 'No slots need to move: the target shard already owns them.', body: ({ slots: which, shard: to }) => ({ slots: which, shard: to }),
  fields: [{ name: 'slots', label: 'Slots', value: slots, placeholder: '0-99,200', required: true }, shards('Target shard', shard)],
});

export const addShard = () => operation('Add a shard', 'add-shard', {
  text: `Creates a shard from spare nodes and migrates its share of the slots to it. ${GENTLE}`, details: [PLACEMENT, ...PACE],
  fields: [spares('If you select none, Slotkeeper chooses the nodes.')], body: (values) => chosen(values, 'nodes'),
});

/** None gets slots of another one that leaves. When its turn comes, those before it have left, and nobody knows them any more. */
function departures({ leaving }, dryRun) {
  const all = [...new Set([leaving].flat().flatMap(words))];
  if (all.length === 0) throw new Error('Select the shards to remove.');
  return all.map((shard, index) => {
    const closed = all.filter((other, at) => (dryRun ? at !== index : at > index));
    return { shard, weights: Object.fromEntries(closed.map((other) => [other, 0])) };
  });
}

export const removeShards = (shard = '') => operation('Remove shards', 'remove-shard', {
  text: `Migrates the slots of the selected shards to the remaining shards. Their nodes are then emptied and removed from the cluster. ${GENTLE}`, details: [PLACEMENT, ...PACE],
  fields: [model.shards.length > MOST_FIELDS
    ? { name: 'leaving', label: 'Shards', value: shard, placeholder: 's4, s5', required: true }
    : { name: 'leaving', label: 'Shards', several: true, value: [shard], choices: model.shards.map(({ id }) => [id, id]) }],
  body: departures,
});

export const addReplica = (shard, node) => operation('Add a replica', 'add-replica', {
  text: `A spare node joins the ${unit()} and performs a full sync. The primary keeps serving.`,
  fields: [shards(unitTitle(), shard), spares('If you select none, Slotkeeper chooses the node.', node && [node])], body: (values) => chosen(values, 'shard', 'nodes'),
});

function left(shard) {
  const replicas = model.shards.find(({ id }) => id === shard).replicas.length - 1;
  return replicas > 0 ? `${counted(replicas, 'replica')} left` : 'no replica left. If its primary is then lost, its keys are lost too';
}

export const removeReplica = (node) => operation(`Remove ${node.agent}`, 'remove-replica', {
  text: `The node is emptied and removed from the ${standalone() ? 'group' : 'cluster'}. ${unitTitle()} ${node.shard} will have ${left(node.shard)}.`, eager: true, body: () => ({ nodes: [node.agent] }),
});

export const forget = (node) => operation(`Forget ${node.agent}`, 'forget-node', {
  text: standalone() ? 'Removes a permanently lost node from its group.' : 'Removes a permanently lost node from the cluster. The other nodes stop trying to reach it.', eager: true, body: () => ({ nodes: [node.agent] }),
});
