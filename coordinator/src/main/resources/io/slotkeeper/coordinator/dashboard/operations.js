// Long work: how far it is, what it waits for, and how to steer it.

import { h } from './preact.js';
import { abort, post } from './api.js';
import { run } from './actions.js';
import { ask } from './dialog.js';
import { bytes, clock, counted, duration, number, sentence } from './format.js';
import { advice, Button } from './menu.js';
import { model } from './model.js';
import { ReasonCode } from './troubleshooting.js';

const RECENT = 8;

function throttle(operation) {
  ask({
    title: `Throttle operation ${operation.id}`, confirm: 'Throttle',
    text: 'Limits how many keys are migrated per second. With 0, the rate adapts to the spare capacity of the nodes.',
    fields: [{ name: 'keysPerSecond', label: 'Keys per second', type: 'number', min: 0, required: true, value: operation.keysPerSecond }],
    act: (values) => post(`/v1/operations/${operation.id}/throttle`, { keysPerSecond: Number(values.keysPerSecond) }),
    done: () => 'The new rate is in effect.',
  });
}

const end = (operation) =>
  ask({
    title: `Abort operation ${operation.id}`, confirm: 'Abort',
    text: 'Migrated slots stay on their new shard. Slots that are being migrated are completed or rolled back. No key is lost.',
    act: () => abort(`/v1/operations/${operation.id}`),
    done: () => 'The operation stops as soon as the slots in progress are completed or rolled back.',
  });

function Progress({ operation: { id, keysPerSecond, progress } }) {
  const share = progress.slots ? Math.floor((100 * progress.slotsDone) / progress.slots) : 0;
  const facts = [
    `${number(progress.slotsDone)} of ${counted(progress.slots, 'slot')}`, `${number(progress.keys)} of about ${counted(progress.keysTotal, 'key')}`, bytes(progress.bytes),
    `${number(progress.keysPerSecond)} keys/s`, keysPerSecond > 0 && (keysPerSecond < 1e9 ? `throttled to ${number(keysPerSecond)} keys/s` : 'at full speed'), progress.etaMillis > 0 && `about ${duration(progress.etaMillis)} left`];
  return [
    h('div', { class: 'line' }, h('progress', { max: progress.slots, value: progress.slotsDone, 'aria-label': `Slots moved by operation ${id}` }), h('b', null, `${share} %`)),
    h('p', { class: 'quiet' }, facts.filter(Boolean).join(' · '))];
}

function Live({ operation }) {
  const steer = (verb, words) => () => run(() => post(`/v1/operations/${operation.id}/${verb}`), `Operation ${operation.id} ${words}.`);
  return h('li', { class: 'card live' },
    h('div', { class: 'line' },
      h('h3', null, `Operation ${operation.id}`), h('span', { class: 'badge busy' }, operation.state), h('span', { class: 'sentence' }, sentence(operation.text)),
      operation.state === 'paused' ? h(Button, { label: 'Resume', act: steer('resume', 'has resumed') }) : h(Button, { label: 'Pause', act: steer('pause', 'is paused') }),
      h(Button, { label: 'Throttle …', act: () => throttle(operation) }), h(Button, { label: 'Abort …', act: () => end(operation) })),
    operation.progress.slots > 0 && h(Progress, { operation }),
    operation.reason && operation.state === 'paused' && h('p', { class: 'finding' }, 'Paused: ', advice(operation.reason), operation.code && [' ', h(ReasonCode, { code: operation.code })]),
    operation.waitingFor && h('p', { class: 'finding' }, 'Waiting: ', advice(operation.waitingFor)));
}

/** What is under way stands above everything else. */
export function LiveOperations() {
  const live = model.operations.filter((operation) => operation.endedAt === null);
  return live.length > 0 && h('section', { 'aria-label': 'Operations in progress' }, h('ul', null, live.map((operation) => h(Live, { key: operation.id, operation }))));
}

export function EndedOperations() {
  const ended = model.operations.filter((operation) => operation.endedAt !== null).reverse().slice(0, RECENT);
  return ended.length > 0 && h('section', { 'aria-labelledby': 'operations' },
    h('h2', { id: 'operations' }, 'Finished operations'),
    h('ul', { class: 'card' }, ended.map((operation) => h('li', { key: operation.id, class: 'ended' },
      h('span', { class: 'quiet' }, clock(Date.parse(operation.endedAt))), ' ', h('b', null, `Operation ${operation.id}:`), ' ', sentence(operation.text), ' ',
      h('span', { class: operation.state === 'done' ? 'badge good' : 'badge bad' }, operation.state),
      operation.state !== 'done' && operation.reason && h('span', { class: 'quiet' }, ` ${sentence(operation.reason)}`)))));
}
