// What the page knows, and how it learns it: the stream tells at once who serves which slots; the rest is asked for.

import { follow, get, leaveFor, Refusal, token } from './api.js';
import { naturally } from './format.js';

const HISTORY_KEPT = 1000;
const LIVE_MILLIS = 1000;
const CALM_MILLIS = 1500;
/** With the pause between two reads, the page notices a frozen coordinator within three seconds. */
const OVERDUE_MILLIS = 1300;
const NOTICE_MILLIS = 10_000;
const RARE_MILLIS = 10_000;
/** A large cluster is asked less often: nobody is kept busy for more than a tenth of the time. */
const REST = 9;
/** An answer that never came says nothing of the size of the cluster. */
const LONGEST_REST_MILLIS = 5_000;
const SILENT_AFTER = 2;

export const model = {
  status: null,
  nodes: new Map(),
  states: new Map(),
  shards: [],
  migrations: [],
  version: 0,
  operations: [],
  history: [],
  trends: null,
  losses: [],
  lostWrites: [],
  disconnected: false,
  updatedAt: 0,
  streaming: false,
  login: false,
  problem: '',
  notice: '',
};

/** Whether the shards are groups of servers without cluster mode. */
export const standalone = () => model.status?.mode === 'standalone';

/** Returns the word for a shard in the current mode. */
export const unit = () => (standalone() ? 'group' : 'shard');

/** Returns that word for the start of a sentence. */
export const unitTitle = () => (standalone() ? 'Group' : 'Shard');

/** Whether Slotkeeper may act on the nodes of a shard. Groups are adopted and released one by one. */
export const managed = (shard) => !['observed', 'releasing'].includes(shard.state);

const listeners = new Set();
let rendering = false;

/** Tells the page that something has changed; several changes at once are one. */
export function changed() {
  if (rendering) return;
  rendering = true;
  // A hidden page gets no animation frames, but its title is visible.
  (document.hidden ? setTimeout : requestAnimationFrame)(() => {
    rendering = false;
    listeners.forEach((listener) => listener());
  });
}

export const onChange = (listener) => listeners.add(listener);

export const offChange = (listener) => listeners.delete(listener);

let noticeTimer = 0;

/** Shows a notice for a few seconds. */
export function tell(text) {
  clearTimeout(noticeTimer);
  noticeTimer = text && setTimeout(() => tell(''), NOTICE_MILLIS);
  model.notice = text;
  changed();
}

const byId = new Map();

/** A frame of the stream, as docs/protocol.md says it is to be applied. */
function apply(frame) {
  const before = byId.size;
  if (frame.type === 'snapshot') byId.clear();
  frame.shards.forEach((shard) => byId.set(shard.id, shard));
  frame.removedShards?.forEach((id) => byId.delete(id));
  if (frame.migrations) model.migrations = frame.migrations;
  model.version = frame.version;
  const known = frame.type !== 'snapshot' && byId.size === before && !frame.removedShards?.length;
  model.shards = known ? model.shards.map(({ id }) => byId.get(id)) : [...byId.values()].sort((a, b) => naturally(a.id, b.id));
}

const FIGURES = ['operationsPerSecond', 'memoryBytes', 'memoryLimitBytes', 'clients', 'evictionsPerSecond', 'slowestAnswerMicros'];

/** Shards and nodes come only when they have changed, figures always: a list for each, in the order of the nodes. */
function takeState({ shards, nodes = model.status.nodes, figures, ...status }) {
  if (shards) {
    // Frames name no agents, so nodes are known by their ids where they have one.
    model.nodes = new Map(nodes.map((node) => [node.id ?? node.agent, node]));
    model.states = new Map(shards.map((shard) => [shard.id, shard]));
    readers.placement.read();
  }
  nodes.forEach((node, index) => {
    const known = figures.operationsPerSecond[index] >= 0;
    node.lagBytes = figures.lagBytes[index];
    node.keys = figures.keys[index] < 0 ? null : figures.keys[index];
    node.load = known ? Object.fromEntries(FIGURES.map((name) => [name, figures[name][index]])) : null;
  });
  model.status = { ...status, nodes };
  model.disconnected = false;
  model.updatedAt = Date.now();
  if (status.lastEntry < lastEntry()) model.history = [];
  if (status.lastEntry > lastEntry()) {
    readers.history.read();
    readers.operations.read();
    readers.lostWrites.read();
  }
}

const lastEntry = () => model.history.at(-1)?.sequence ?? 0;

function takeHistory({ history }) {
  const last = lastEntry();
  const fresh = history.filter((entry) => entry.sequence > last);
  if (!fresh.length) return;
  // A former primary's report corrects the loss of its failover.
  const corrections = new Map(fresh.filter(({ corrects }) => corrects).map(({ corrects, loss }) => [corrects, loss]));
  const known = model.history.map((entry) => (corrections.has(entry.sequence) ? { ...entry, loss: corrections.get(entry.sequence) } : entry));
  model.history = [...known, ...fresh].slice(-HISTORY_KEPT);
}

let silences = 0;

const others = () => model.status?.coordinators.filter(({ id, url }) => url && id !== model.status.id).map(({ url }) => url) ?? [];

/** What was asked with a token that has been replaced since says nothing. */
function failed(failure, asked) {
  if (!(failure instanceof Refusal)) {
    model.disconnected = true;
    if (++silences >= SILENT_AFTER) leaveFor(others());
  } else if (failure.status === 401) {
    if (asked === token.get()) model.login = true;
  } else {
    model.problem = failure.message;
  }
}

function overdue() {
  model.disconnected = true;
  changed();
}

/** Reads something: in its rhythm, if it has one, and at once when there is news; never twice at the same time. */
class Reader {
  constructor(path, take, rhythm) {
    Object.assign(this, { path, take, rhythm, busy: false, again: false, restUntil: 0, timer: 0 });
  }

  async read() {
    clearTimeout(this.timer);
    if (this.busy) {
      this.again = true;
      return;
    }
    const began = performance.now();
    if (began < this.restUntil) {
      this.timer = setTimeout(() => this.read(), this.restUntil - began);
      return;
    }
    this.busy = true;
    this.again = false;
    const asked = token.get();
    const watch = this === readers.status && setTimeout(overdue, OVERDUE_MILLIS);
    try {
      this.take(await get(this.path()));
      model.problem = '';
      model.login = false;
      silences = 0;
    } catch (failure) {
      failed(failure, asked);
    }
    clearTimeout(watch);
    this.busy = false;
    const ended = performance.now();
    this.restUntil = ended + Math.min(LONGEST_REST_MILLIS, REST * (ended - began));
    changed();
    const pause = this.rhythm();
    if (model.login) return;
    if (this.again) this.read();
    else if (pause) this.timer = setTimeout(() => this.look(), pause);
  }

  /** A hidden page shows only its title. */
  look() {
    if (!document.hidden || this === readers.status) this.read();
  }
}

const moving = () => model.operations.some((operation) => operation.endedAt === null);

/** The state says when there is anything new in the history, and so of operations. Those that are under way change without that. */
const readers = {
  status: new Reader(() => `/dashboard/state?known=${model.status?.digest ?? ''}`, takeState, () => (moving() ? LIVE_MILLIS : CALM_MILLIS)),
  operations: new Reader(() => '/v1/operations', (reply) => (model.operations = reply.operations), () => moving() && LIVE_MILLIS),
  history: new Reader(() => `/v1/history?since=${lastEntry()}&limit=${HISTORY_KEPT}`, takeHistory, () => false),
  trends: new Reader(() => '/v1/trends', (reply) => (model.trends = reply), () => RARE_MILLIS),
  lostWrites: new Reader(() => '/v1/lost-writes', (reply) => (model.lostWrites = reply.records), () => model.lostWrites.some(({ reviewed }) => !reviewed) && CALM_MILLIS),
  placement: new Reader(() => '/v1/placement', (reply) => (model.losses = reply.losses), () => false),
};

/** Asks for everything that somebody may just have changed. */
export function refresh() {
  readers.operations.read();
  return readers.status.read();
}

let following = false;

/** Begins, and begins again with another token. */
export async function start() {
  Object.values(readers).forEach((reader) => (reader.restUntil = 0));
  const first = refresh();
  readers.trends.read();
  await first;
  if (following || model.login) return;
  following = true;
  document.addEventListener('visibilitychange', () => [readers.status, readers.trends].forEach((reader) => reader.look()));
  follow({
    version: () => model.version,
    frame: (frame) => {
      apply(frame);
      changed();
      readers.status.read();
    },
    connected: (yes) => {
      model.streaming = yes;
      readers.status.read();
      changed();
    },
    gone: () => leaveFor(others()),
  });
}
