// What was decided, why, how long each phase took, and what was lost.

import { Component, h } from './preact.js';
import { clock, counted, date, duration, naturally, prose, sum } from './format.js';
import { model, unit } from './model.js';
import { ReasonCode } from './troubleshooting.js';

const SHOWN = 20;

/** In the order in which they happen. A switchover blocks writes, a failover detects first. */
const PHASES = ['detect', 'commit', 'blocked', 'promote', 'publish'];
const NAMES = { blocked: 'writes paused' };

/** The badge style of each severity. */
const BADGES = { routine: 'badge', info: 'badge', warning: 'badge busy', critical: 'badge bad' };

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
function facts({ figures, loss, corrects }) {
  return [
    loss && !corrects && `lost writes: ${loss}`,
    figures.detectMicros > 0 && figures.promoteMicros > 0 && `took ${duration(sum(PHASES, (name) => figures[`${name}Micros`]) / 1000)} in total`,
    figures.tookMillis > 0 && `took ${duration(figures.tookMillis)}`,
    figures.forMillis > 0 && `duration: ${duration(figures.forMillis)}`,
  ].filter(Boolean).join(', ');
}

function Entry({ entry, marked }) {
  const more = facts(entry);
  return h('li', { id: `entry-${entry.sequence}`, class: marked ? 'entry marked' : 'entry' },
    h('div', { class: 'when' },
      h('a', { href: `#entry-${entry.sequence}`, title: `Link to this event, ${date(entry.atMillis)}` }, clock(entry.atMillis)),
      h('span', { class: BADGES[entry.severity] }, entry.severity)),
    h('div', null,
      entry.shard && h('b', null, entry.shard, ' '), prose(entry.text), more && h('span', { class: 'quiet' }, ` (${more})`), ' ', h(ReasonCode, { code: entry.code }),
      h(Phases, entry)));
}

/** Splits events into rows. Consecutive routine events of one day share a folded row; every other event has its own row. */
function foldRoutine(entries) {
  const rows = [];
  for (const entry of entries) {
    const folded = entry.severity === 'routine';
    const previous = rows.at(-1);
    if (folded && previous?.folded && date(previous.entries[0].atMillis) === date(entry.atMillis)) previous.entries.push(entry);
    else rows.push({ folded, entries: [entry] });
  }
  return rows;
}

/** A row of routine events. It expands on a click, or when the URL links to one of its events. */
class RoutineEvents extends Component {
  render({ entries, linked }, { toggled }) {
    const containsLinked = entries.some((entry) => entry.sequence === linked);
    // A new link into this row overrides an earlier click.
    const clicked = toggled && (!containsLinked || Object.is(toggled.linked, linked));
    const expanded = clicked ? toggled.expanded : containsLinked;
    const toggle = () => this.setState({ toggled: { expanded: !expanded, linked } });
    return h('li', { class: 'routine' },
      h('button', { class: 'link', 'aria-expanded': String(expanded), onClick: toggle }, `${expanded ? 'Hide' : 'Show'} ${counted(entries.length, 'routine event')}`),
      expanded && h('ol', null, entries.map((entry) => h(Entry, { key: entry.sequence, entry, marked: entry.sequence === linked }))));
  }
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

  render(_, { shard = '', code = '', severity = '', pages = 1 }) {
    this.drawn = model.history;
    const choices = (of) => [...new Set(model.history.map(of))].filter(Boolean).sort(naturally);
    const pick = (name, label, of, value) =>
      h('select', { 'aria-label': label, value, onChange: (event) => this.setState({ [name]: event.target.value }) },
        h('option', { value: '' }, label), choices(of).map((choice) => h('option', { value: choice }, choice)));
    const linked = Number(location.hash.replace('#entry-', ''));
    const fitting = model.history.filter((entry) => (!shard || entry.shard === shard) && (!code || entry.code === code) && (!severity || entry.severity === severity)).reverse();
    // A filter by reason or severity asks for exactly these events, so they are not folded.
    const rows = code || severity ? fitting.map((entry) => ({ folded: false, entries: [entry] })) : foldRoutine(fitting);
    const shown = rows.filter(({ entries }, index) => index < pages * SHOWN || entries.some((entry) => entry.sequence === linked));
    const dayOf = (row) => date(row.entries[0].atMillis);
    return h('section', { 'aria-labelledby': 'history' },
      h('div', { class: 'line' }, h('h2', { id: 'history' }, 'History'),
        pick('shard', `All ${unit()}s`, (entry) => entry.shard, shard), pick('code', 'All reasons', (entry) => entry.code, code),
        pick('severity', 'All severities', (entry) => entry.severity, severity)),
      h('ol', { class: 'history card' }, shown.flatMap((row, index) => {
        // The oldest event is the key, so that a row stays expanded when newer events join it.
        const oldest = row.entries.at(-1);
        return [
          (index === 0 || dayOf(shown[index - 1]) !== dayOf(row)) && h('li', { key: `day ${oldest.sequence}`, class: 'day' }, dayOf(row)),
          row.folded
            ? h(RoutineEvents, { key: oldest.sequence, entries: row.entries, linked })
            : h(Entry, { key: oldest.sequence, entry: oldest, marked: oldest.sequence === linked })].filter(Boolean);
      }), shown.length === 0 && h('li', { class: 'day' }, model.history.length ? 'No event matches the filters.' : 'There are no events yet.')),
      shown.length < rows.length && h('button', { class: 'wide', onClick: () => this.setState({ pages: pages + 1 }) }, 'Show older events'));
  }
}

/** The saved records. Their values are user data, so only the command line shows them. */
export function LostWrites() {
  return model.lostWrites.length > 0 && h('section', { 'aria-labelledby': 'lost-writes' },
    h('h2', { id: 'lost-writes' }, 'Lost writes'),
    h('ul', { class: 'card' }, model.lostWrites.toReversed().map(({ id, shard, text, reviewed }) => h('li', { key: id, class: 'ended' },
      h('b', null, shard, ' '), h('span', { class: reviewed ? 'badge good' : 'badge busy' }, reviewed ? 'applied' : 'not applied'), ' ', text, ' ',
      h('code', null, `slotkeeper lost-writes show ${id}`)))));
}
