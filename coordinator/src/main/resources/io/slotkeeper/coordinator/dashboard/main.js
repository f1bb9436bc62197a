// The page: how the cluster is, what is under way, then slots, the last hour, shards and the history.

import { Component, h, render } from './preact.js';
import { token } from './api.js';
import { advice, Button, Menu } from './menu.js';
import { managed, model, onChange, standalone, start, tell, unit, unitTitle } from './model.js';
import { changeManagement, pause, resume } from './actions.js';
import './commands.js';
import { addReplica, addShard, moveSlots, rebalance, removeShards } from './reshape.js';
import { clock } from './format.js';
import { History, LostWrites } from './history.js';
import { EndedOperations, LiveOperations } from './operations.js';
import { Shards } from './shards.js';
import { Slots } from './slots.js';
import { Trends } from './trends.js';
import { ReasonCode } from './troubleshooting.js';
import { Zones } from './zones.js';

const MINUTE = 60_000;
const PHASES = {
  active: 'healthy', degraded: 'needs attention', electing: 'no leader', gathering: 'waiting for nodes', forming: 'forming',
  waiting: 'not adopted', observing: 'observe only', 'taking-over': 'being adopted', 'handing-back': 'being released',
};
const SHORT_ID_LENGTH = 8;

/** Returns the cluster's name, or else the start of its ID. A new cluster has no ID until its first leader is elected. */
const clusterName = (status) => status.clusterName || status.clusterId.slice(0, SHORT_ID_LENGTH);

/** `close` is given if the cluster can also be viewed without a token. */
class Login extends Component {
  enter(event) {
    event.preventDefault();
    const entered = new FormData(event.target).get('token');
    event.target.reset();
    const malformed = !token.isWellFormed(entered);
    this.setState({ malformed });
    if (malformed) return;
    token.set(entered);
    model.login = false;
    this.props.close?.();
    start();
  }

  render({ close }, { malformed }) {
    const prompt = close ? 'Changes require an "admin" token.' : 'This coordinator requires an API token.';
    const refusal = malformed ? 'The token is not valid: it has spaces, curly quotes or other special characters.' : token.get() && 'The token is not valid for this coordinator.';
    return h('main', { class: 'login card' },
      h('h1', null, 'Slotkeeper'),
      h('p', { role: 'status' }, refusal || prompt),
      h('form', { onSubmit: (event) => this.enter(event) },
        h('label', { class: 'field' }, h('span', null, 'Token'), h('input', { name: 'token', type: 'password', autocomplete: 'off', required: true, autofocus: true })),
        h('button', { class: 'primary' }, 'Log in'), ' ',
        (close || token.get()) && h('button', { type: 'button', onClick: close ?? logOut }, 'Cancel')),
      h('p', { class: 'quiet' }, 'The token is stored only until you close this tab. A "read" token lets you view the cluster, but not change it.'));
  }
}

function logOut() {
  token.forget();
  location.reload();
}

const disconnection = () => `disconnected, last update ${clock(model.updatedAt)}`;

function Coordinators({ status }) {
  return h('ul', { class: 'coordinators', 'aria-label': 'Coordinators' }, status.coordinators.map(({ id, present, url }) =>
    h('li', { key: id, class: present ? '' : 'finding' },
      url && id !== status.id ? h('a', { href: url, title: `Open the dashboard on ${id}` }, id) : h('span', { title: id === status.id ? 'This coordinator serves the dashboard' : undefined }, id),
      !present ? ' (unreachable)' : id === status.leader ? ' (leader)' : '')));
}

const newcomer = (status) => !standalone() && ['waiting', 'observing'].includes(status.phase);

function actions(status, paused) {
  const pauseOrResume = paused ? ['Resume failovers', () => resume()] : ['Pause failovers …', () => pause()];
  if (standalone()) return [pauseOrResume];
  if (newcomer(status)) return [['Adopt …', () => changeManagement('adopt')], status.phase === 'waiting' && ['Observe only …', () => changeManagement('observe')]];
  return [
    ['Rebalance …', rebalance],
    ['Move slots …', () => moveSlots()],
    ['Add a shard …', addShard],
    ['Remove shards …', () => removeShards()],
    ['Add a replica …', () => addReplica()],
    pauseOrResume,
    ['Release the cluster …', () => changeManagement('release')],
  ];
}

function Header({ status, logIn }) {
  const paused = status.pauses.some((each) => each.shard === null);
  const well = status.phase === 'active' && status.ready && !model.disconnected;
  return h('header', { class: 'top' },
    h('h1', { title: `Cluster ID: ${status.clusterId || 'not assigned yet'}` }, h('span', { class: 'product' }, 'Slotkeeper '), h('span', { class: 'cluster' }, clusterName(status))),
    h('span', { class: well ? 'badge good' : 'badge bad', role: 'status' }, model.disconnected ? disconnection() : PHASES[status.phase] ?? status.phase),
    paused && h('span', { class: 'badge busy' }, 'failovers paused'),
    !model.streaming && !model.disconnected && h('span', { class: 'badge busy' }, 'connecting …'),
    h('nav', { 'aria-label': 'Page sections' }, h('a', { href: '#shards' }, `${unitTitle()}s`), h('a', { href: '#history' }, 'History')),
    h('span', { class: 'push' }),
    h(Coordinators, { status }),
    status.access === 'read' && h('span', { class: 'badge', title: 'This token has read-only access' }, 'read only'),
    newcomer(status) && h(Button, { class: 'primary', label: 'Adopt …', act: () => changeManagement('adopt') }),
    (!standalone() || model.shards.some(managed)) && h(Menu, { label: 'Actions', name: standalone() ? 'Actions for all groups' : 'Cluster actions', items: () => actions(status, paused) }),
    token.get() ? h('button', { onClick: logOut }, 'Log out') : status.access === 'read' && h('button', { onClick: logIn }, 'Log in'),
    model.problem && h('p', { class: 'notice', role: 'alert' }, model.problem),
    h('div', { class: 'notices', role: 'status' }, model.notice && h('p', { class: 'notice' }, model.notice, ' ', h('button', { class: 'small', onClick: () => tell('') }, 'Close'))));
}

/** The status names each shard before its trouble; a line for each is easier to read. */
const sentences = (text) => text.replace(/ (\S+): /g, (all, id) => (model.states.has(id) ? `\n${id}: ` : all)).split('\n');

function State({ status }) {
  const lines = sentences(status.text);
  return h('div', { class: status.phase === 'active' && status.ready ? 'state' : 'state ill', role: 'status' },
    lines.slice(0, 8).map((line) => h('p', null, advice(line))),
    lines.length > 8 && h('p', null, `… and ${lines.length - 8} more. See the ${unit()}s below for details.`),
    status.warnings.length > 0 && h('p', { class: 'codes' }, [...new Set(status.warnings.map(({ code }) => code))].map((code) => h(ReasonCode, { key: code, code }))),
    status.pauses.map(({ shard, leftMillis, reason }) => h('p', null,
      `Failovers of ${shard ?? `all ${unit()}s`} are paused for another ${Math.ceil(leftMillis / MINUTE)} min${reason ? `: ${reason}` : ''}. `, h(Button, { class: 'small', label: 'Resume', act: () => resume(shard) }))));
}

class Page extends Component {
  render(_, { wanted = '', loggingIn }) {
    if (model.login || loggingIn) return h(Login, { close: model.login ? undefined : () => this.setState({ loggingIn: false }) });
    const { status, problem, disconnected } = model;
    if (!status) return h('p', { class: 'quiet' }, problem || (disconnected ? 'The coordinator is not responding.' : 'Loading the cluster …'));
    const want = (text) => this.setState({ wanted: text });
    return h('div', null,
      h(Header, { status, logIn: () => this.setState({ loggingIn: true }) }),
      h('main', { class: disconnected ? 'outdated' : undefined },
        h(State, { status }), h(LiveOperations), !standalone() && h(Slots), h(Trends),
        h('div', { class: 'columns' },
          h('div', null, h(Shards, { wanted, want }), h(Zones, { want })),
          h('div', null, h(LostWrites), h(History), h(EndedOperations)))));
  }
}

const page = document.getElementById('page');
page.replaceChildren();
onChange(() => {
  const ill = model.status && !(model.status.ready && model.status.phase === 'active');
  const name = model.status && !model.login && clusterName(model.status);
  document.title = [model.status && model.disconnected ? disconnection() : ill && 'Needs attention', name, 'Slotkeeper'].filter(Boolean).join(' · ');
  render(h(Page), page);
});
start();
