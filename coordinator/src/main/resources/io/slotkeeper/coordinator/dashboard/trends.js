// The last hour in small plots, each under what it is now. The coordinators keep it, so it is there after a reload.

import { Component, h } from './preact.js';
import { bytes, clock, counted, duration, number, sum } from './format.js';
import { model } from './model.js';

const WIDTH = 300;
const HEIGHT = 56;
const MINUTE = 60_000;
/** The selectable time ranges, in minutes. The coordinators store one hour. */
const RANGES = [5, 15, 60];
/** A reading that is missing for so many steps is no gap. */
const MOST_MISSING = 2;

const known = (value) => value !== null && value !== undefined;
const most = (values) => Math.max(0, ...values.filter(known));

const hourAndMinute = new Intl.DateTimeFormat(undefined, { hour: '2-digit', minute: '2-digit', hourCycle: 'h23' });
const compact = new Intl.NumberFormat(undefined, { notation: 'compact' });

/** Rounds up to 2, 4, 6, 8 or 10 times a power of ten, so that half of the result is a round number too. */
function roundUp(value) {
  const step = 2 * 10 ** Math.floor(Math.log10(Math.max(1, value)));
  return Math.max(1, Math.ceil(value / step)) * step;
}

/** The value axes. `top` returns the end of the axis for a maximum, and `label` formats a tick. */
const COUNT_AXIS = { top: roundUp, label: compact.format };
const BYTES_AXIS = { top: (value) => 2 ** Math.ceil(Math.log2(Math.max(2, value))), label: (value) => bytes(value).replace('.0', '') };
const MILLIS_AXIS = { top: roundUp, label: (value) => (value < 1000 ? `${value} ms` : `${value / 1000} s`) };

/** Returns the shortest range that shows all stored values. A recently started coordinator has less than an hour. */
function defaultRange({ figures, stepMillis }) {
  const all = Object.values(figures);
  const first = all[0].findIndex((_, i) => all.some((values) => known(values[i])));
  const storedMillis = first < 0 ? 0 : (all[0].length - first) * stepMillis;
  return RANGES.find((minutes) => minutes * MINUTE >= storedMillis) ?? RANGES.at(-1);
}

/** One line for each stretch without gaps, and the ground below it. */
function lines(values, x, y) {
  const stretches = [];
  let last = -Infinity;
  values.forEach((value, i) => {
    if (!known(value)) return;
    if (i - last > MOST_MISSING + 1) stretches.push([]);
    stretches.at(-1).push(i);
    last = i;
  });
  return stretches.map((stretch) => {
    const points = stretch.map((i) => `${x(i).toFixed(1)},${y(values[i]).toFixed(1)}`);
    if (points.length === 1) points.push(`${(x(stretch[0]) + 1).toFixed(1)},${y(values[stretch[0]]).toFixed(1)}`);
    const ends = [x(stretch[0]), Math.max(x(stretch.at(-1)), x(stretch[0]) + 1)];
    return h('g', null,
      h('polygon', { class: 'ground', points: `${ends[0].toFixed(1)},${HEIGHT} ${points.join(' ')} ${ends[1].toFixed(1)},${HEIGHT}` }),
      h('polyline', { points: points.join(' ') }));
  });
}

const bars = (values, x, y) =>
  values.map((value, i) => value > 0 && h('line', { class: 'bar', x1: x(i), x2: x(i), y1: HEIGHT, y2: y(value) }));

function Plot({ title, hint, now, more, values, text, axis, shape = lines, at, point, times, minutes }) {
  const top = axis.top(most(values));
  const x = (i) => (i / Math.max(1, values.length - 1)) * (WIDTH - 2) + 1;
  const y = (value) => HEIGHT - 1 - (value / top) * (HEIGHT - 2);
  const place = (event) => Math.round((event.offsetX / event.currentTarget.clientWidth) * (values.length - 1));
  const value = at === undefined ? now : known(values[at]) ? text(values[at]) : 'unknown';
  return h('figure', null,
    h('figcaption', null, h('span', { class: 'title', title: hint }, title), h('b', null, value), h('span', { class: 'quiet' }, more)),
    h('div', { class: 'chart' },
      h('div', { class: 'axis values', 'aria-hidden': 'true' }, [top, top / 2, 0].map((tick) => h('span', null, tick === 0 ? '0' : axis.label(tick)))),
      h('svg', {
        viewBox: `0 0 ${WIDTH} ${HEIGHT}`, preserveAspectRatio: 'none', role: 'img', 'aria-label': `${title} in the last ${minutes} minutes: at most ${text(most(values))}`,
        onPointerMove: (event) => point(place(event)), onPointerLeave: () => point(undefined),
      },
      [top, top / 2].map((tick) => h('line', { class: 'gridline', x1: 0, x2: WIDTH, y1: y(tick), y2: y(tick) })),
      shape(values, x, y), at !== undefined && h('line', { class: 'cursor', x1: x(at), x2: x(at), y1: 0, y2: HEIGHT })),
      h('div', { class: 'axis times', 'aria-hidden': 'true' }, times.map((time) => h('span', null, time)))));
}

export class Trends extends Component {
  render(_, { at, selectedMinutes }) {
    const { status, trends } = model;
    if (!trends) return null;
    const { figures, stepMillis } = trends;
    const minutes = selectedMinutes ?? defaultRange(trends);
    const skip = Math.max(0, figures.keys.length - (minutes * MINUTE) / stepMillis);
    const fromMillis = trends.fromMillis + skip * stepMillis;
    const times = [0, 0.5, 1].map((share) => hourAndMinute.format(fromMillis + share * minutes * MINUTE));
    const primaries = status.nodes.filter((node) => node.role === 'primary');
    const failovers = sum(figures.failovers.slice(skip), (value) => value);
    const perSecond = (value) => `${number(value)}/s`;
    const point = (index) => index !== at && this.setState({ at: index });
    const plot = (name, options) => h(Plot, { values: figures[name].slice(skip), at, point, times, minutes, ...options });
    return h('section', { 'aria-labelledby': 'trends' },
      h('div', { class: 'line' },
        h('h2', { id: 'trends' }, 'Metrics'),
        h('select', { 'aria-label': 'Time range', value: minutes, onChange: (event) => this.setState({ selectedMinutes: Number(event.target.value), at: undefined }) },
          RANGES.map((range) => h('option', { value: range }, `Last ${range} minutes`))),
        h('span', { class: 'quiet' }, at === undefined ? '' : `at ${clock(fromMillis + at * stepMillis)}`)),
      h('div', { class: 'plots' },
        plot('operationsPerSecond', {
          title: 'Commands', hint: 'Data commands per second on all primaries', text: perSecond, axis: COUNT_AXIS,
          now: perSecond(sum(primaries, (node) => node.load?.operationsPerSecond)), more: counted(sum(status.nodes, (node) => node.load?.clients), 'client'),
        }),
        plot('memoryBytes', {
          title: 'Memory', hint: 'Memory used by all primaries', text: bytes, axis: BYTES_AXIS,
          now: bytes(sum(primaries, (node) => node.load?.memoryBytes)), more: counted(sum(primaries, (node) => node.keys), 'key'),
        }),
        plot('lagBytes', {
          title: 'Replication lag', hint: 'The highest lag of any replica', text: bytes, axis: BYTES_AXIS,
          now: bytes(Math.max(0, ...status.nodes.map((node) => node.lagBytes))), more: 'slowest replica',
        }),
        plot('failovers', {
          title: 'Failovers', hint: 'Completed failovers. Switchovers are not counted.', text: number, axis: COUNT_AXIS, shape: bars,
          now: number(failovers), more: `in ${minutes} min`,
        }),
        plot('leaderDelayMillis', {
          title: 'Leader loop delay', hint: "How late the leader's control loop runs. Failovers take longer by this time.", text: duration, axis: MILLIS_AXIS,
          now: duration(figures.leaderDelayMillis.findLast(known) ?? 0), more: status.leader ? `on ${status.leader}` : 'no leader',
        })));
  }
}
