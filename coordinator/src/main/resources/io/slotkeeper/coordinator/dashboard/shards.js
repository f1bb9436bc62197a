// Shards with their nodes: how they are, what they have to do, what is wrong with them, and what can be done.

import { Component, h } from './preact.js';
import { counted, duration, ranges, size, sum } from './format.js';
import { show } from './dialog.js';
import { advice, Button, Menu } from './menu.js';
import { managed, model, standalone, unit, unitTitle } from './model.js';
import { leaseText, Node, Spare } from './nodes.js';
import { colour } from './slots.js';
import { ReasonCode } from './troubleshooting.js';
import { changeManagement, failover, pause, reassign, resume, switchover } from './actions.js';
import { addReplica, removeShards } from './reshape.js';

/** So many are drawn whole, for screen readers and searches in the page. Of more only those that are seen, or nearly. */
const FEW = 30;
const GROUP = 5;
/** So many addresses are enough for a client to begin with. */
const SOME = 5;
const SOME_RANGES = 3;
/** Figures change all the time, and nobody can read what jumps about. */
const SORTED_FOR_MILLIS = 15_000;

const ORDERS = {
  trouble: ['Problems first', () => 0],
  operations: ['Most commands', (node) => node?.load?.operationsPerSecond],
  memory: ['Most memory', (node) => node?.load?.memoryBytes],
  keys: ['Most keys', (node) => node?.keys],
  lag: ['Highest replication lag', (node, shard) => Math.max(-1, ...shard.replicas.map(({ id }) => model.nodes.get(id)?.lagBytes ?? -1))],
};

/** What a client would meet, and whether anybody has to look after it. */
function verdict(shard, state) {
  if (!managed(shard)) return state?.refusal ? ['bad', `${shard.state}, not serving`] : ['busy', shard.state];
  if (shard.state !== 'active') return ['bad', shard.state.replace('-', ' ')];
  if (state?.refusal) return ['bad', 'not serving'];
  if (state?.findings.length) return ['busy', 'needs attention'];
  return shard.slots.length || standalone() ? ['good', 'serving'] : ['busy', 'no slots'];
}

const URGENCY = ['bad', 'busy', 'good'];

const urgency = (shard) => URGENCY.indexOf(verdict(shard, model.states.get(shard.id))[0]);

function choices(shard, paused) {
  const release = ['Release the group …', () => changeManagement('release', shard.id)];
  if (!managed(shard)) return [release];
  return [
    shard.replicas.length > 0 && ['Fail over …', () => failover(shard)],
    paused ? ['Resume failovers', () => resume(shard.id)] : ['Pause failovers …', () => pause(shard)],
    ...(standalone() ? [release] : [
      ['Add a replica …', () => addReplica(shard.id)],
      ['Reassign slots …', () => reassign(shard)],
      ['Remove the shard …', () => removeShards(shard.id)]])];
}

/** Says who fails a group over, unless that is only Slotkeeper. */
function Sentinels({ shard }) {
  const addresses = [...new Set([shard.primary, ...shard.replicas].flatMap(({ id }) => model.nodes.get(id)?.sentinels ?? []))].sort();
  if (addresses.length > 0) return h('p', { class: managed(shard) ? 'finding' : 'quiet' }, `Watched by ${counted(addresses.length, 'Sentinel')}: ${addresses.join(', ')}`);
  return shard.state === 'observed' && h('p', { class: 'finding' }, 'No Sentinel watches this group, and Slotkeeper does not fail it over until it is adopted.');
}

function Card({ shard, index }) {
  const state = model.states.get(shard.id);
  const findings = state?.findings.length ? state.findings : state?.refusal ? [{ text: state.refusal }] : [];
  const [mood, word] = verdict(shard, state);
  const paused = model.status.pauses.some((each) => each.shard === shard.id);
  return h('article', { class: mood === 'good' || (mood === 'busy' && !managed(shard)) ? 'shard' : 'shard ill', 'aria-label': `${unitTitle()} ${shard.id}` },
    h('header', null,
      !standalone() && h('span', { class: 'swatch', style: { background: colour(index) } }),
      h('h3', null, shard.id),
      h('span', { class: `badge ${mood}` }, word),
      !standalone() && h('span', { class: 'quiet', title: ranges(shard.slots) }, counted(size(shard.slots), 'slot'), shard.slots.length > 0 && `: ${ranges(shard.slots.slice(0, SOME_RANGES))}${shard.slots.length > SOME_RANGES ? ' …' : ''}`),
      state?.leaseMillis > 0 && managed(shard) && model.status.phase !== 'observing' && h('span', { class: 'quiet', title: leaseText(state) }, `lease ${duration(state.leaseMillis)}`),
      shard.acks > 0 && h('span', { class: shard.inSync.length < shard.acks ? 'badge bad' : 'quiet', title: `A write is confirmed when WAIT ${shard.acks} returns at least ${shard.acks}.` }, `acks ${shard.acks}, ${shard.inSync.length} in sync`),
      paused && h('span', { class: 'badge busy' }, 'failovers paused'),
      h('span', { class: 'push' }),
      shard.state === 'observed' && h(Button, { class: 'primary', label: 'Adopt …', act: () => changeManagement('adopt', shard.id) }),
      managed(shard) && shard.replicas.length > 0 && h(Button, { label: 'Switch over …', act: () => switchover(shard) }),
      h(Menu, { label: 'More', name: `More actions for ${shard.id}`, items: () => choices(shard, paused) })),
    standalone() && h(Sentinels, { shard }),
    findings.map(({ code, text }) => h('p', { class: 'finding' }, advice(text), code && [' ', h(ReasonCode, { code })])),
    h('ul', { class: 'nodes' }, [shard.primary, ...shard.replicas].map((node) => h(Node, { key: node.id, shard, node }))));
}

/** Tells groups of shards when they come near the part of the page that is seen, and when they leave it. */
const watch = new IntersectionObserver((entries) => entries.forEach(({ target, isIntersecting }) => target.near(isIntersecting)), { rootMargin: '600px' });

const cards = (shards) => shards.map((each) => h(Card, { key: each.shard.id, ...each }));

/** Some shards in a row. Until they are seen they have their names, for searches in the page, and their place. */
class Group extends Component {
  constructor({ place }) {
    super();
    this.state = { seen: place < 2 };
  }

  componentDidMount() {
    this.base.near = (seen) => {
      if (seen === this.state.seen) return;
      if (!seen) this.left = { names: this.names, height: this.base.offsetHeight };
      this.setState({ seen });
    };
    watch.observe(this.base);
  }

  componentWillUnmount() {
    watch.unobserve(this.base);
  }

  render({ shards }, { seen }) {
    this.names = shards.map(({ shard }) => shard.id).join(' ');
    if (seen) return h('div', null, cards(shards));
    const height = this.left?.names === this.names ? this.left.height : sum(shards, ({ shard }) => 72 + 30 * (1 + shard.replicas.length));
    return h('div', { class: 'quiet', style: { height: `${height}px` } }, this.names);
  }
}

const groups = (shown) =>
  Array.from({ length: Math.ceil(shown.length / GROUP) }, (_, place) => h(Group, { key: place, place, shards: shown.slice(place * GROUP, (place + 1) * GROUP) }));

function Spares() {
  const spares = model.status.nodes.filter((node) => !node.shard);
  const use = standalone() ? 'A node joins the group that its agent names.'
    : model.status.phase === 'waiting' ? 'These nodes belong to the cluster that you can adopt.' : 'Spare nodes are available for new shards and replicas.';
  return spares.length > 0 && h('article', { class: 'shard', 'aria-label': 'Unassigned nodes' },
    h('header', null, h('h3', null, 'Unassigned nodes'), h('span', { class: 'quiet' }, use)),
    h('ul', { class: 'nodes' }, spares.map((node) => h(Spare, { key: node.agent, node }))));
}

function fits(shard, wanted) {
  const words = [shard.id, shard.state, ...[shard.primary, ...shard.replicas].flatMap((node) => [`${node.host}:${node.port}`, node.zone && `zone ${node.zone}`, model.nodes.get(node.id)?.agent ?? ''])];
  return words.some((text) => text.toLowerCase().includes(wanted));
}

/** Where applications find a group. */
function SentinelAddresses() {
  const hosts = model.status.coordinators.filter(({ url }) => url).map(({ url }) => new URL(url).hostname);
  return [
    h('p', null, "Use any Sentinel client. Its Sentinels are the coordinators' topology ports, and its master name is the name of the group."),
    h('p', null, 'With the default port, this command returns the address of the primary:'),
    h('p', null, h('code', null, `redis-cli -h ${hosts[0] ?? location.hostname} -p 26379 sentinel get-master-addr-by-name ${model.shards[0].id}`)),
    h('p', null, 'Other clients need a load balancer that checks ', h('code', null, '/primary'), " on each agent's HTTP port.")];
}

/** Where applications find the cluster. */
function Addresses() {
  if (standalone()) return SentinelAddresses();
  const primaries = model.shards.slice(0, SOME).map(({ primary }) => primary);
  return [
    h('p', null, 'Use any Redis Cluster client. The client discovers all nodes from one seed address. Configure several, in case a node is down:'),
    h('p', null, h('code', null, primaries.map(({ host, port }) => `${host}:${port}`).join(','))),
    h('p', null, 'From a shell:'),
    h('p', null, h('code', null, `redis-cli -c -h ${primaries[0].host} -p ${primaries[0].port}`))];
}

export class Shards extends Component {
  /** The places of all shards in this order; those of figures last for a while. */
  places(order) {
    const now = performance.now();
    const lasts = order !== 'trouble' && this.order === order && this.ranks.size === model.shards.length && now < this.until;
    if (!lasts) {
      const rank = (shard) => (order === 'trouble' ? urgency(shard) : -(ORDERS[order][1](model.nodes.get(shard.primary.id), shard) ?? -1));
      this.ranks = new Map(model.shards.map((shard) => [shard.id, rank(shard)]));
      Object.assign(this, { order, until: now + SORTED_FOR_MILLIS });
    }
    return this.ranks;
  }

  render({ wanted, want }, { order = 'trouble' }) {
    const words = wanted.trim().toLowerCase();
    const ranks = this.places(order);
    const place = ({ shard }) => ranks.get(shard.id) ?? 0;
    const shown = model.shards.map((shard, index) => ({ shard, index })).filter(({ shard }) => !words || fits(shard, words))
      .sort((a, b) => place(a) - place(b));
    return h('section', { 'aria-labelledby': 'shards' },
      h('div', { class: 'line' },
        h('h2', { id: 'shards' }, `${unitTitle()}s (${model.shards.length})`),
        h('input', { type: 'search', placeholder: `${unitTitle()}, node or zone`, 'aria-label': `Filter by ${unit()}, node or zone`, value: wanted, onInput: (event) => want(event.target.value) }),
        h('select', { 'aria-label': 'Sort order', value: order, onChange: (event) => this.setState({ order: event.target.value }) }, Object.entries(ORDERS).map(([value, [text]]) => h('option', { value }, text))),
        model.shards.length > 0 && h('button', { onClick: () => show('Connect an application', Addresses) }, 'Connect …')),
      model.shards.length <= FEW ? cards(shown) : groups(shown),
      shown.length === 0 && h('p', { class: 'quiet' }, model.shards.length ? `No ${unit()} matches the filter.` : standalone() ? 'There are no groups yet.' : 'The cluster has no shards yet.'),
      !wanted && h(Spares));
  }
}
