// The cluster by zone, and what would become of it without one.

import { h } from './preact.js';
import { bytes, counted, naturally, number } from './format.js';
import { model, unit } from './model.js';

const HEADS = [['Zone'], ['Nodes'], ['Primaries'], ['Commands', 'rare'], ['Memory', 'rare'], ['If the zone fails']];

function outcome(zone) {
  const loss = model.losses.find(({ domain, name }) => domain === 'zone' && name === zone);
  if (!loss) return '';
  const of = (effect) => loss.shards.filter((shard) => shard.effect === effect);
  if (of('lost').length) return h('span', { class: 'finding' }, `${of('lost').map(({ shard }) => shard).slice(0, 5).join(', ')} would have no usable node left`);
  return of('fails-over').length ? `${counted(of('fails-over').length, unit())} would fail over` : 'No failover needed';
}

/** In one go: there may be thousands of nodes. */
function byZone(nodes) {
  const zones = new Map();
  nodes.forEach((node) => {
    if (!zones.has(node.zone)) zones.set(node.zone, { nodes: 0, primaries: 0, operations: 0, memory: 0 });
    const zone = zones.get(node.zone);
    zone.nodes++;
    zone.primaries += node.role === 'primary';
    zone.operations += node.load?.operationsPerSecond ?? 0;
    zone.memory += node.load?.memoryBytes ?? 0;
  });
  return zones;
}

export function Zones({ want }) {
  const zones = byZone(model.status.nodes);
  const names = [...zones.keys()].filter(Boolean).sort(naturally);
  if (names.length < 2) return null;
  const row = (name) => {
    const zone = zones.get(name);
    return h('tr', { key: name },
      h('th', { scope: 'row' }, h('button', { class: 'link', title: `Show only the ${unit()}s with a node in this zone`, onClick: () => want(`zone ${name}`) }, name)),
      h('td', null, number(zone.nodes)), h('td', null, number(zone.primaries)),
      h('td', { class: 'rare' }, `${number(zone.operations)}/s`), h('td', { class: 'rare' }, bytes(zone.memory)),
      h('td', { class: 'wordy' }, outcome(name)));
  };
  return h('section', { 'aria-labelledby': 'zones' }, h('h2', { id: 'zones' }, 'Zones'),
    h('div', { class: 'card' }, h('table', null,
      h('thead', null, h('tr', null, HEADS.map(([name, kind]) => h('th', { scope: 'col', class: kind }, name)))),
      h('tbody', null, names.map(row)))));
}
