// Talks to the coordinator that served this page, and goes to another one when that is gone. The token stays in this tab.

const TOKEN = 'slotkeeper-token';
const PROBE_MILLIS = 1500;
const FIRST_PAUSE_MILLIS = 250;
const LONGEST_PAUSE_MILLIS = 5000;

export const token = {
  /** A header cannot carry other characters, such as the curly quotes of a word processor. */
  isWellFormed: (value) => /^[!-~]+$/.test(value.trim()),
  get: () => sessionStorage.getItem(TOKEN) ?? '',
  set: (value) => sessionStorage.setItem(TOKEN, value.trim()),
  forget: () => sessionStorage.removeItem(TOKEN),
};

// A page that comes from another coordinator has brought its token along.
const brought = document.querySelector('meta[name=slotkeeper-token]');
if (brought) {
  token.set(brought.content);
  brought.remove();
}
if (location.pathname !== '/') history.replaceState(null, '', `/${location.hash}`);

/** What a coordinator refused: its stable code, and a sentence with the remedy. */
export class Refusal extends Error {
  constructor(problem, status) {
    super(problem.detail ?? `The coordinator returned HTTP status ${status}.`);
    this.code = problem.code ?? 'UNKNOWN';
    this.status = status;
  }
}

async function request(method, path, body, millis) {
  const headers = {};
  if (token.get()) headers.Authorization = `Bearer ${token.get()}`;
  if (body !== undefined) headers['Content-Type'] = 'application/json';
  const reply = await fetch(path, {
    method, headers, body: body === undefined ? undefined : JSON.stringify(body), signal: AbortSignal.timeout(millis),
  }).catch((cause) => {
    throw new Error(`The coordinator did not answer.${method === 'GET' ? '' : ' Check the history before you try again.'}`, { cause });
  });
  const json = await reply.json().catch(() => ({}));
  if (!reply.ok) throw new Refusal(json, reply.status);
  return json;
}

export const get = (path, millis = 10_000) => request('GET', path, undefined, millis);
export const post = (path, body = {}) => request('POST', path, body, 90_000);
export const abort = (path) => request('DELETE', path, undefined, 90_000);

/** The first of these coordinators that answers. What it answers cannot be read from here, and need not be. */
async function living(urls) {
  const knock = async (url) => {
    await fetch(`${url}/dashboard/style.css`, { mode: 'no-cors', signal: AbortSignal.timeout(PROBE_MILLIS) });
    return url;
  };
  return Promise.any(urls.map(knock)).catch(() => null);
}

/** Browsers keep addresses, so the token goes along in a form. */
function moveTo(url) {
  if (!token.get()) {
    location.replace(`${url}/${location.hash}`);
    return;
  }
  const form = document.createElement('form');
  form.method = 'post';
  form.action = `${url}/dashboard/enter${location.hash}`;
  const field = document.createElement('input');
  field.type = 'hidden';
  field.name = 'token';
  field.value = token.get();
  form.append(field);
  document.body.append(form);
  form.submit();
}

let searching = false;

/** Goes on at another coordinator, if one is there and this page's own is not. */
export async function leaveFor(urls) {
  if (searching) return;
  searching = true;
  const found = (await living([location.origin])) ?? (await living(urls));
  searching = false;
  if (found && found !== location.origin) moveTo(found);
}

/** Browsers send no header of ours with a WebSocket, so the token goes along as a subprotocol. */
function subprotocols() {
  const encoded = btoa(token.get()).replaceAll('+', '-').replaceAll('/', '_').replaceAll('=', '');
  return encoded ? ['slotkeeper.v1.json', `slotkeeper.token.${encoded}`] : ['slotkeeper.v1.json'];
}

/**
 * Follows the slot map for as long as the page is open: `frame` hears every frame, `connected` whether the stream stands, `gone` that it
 * cannot be had again. After a lost connection it goes on behind the version that `version()` names.
 */
export function follow({ version, frame, connected, gone }) {
  let pause = FIRST_PAUSE_MILLIS;
  const open = () => {
    const scheme = location.protocol === 'https:' ? 'wss:' : 'ws:';
    const since = version() > 0 ? `?since=${version()}` : '';
    const socket = new WebSocket(`${scheme}//${location.host}/v1/slots/stream${since}`, subprotocols());
    let stood = false;
    socket.onopen = () => {
      stood = true;
      pause = FIRST_PAUSE_MILLIS;
      connected(true);
    };
    socket.onmessage = (message) => frame(JSON.parse(message.data));
    socket.onclose = () => {
      connected(false);
      if (!stood) gone();
      setTimeout(open, pause);
      pause = Math.min(LONGEST_PAUSE_MILLIS, pause * 2);
    };
  };
  open();
}
