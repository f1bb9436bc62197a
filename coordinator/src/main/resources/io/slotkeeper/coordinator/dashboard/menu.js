// Buttons and menus. Who may only read can reach them all, and is told why they do nothing.

import { Component, createRef, h } from './preact.js';
import { model, tell } from './model.js';

const READ_ONLY = 'This token has read-only access. To make changes, log in with an "admin" token.';

const may = () => model.status?.access !== 'read';

export function Button({ label, act, ...more }) {
  const allowed = may();
  const click = (event) => {
    // The second click of a double click may hit a button that the first one has put there.
    if (event.detail > 1) return;
    if (allowed) act();
    else tell(READ_ONLY);
  };
  return h('button', { type: 'button', 'aria-disabled': allowed ? undefined : 'true', title: allowed ? undefined : READ_ONLY, ...more, onClick: click }, label);
}

/** What the commands that sentences of the coordinators name do on this page: by name, with the words behind it. */
const commands = new Map();

export const offer = (name, act, accepts = () => true) => commands.set(name, { act, accepts });

function Command({ line }) {
  const [program, name, ...words] = line.split(' ');
  const offered = program === 'slotkeeper' && commands.get(name);
  const act = offered && offered.accepts(...words) && offered.act;
  return act ? h(Button, { class: 'command', label: line, title: 'Run this command from the dashboard', act: () => act(...words) }) : h('code', null, line);
}

/** A sentence, with the commands that it names in backquotes. Those that this page can do are buttons. */
export const advice = (text) => text.split('`').map((part, index) => (index % 2 ? h(Command, { line: part }) : part));

/** `items` gives pairs of a label and what it does; those that are false are left out. */
export class Menu extends Component {
  constructor() {
    super();
    this.root = createRef();
    this.elsewhere = (event) => {
      if (!this.root.current?.contains(event.target)) this.close();
    };
  }

  close() {
    if (this.root.current) this.root.current.open = false;
  }

  toggled() {
    const open = this.root.current?.open === true;
    this.setState({ open });
    const change = open ? addEventListener : removeEventListener;
    change('pointerdown', this.elsewhere);
    change('focusin', this.elsewhere);
  }

  componentWillUnmount() {
    removeEventListener('pointerdown', this.elsewhere);
    removeEventListener('focusin', this.elsewhere);
  }

  /** The choices go with the menu; a dialog gives the focus back to what had it. */
  back() {
    this.close();
    this.root.current.querySelector('summary').focus();
  }

  /** Thousands of nodes have one each, so the choices are made when somebody looks. */
  render({ label, name, items }, { open }) {
    return h('details', { class: 'menu', ref: this.root, onToggle: () => this.toggled(), onKeyDown: (event) => event.key === 'Escape' && this.back() },
      h('summary', { 'aria-label': name, title: name }, label),
      open && h('div', { class: 'choices' }, items().filter(Boolean).map(([text, act]) =>
        h(Button, { key: text, label: text, act: () => { this.back(); act(); } }))));
  }
}
