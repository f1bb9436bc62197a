// The 16,384 slots as one band: whose they are, which are on their way, and what a slot or a key belongs to.

import { Component, createRef, h } from './preact.js';
import { get } from './api.js';
import { bytes, counted, number, ranges, size, sum } from './format.js';
import { Button } from './menu.js';
import { model } from './model.js';
import { moveSlots } from './reshape.js';

const SLOTS = 16384;
// Told apart with every common kind of colour blindness (Okabe and Ito, 2008); more shards repeat them darker.
const COLOURS = ['#0072b2', '#e69f00', '#009e73', '#cc79a7', '#56b4e9', '#d55e00', '#b8a800', '#6b6b6b'];
const LIGHT_TEXT_ON = new Set(['#0072b2', '#6b6b6b']);
const MOST_LEGENDS = 12;
/** Of a place for a name, in pixels. */
const LEAST_WIDTH = 24;
const STEPS = { ArrowLeft: -1, ArrowRight: 1, ArrowDown: -1, ArrowUp: 1, PageDown: -128, PageUp: 128, Home: -SLOTS, End: SLOTS };

export const colour = (index) => COLOURS[index % COLOURS.length];
const shade = (index) => 1 - 0.18 * (Math.floor(index / COLOURS.length) % 3);

function draw(canvas, shards, migrations, marked) {
  const { clientWidth: width, clientHeight: height } = canvas;
  const scale = window.devicePixelRatio || 1;
  canvas.width = width * scale;
  canvas.height = height * scale;
  const pen = canvas.getContext('2d');
  pen.scale(scale, scale);
  pen.font = '600 13px system-ui, sans-serif';
  pen.textBaseline = 'middle';
  const x = (slot) => (slot / SLOTS) * width;
  const places = new Map(shards.map((shard, index) => [shard.id, index]));
  shards.forEach((shard, index) =>
    shard.slots.forEach(([first, last]) => {
      const wide = x(last + 1) - x(first);
      pen.globalAlpha = shade(index);
      pen.fillStyle = colour(index);
      pen.fillRect(x(first), 0, wide > 3 ? wide - 1 : wide, height);
      pen.globalAlpha = 1;
      if (wide > LEAST_WIDTH && wide > pen.measureText(shard.id).width + 14) {
        pen.fillStyle = LIGHT_TEXT_ON.has(colour(index)) ? '#fff' : '#111';
        // Migrating slots cover the lower half of the band, so the label stays in the upper half.
        pen.fillText(shard.id, x(first) + 7, height / 4);
      }
    }),
  );
  // Slots on their way have the colour of where they go in their lower half.
  migrations.forEach(({ slots, to }) =>
    slots.forEach(([first, last]) => {
      pen.fillStyle = '#fff';
      pen.fillRect(x(first), height / 2 - 2, Math.max(3, x(last + 1) - x(first)), height / 2 + 2);
      pen.fillStyle = colour(places.get(to) ?? 0);
      pen.fillRect(x(first), height / 2, Math.max(3, x(last + 1) - x(first)), height / 2);
    }),
  );
  if (marked !== undefined) {
    pen.fillStyle = '#000';
    pen.fillRect(x(marked + 0.5) - 2, 0, 4, height);
    pen.fillStyle = '#fff';
    pen.fillRect(x(marked + 0.5) - 1, 0, 2, height);
  }
}

const ownerOf = (slot) => model.shards.find((shard) => shard.slots.some(([first, last]) => first <= slot && slot <= last));

/** What was found: where a slot is, whose, and what it holds. */
function Found({ found }) {
  if (found.refusal) return h('span', { class: 'finding' }, found.refusal);
  const owner = ownerOf(found.slot);
  if (!owner) return h('span', null, `Slot ${found.slot} is not assigned to a shard yet.`);
  const holds = found.content
    ? found.content.keys === null ? 'The key count is unknown, because no node responded in time.'
      : `The slot holds ${counted(found.content.keys, 'key')}, ${bytes(found.content.bytes)}${found.content.keys > 1 ? ` (largest key: ${bytes(found.content.biggestKeyBytes)})` : ''}.`
    : 'Counting keys …';
  return h('span', null,
    found.key !== undefined && ['Key ', h('b', null, found.key), ' is in '], `${found.key === undefined ? 'Slot' : 'slot'} `, h('b', null, found.slot),
    ' of ', h('b', null, owner.id), `, primary ${model.nodes.get(owner.primary.id)?.agent ?? ''} ${owner.primary.host}:${owner.primary.port}. ${holds} `,
    found.asKey && [h('button', { class: 'small', onClick: found.asKey }, 'Find the key of that name'), ' '],
    model.shards.length > 1 && h(Button, { class: 'small', label: 'Move slot …', act: () => moveSlots({ slots: String(found.slot), shard: model.shards.find(({ id }) => id !== owner.id).id }) }));
}

export class Slots extends Component {
  constructor() {
    super();
    this.canvas = createRef();
    this.state = { at: undefined, found: undefined };
  }

  componentDidMount() {
    this.watch = new ResizeObserver(() => this.paint());
    this.watch.observe(this.canvas.current);
  }

  componentDidUpdate() {
    this.paint();
  }

  componentWillUnmount() {
    this.watch.disconnect();
  }

  shouldComponentUpdate(_, state) {
    return state !== this.state || this.drawn !== model.version;
  }

  paint() {
    draw(this.canvas.current, model.shards, model.migrations, this.state.at);
  }

  async look(slot, key, asKey) {
    this.setState({ at: slot, found: { slot, key, asKey } });
    try {
      const content = await get(`/v1/slots/${slot}/content`);
      if (this.state.at === slot) this.setState({ found: { slot, key, asKey, content } });
    } catch (refusal) {
      if (this.state.at === slot) this.setState({ found: { refusal: refusal.message } });
    }
  }

  /** A number may be a slot or a key, so the result offers the other reading. */
  search(event) {
    event.preventDefault();
    const text = new FormData(event.target).get('key');
    if (/^[0-9]+$/.test(text) && Number(text) < SLOTS) this.look(Number(text), undefined, () => this.findKey(text));
    else if (text) this.findKey(text);
  }

  async findKey(key) {
    try {
      this.look((await get(`/v1/keys/${encodeURIComponent(key)}`)).slot, key);
    } catch (refusal) {
      this.setState({ found: { refusal: refusal.message } });
    }
  }

  pick(event) {
    const slot = Math.floor((event.offsetX / this.canvas.current.clientWidth) * SLOTS);
    this.look(Math.min(SLOTS - 1, Math.max(0, slot)));
  }

  /** The band is a slider for those who use no mouse: arrows choose a slot, Enter looks into it. */
  steer(event) {
    const step = STEPS[event.key];
    if (event.key === 'Enter') this.look(this.state.at ?? 0);
    if (step === undefined) return;
    event.preventDefault();
    this.setState({ at: Math.min(SLOTS - 1, Math.max(0, (this.state.at ?? 0) + step)), found: undefined });
  }

  render(_, { at, found }) {
    const { shards, migrations } = model;
    this.drawn = model.version;
    const moving = sum(migrations, (migration) => size(migration.slots));
    return h('section', { 'aria-labelledby': 'slots' },
      h('div', { class: 'line' },
        h('h2', { id: 'slots' }, 'Slots'),
        moving > 0 && h('span', { class: 'badge busy' }, `Migrating ${counted(moving, 'slot')}: ${migrations.slice(0, 3).map((m) => `${ranges(m.slots).slice(0, 30)} from ${m.from} to ${m.to}`).join('; ')}${migrations.length > 3 ? ' …' : ''}`),
        h('form', { class: 'find', onSubmit: (event) => this.search(event) },
          h('input', { name: 'key', 'aria-label': 'Find a key or slot', placeholder: 'Find a key or slot', autocomplete: 'off', spellcheck: false }),
          h('button', null, 'Find'))),
      h('canvas', {
        class: 'band', ref: this.canvas, tabIndex: 0, role: 'slider', 'aria-label': 'Slot', 'aria-valuemin': 0, 'aria-valuemax': SLOTS - 1,
        'aria-valuenow': at ?? 0, 'aria-valuetext': `slot ${at ?? 0}, ${ownerOf(at ?? 0)?.id ?? 'unassigned'}`, title: 'Click a slot to count its keys',
        onClick: (event) => this.pick(event), onKeyDown: (event) => this.steer(event),
      }),
      h('div', { class: 'line under' },
        shards.length <= MOST_LEGENDS
          ? h('ul', { class: 'legend' }, shards.map((shard, index) => h('li', { key: shard.id }, h('span', { class: 'swatch', style: { background: colour(index) } }), ` ${shard.id} `, h('span', { class: 'quiet' }, number(size(shard.slots))))))
          : h('span', { class: 'quiet' }, `${counted(shards.length, 'shard')}, about ${counted(Math.round(SLOTS / shards.length), 'slot')} each`),
        h('span', { class: 'found', role: 'status' }, found ? h(Found, { found }) : at !== undefined ? `Slot ${at} (${ownerOf(at)?.id ?? 'unassigned'}). Press Enter to count its keys.` : '')));
  }
}
