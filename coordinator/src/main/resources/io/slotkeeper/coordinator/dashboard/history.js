// What was decided, why, how long each phase took, and what was lost.

import { Component, h } from './preact.js';
import { bytes, clock, date, duration, naturally, prose, sum } from './format.js';
import { model } from './model.js';

const SHOWN = 20;

/** In the order in which they happen. A switchover blocks writes, a failover detects first. */
const PHASES = ['detect', 'commit', 'blocked', 'promote', 'publish'];
const NAMES = { blocked: 'writes waited' };

/** How long each phase took, to scale. */
function Phases({ figures }) {
  const phases = PHASES.filter((name) => figures[`${name}Micros`] > 0).map((name) => ({ name, micros: figures[`${name}Micros`] }));
  if (phases.length === 0) return null;
  const all = sum(phases, ({ micros }) => micros);
  return h('div', { class: 'phases' },
    h('div', { class: 'scale', 'aria-hidden': 'true' }, phases.map(({ name, micros }) => h('span', { class: name, style: { flexGrow: micros / all } }))),
    h('span', { class: 'quiet' }, phases.map(({ name, micros }) => `${NAMES[name] ?? name} ${duration(micros / 1000)}`).join(' · ')));
}

/** What else is worth telling; numbers that the sentence has are not repeated. */
function facts({ figures }) {
  return [
    figures.estimatedLossBytes !== undefined && `estimated loss: ${figures.estimatedLossBytes < 0 ? 'unknown' : bytes(figures.estimatedLossBytes)}`,
    figures.tookMillis > 0 && `took ${duration(figures.tookMillis)}`,
    figures.forMillis > 0 && `for ${duration(figures.forMillis)}`,
  ].filter(Boolean).join(', ');
}

function Entry({ entry, marked }) {
  const more = facts(entry);
  return h('li', { id: `entry-${entry.sequence}`, class: marked ? 'entry marked' : 'entry' },
    h('a', { href: `#entry-${entry.sequence}`, title: `Link to this entry, ${date(entry.atMillis)}` }, clock(entry.atMillis)),
    h('div', null,
      entry.shard && h('b', null, entry.shard, ' '), prose(entry.text), more && h('span', { class: 'quiet' }, ` (${more})`), ' ', h('code', null, entry.code),
      h(Phases, entry)));
}

export class History extends Component {
  componentDidMount() {
    this.turned = () => this.setState({});
    addEventListener('hashchange', this.turned);
    this.show();
  }

  componentDidUpdate() {
    this.show();
  }

  componentWillUnmount() {
    removeEventListener('hashchange', this.turned);
  }

  /** Whoever followed a link sees its entry, once. */
  show() {
    const entry = location.hash.startsWith('#entry-') && this.seen !== location.hash && document.getElementById(location.hash.slice(1));
    if (!entry) return;
    this.seen = location.hash;
    entry.scrollIntoView({ block: 'center' });
  }

  /** Most of what changes is no history. */
  shouldComponentUpdate(_, state) {
    return state !== this.state || this.drawn !== model.history;
  }

  render(_, { shard = '', code = '', pages = 1 }) {
    this.drawn = model.history;
    const choices = (of) => [...new Set(model.history.map(of))].filter(Boolean).sort(naturally);
    const pick = (name, label, of, value) =>
      h('select', { 'aria-label': label, value, onChange: (event) => this.setState({ [name]: event.target.value }) },
        h('option', { value: '' }, label), choices(of).map((choice) => h('option', { value: choice }, choice)));
    const linked = Number(location.hash.replace('#entry-', ''));
    const fitting = model.history.filter((entry) => (!shard || entry.shard === shard) && (!code || entry.code === code)).reverse();
    const shown = fitting.filter((entry, index) => index < pages * SHOWN || entry.sequence === linked);
    return h('section', { 'aria-labelledby': 'history' },
      h('div', { class: 'line' }, h('h2', { id: 'history' }, 'History'),
        pick('shard', 'All shards', (entry) => entry.shard, shard), pick('code', 'All reasons', (entry) => entry.code, code)),
      h('ol', { class: 'history card' }, shown.map((entry, index) => [
        (index === 0 || date(shown[index - 1].atMillis) !== date(entry.atMillis)) && h('li', { key: `day ${entry.sequence}`, class: 'day' }, date(entry.atMillis)),
        h(Entry, { key: entry.sequence, entry, marked: entry.sequence === linked })])),
      shown.length < fitting.length && h('button', { class: 'wide', onClick: () => this.setState({ pages: pages + 1 }) }, 'Show older ones'));
  }
}
