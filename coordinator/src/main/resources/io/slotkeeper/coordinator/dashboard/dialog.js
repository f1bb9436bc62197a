// One way to ask: what for, what would be done, what that means for clients, and then one confirmation.

import { Component, createRef, h, render } from './preact.js';
import { advice } from './menu.js';
import { offChange, onChange, refresh } from './model.js';

const TYPING_MILLIS = 400;

const choose = ({ name, choices, value }) =>
  h('select', { name }, choices.map(([each, text]) => h('option', { value: each, selected: each === value }, text)));

const tick = ({ name, choices, value = [] }) =>
  h('span', { class: 'ticks' }, choices.map(([each, text]) =>
    h('label', { key: each }, h('input', { type: 'checkbox', name, value: each, defaultChecked: value.includes(each) }), ' ', text)));

function Field({ field }) {
  const { label, hint, several, choices, value, ...more } = field;
  if (several) {
    return h('fieldset', null, h('legend', null, label), choices.length ? tick(field) : null, hint && h('small', { class: 'quiet' }, hint));
  }
  return h('label', { class: 'field' }, h('span', null, label),
    choices ? h(choose, field) : h('input', { autocomplete: 'off', defaultValue: value, ...more }), hint && h('small', { class: 'quiet' }, hint));
}

/** What stands in the form; names with several values are lists. */
function valuesOf(form, fields) {
  const data = new FormData(form);
  return Object.fromEntries(fields.map(({ name, several }) => [name, several ? data.getAll(name) : data.get(name) ?? '']));
}

class Question extends Component {
  constructor() {
    super();
    this.form = createRef();
    this.round = 0;
  }

  componentDidMount() {
    if (this.props.eager) this.plan();
  }

  componentWillUnmount() {
    clearTimeout(this.timer);
    this.round++;
  }

  fields() {
    return [...(this.props.fields ?? []), ...(this.props.details ?? [])];
  }

  /** What was planned counts for other answers no more. */
  edited() {
    clearTimeout(this.timer);
    this.round++;
    this.setState({ plan: null, idle: '', refusal: '', busy: this.acting });
    if (this.props.eager) this.timer = setTimeout(() => this.plan(), TYPING_MILLIS);
  }

  /** Browsers say themselves what is wrong with a field once somebody wants to go on. */
  async plan() {
    if (!this.form.current.checkValidity()) {
      this.setState({ busy: false });
      return;
    }
    const round = ++this.round;
    this.setState({ busy: true, idle: '', refusal: '' });
    try {
      const plan = await this.props.plan(valuesOf(this.form.current, this.fields()));
      if (round === this.round) this.setState(plan.idle ? { idle: plan.idle, busy: false } : { plan, busy: false });
    } catch (refusal) {
      if (round === this.round) this.setState({ refusal: refusal.message, busy: false });
    }
  }

  async submit(event) {
    event.preventDefault();
    if (this.state.busy) return;
    if (this.props.plan && !this.state.plan) {
      await this.plan();
      return;
    }
    this.acting = true;
    this.setState({ busy: true, refusal: '' });
    try {
      const answer = await this.props.act(valuesOf(this.form.current, this.fields()), this.state.plan);
      this.setState({ busy: false, done: this.props.done?.(answer) || answer.text || 'Done.' }, () => this.form.current?.querySelector('.actions button').focus());
    } catch (refusal) {
      // The next attempt needs a new preview.
      this.setState({ busy: false, refusal: refusal.message, plan: null });
    }
    this.acting = false;
    refresh();
  }

  render({ title, text, fields = [], details, plan: planned, confirm, close }, { plan, idle, busy, refusal, done }) {
    const label = planned && !plan ? 'Preview' : confirm;
    return h('form', { ref: this.form, onSubmit: (event) => this.submit(event), onInput: () => this.edited() },
      h('h2', { id: 'question' }, title),
      !done && [
        h('p', null, text),
        fields.map((field) => h(Field, { key: field.name, field })),
        details && h('details', null, h('summary', null, 'More settings'), details.map((field) => h(Field, { key: field.name, field })))],
      h('div', { class: 'plan', role: 'status' }, (done && advice(done)) || idle || (plan ? [h('h3', null, 'Preview (dry run)'), plan.text ?? plan] : busy && planned && 'Checking …')),
      refusal && h('p', { class: 'finding', role: 'alert' }, advice(refusal)),
      h('div', { class: 'actions' },
        h('button', { type: 'button', onClick: close }, done ? 'Close' : 'Cancel'),
        // A disabled button would lose the focus.
        !done && h('button', { class: 'primary', 'aria-busy': busy ? 'true' : undefined }, label)));
  }
}

/** Opens a dialog, in the place of the one that is open; `content` gets what closes it. */
function open(content) {
  document.querySelector('dialog')?.close();
  const dialog = document.createElement('dialog');
  dialog.setAttribute('aria-labelledby', 'question');
  document.body.append(dialog);
  const draw = () => render(content(() => dialog.close()), dialog);
  dialog.addEventListener('close', () => {
    offChange(draw);
    render(null, dialog);
    dialog.remove();
  });
  draw();
  dialog.showModal();
  return draw;
}

/**
 * Asks before anything is changed: `text` names the consequence, `plan` says by a dry run what would be done, `eager` at once and not only
 * when it is wanted, and `act` does it, given the values and the plan. What a plan says as `idle` is why there is nothing to do.
 */
export const ask = (question) => open((close) => h(Question, { ...question, close }));

/** Shows something for as long as somebody looks at it. */
export const show = (title, content) =>
  onChange(open((close) => h('div', null, h('h2', { id: 'question' }, title), content(), h('div', { class: 'actions' }, h('button', { onClick: close, autofocus: true }, 'Close')))));
