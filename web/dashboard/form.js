// The frame of each change: its fields, then its preview, then its result.
import { address, button, el, update } from '../shared/dom.js';
import { Refused, describe, hasStatus } from '../shared/http.js';
import { refreshNow } from '../shared/table.js';
import { sentence } from './advice.js';
import { dryRun, get, manage, session } from './api.js';
import { check } from './cards.js';
import { effects, item, own, section, sentences } from './preview.js';

/** @typedef {import('../shared/dom.js').Child} Child */
/** @typedef {import('../shared/table.js').Part} Part */
/** @typedef {{title: string, kind?: string, tab: string, parts: Part[]}} Page */

/**
 * A change that is ready to be made.
 * @typedef {object} Prepared
 * @property {import('./preview.js').Report} [report] only for a plan, which is the dry run of its apply. The others get theirs here
 * @property {boolean} [setting] whether it changes nobody's access
 * @property {Child[]} [about] paragraphs that say what it is
 * @property {string} command does the same
 * @property {string} verb on its button
 * @property {boolean} [urgent] whether it is made even if its preview is outdated
 * @property {string} [progress] shown while it is made
 * @property {(send: Caller<ManagementRoutes>) => Promise<Child[]>} make returns the paragraphs of its result. Its first request is the one that is previewed
 */

/** What is wrong with fields. Each message is shown at the control that has the name. */
export class Mistake extends Error {
  /** @param {[name: string, message: string][]} found */
  constructor(found) {
    super(found.map(([, message]) => message).join(' '));
    this.found = found;
  }
}

/** @type {(verb: string) => string} */
const tone = (verb) => (/^(Remove|Delete|Revoke|Retire|End|Deny)\b/.test(verb) ? ' danger' : '');

/**
 * Links to forms. A read-only administrator gets none.
 * @type {(...links: [text: string, page: string, parameters?: Record<string, string>, spoken?: string][]) => HTMLElement}
 */
export const actions = (...links) => el('div', { class: 'actions' }, ...(session()?.admin ? links : [])
  .map(([text, page, parameters, spoken]) => el('a', { class: `action${tone(text)}`, href: address(page, parameters), ...(spoken && { 'aria-label': spoken }) }, text)));

/**
 * A table's column for them.
 * @type {<R>(cell: (row: R) => HTMLElement) => import('../shared/table.js').Column<R>[]}
 */
export const actionColumn = (cell) => (session()?.admin ? [['Change', cell, 'end']] : []);

/** @type {(word: string) => string} */
const quoted = (word) => (/^[\w./:,@=+-]+$/.test(word) ? word : `'${word.replaceAll('\'', '\'\\\'\'')}'`);

/**
 * A command line that is safe to paste into a shell. No name can become an option.
 * @param {string} name
 * @param {string[]} parameters
 * @param {Record<string, string | string[] | boolean | undefined>} [options] true for a flag, and a list for a repeated option
 */
export function command(name, parameters, options = {}) {
  const given = Object.entries(options).flatMap(([option, values]) => [values].flat().flatMap((value) => {
    if (typeof value !== 'string') return value ? [`--${option}`] : [];
    return value.startsWith('-') ? [`--${option}=${value}`] : [`--${option}`, value];
  }));
  const words = parameters.some((word) => word.startsWith('-')) ? [...given, '--', ...parameters] : [...parameters, ...given];
  return ['ziti-pekko', ...name.split(' '), ...words].map(quoted).join(' ');
}

/** @type {(name: string, attributes?: Record<string, string>) => HTMLInputElement} */
export const input = (name, attributes) => el('input', { name, autocapitalize: 'none', autocomplete: 'off', spellcheck: 'false', ...attributes });

/** @type {(name: string) => HTMLTextAreaElement} */
export const list = (name) => el('textarea', { name, rows: '2', autocapitalize: 'none', spellcheck: 'false' });

/**
 * Commas separate too, as in a command.
 * @type {(area: HTMLTextAreaElement) => string[]}
 */
export const entries = (area) => area.value.split(/[\n,]/).map((line) => line.trim()).filter(Boolean);

let fieldCount = 0;

/**
 * A control with its label, its hint, and a place for its error.
 * @type {(text: string, control: HTMLElement, hint?: string) => HTMLElement}
 */
export function field(text, control, hint) {
  const inner = control.querySelector('input') ?? control;
  const id = (inner.id ||= `field-${++fieldCount}`);
  inner.setAttribute('aria-describedby', `${id}-error${hint ? ` ${id}-hint` : ''}`);
  return el('div', { class: 'field' }, el('label', { for: id }, text), ...(hint ? [el('span', { class: 'note', id: `${id}-hint` }, hint)] : []),
    control, el('p', { class: 'error', id: `${id}-error`, role: 'alert' }));
}

/**
 * A box that appears only once the server asks for it, by refusing the field of this name.
 * @type {(text: string, control: HTMLInputElement) => HTMLElement}
 */
export const confirmation = (text, control) => onDemand(el('div', { class: 'field' }, el('p', { class: 'error', role: 'alert' }), check(text, control)));

/** @type {(part: HTMLElement) => HTMLElement} */
export function onDemand(part) {
  part.classList.add('on-demand');
  part.hidden = true;
  return part;
}

/** @param {ParentNode} part */
export function clearErrors(part) {
  part.querySelectorAll('.field > .error').forEach((error) => error.replaceChildren());
  part.querySelectorAll('[aria-invalid]').forEach((control) => control.removeAttribute('aria-invalid'));
}

/**
 * Shows each message at its field, and moves the focus to the first of them. Returns the messages that have no field.
 * @type {(form: HTMLFormElement, error: unknown) => string[]}
 */
export function showErrors(form, error) {
  const refused = error instanceof Refused && error.status < 500;
  const found = error instanceof Mistake ? error.found : [[refused ? error.field ?? '' : '', refused ? sentence(error.reason) : describe(error)]];
  const others = found.flatMap(([name, message]) => {
    form.querySelector(`.on-demand:has([name="${CSS.escape(name)}"])`)?.removeAttribute('hidden');
    const control = [...form.elements].find((each) => each.getAttribute('name') === name && !each.closest('[hidden]'));
    const place = control?.closest('.field')?.querySelector('.error');
    if (!control || !place) return [message];
    control.ariaInvalid = 'true';
    control.closest('details')?.setAttribute('open', '');
    place.append(el('span', {}, message, ' '));
    return [];
  });
  /** @type {HTMLElement | null} */ (form.querySelector('[aria-invalid]'))?.focus();
  return others;
}

/** @type {(...children: Child[]) => HTMLElement} */
export const p = (...children) => el('p', {}, ...children);

/**
 * Adds what the server's dry run of the change's own request finds. So no form can promise something else than it does.
 * @type {(prepared: Prepared) => Promise<Prepared>}
 */
async function tried(prepared) {
  /** @type {{method: string, path: string, body?: unknown}} */
  const request = await new Promise((resolve, reject) => {
    // No answer comes, so `make` goes no further.
    prepared.make((method, path, body) => new Promise(() => resolve({ method, path, body }))).then(reject, reject);
  });
  if (request.path === 'network/apply' && prepared.report) return prepared;
  const report = await dryRun(request);
  return { ...prepared, about: [...prepared.about ?? [], ...report.notes.map((note) => p(note))], report: prepared.setting ? undefined : report };
}

/**
 * What an administrator has read, each as a text and as the key to compare. A time is shown only to the minute.
 * @type {(prepared: Prepared) => Map<string, string>}
 */
const read = ({ about = [], report }) => new Map([...about, ...(report ? sentences(report) : [])].map((part) => {
  const text = typeof part === 'string' ? part : part.textContent ?? '';
  const times = part instanceof HTMLElement ? [...part.querySelectorAll('time')].map((each) => each.dateTime) : [];
  return [JSON.stringify([text, times]), text];
}));

/**
 * The sentences that only one of two previews has.
 * @type {(seen: Prepared, now: Prepared) => HTMLElement[]}
 */
function differences(seen, now) {
  const [before, after] = [read(seen), read(now)];
  return [
    ...[...before].filter(([key]) => !after.has(key)).map(([, text]) => item('idle', 'Before: ', own(text))),
    ...[...after].filter(([key]) => !before.has(key)).map(([, text]) => item('warn', 'Now: ', own(text))),
  ];
}

/**
 * @param {HTMLElement[]} fields if none is required, the preview comes at once
 * @param {() => Promise<Prepared>} prepare changes nothing
 * @param {() => Promise<void>} [load] fills the fields
 * @param {boolean} [waits] whether the preview waits for its button even so
 * @returns {Part}
 */
export function change(fields, prepare, load, waits = false) {
  if (!session()?.admin) return { element: el('p', { class: 'card form' }, 'Your login may only read.') };
  const problem = el('p', { class: 'error', role: 'alert' });
  const form = el('form', { class: 'card form', hidden: '' }, ...fields, el('div', {}, el('button', { type: 'submit' }, 'Preview')));
  const outcome = el('section', { class: 'card form', hidden: '' });
  const progress = el('p', { role: 'status' });
  // A disabled button would drop the keyboard's focus.
  let busy = false;
  let edits = 0;

  /** @param {() => Promise<unknown>} step */
  async function run(step) {
    if (busy) return;
    busy = true;
    update(problem);
    clearErrors(form);
    try {
      await step();
    } catch (error) {
      update(problem, showErrors(form, error).join(' '));
      if (!form.querySelector('[aria-invalid]')) problem.scrollIntoView({ block: 'nearest' });
      if (hasStatus(error, 401)) refreshNow();
    }
    update(progress);
    busy = false;
  }

  /** @type {(title: string, children: Child[]) => void} */
  function show(title, children) {
    const heading = el('h2', { tabindex: '-1' }, title);
    outcome.replaceChildren(heading, ...children);
    outcome.hidden = false;
    heading.focus({ preventScroll: true });
    outcome.scrollIntoView({ block: 'nearest' });
  }

  /**
   * @param {Prepared} prepared
   * @param {HTMLElement[]} changed since the last preview
   */
  function preview(prepared, changed = []) {
    const confirm = button(prepared.verb, () => void run(() => make(prepared)));
    confirm.className = `primary${tone(prepared.verb)}`;
    show('Preview', [...prepared.about ?? [], ...section('Changed since your last preview', changed), ...(prepared.report ? effects(prepared.report) : []), el('h3', {}, 'The same as a command'), el('pre', {}, prepared.command),
      el('div', { class: 'actions' }, confirm, button('Cancel', () => history.back()))]);
  }

  async function ask() {
    const asked = edits;
    outcome.hidden = true;
    const prepared = await tried(await prepare());
    if (asked === edits) preview(prepared);
  }

  /** @param {Prepared} seen */
  async function make(seen) {
    update(progress, seen.progress ?? 'Working…');
    const now = seen.urgent ? seen : await tried(await prepare());
    const changed = differences(seen, now);
    if (changed.length > 0) {
      preview(now, changed);
      throw new Error('The preview was outdated, so nothing was changed. Check the new preview.');
    }
    const page = location.href;
    const result = await now.make(manage);
    if (location.href === page) history.replaceState({ done: true }, '');
    form.hidden = true;
    show('Done', result);
  }

  form.addEventListener('input', ({ target }) => {
    const edited = target instanceof Element && target.closest('.field');
    if (edited) clearErrors(edited);
    edits++;
    outcome.hidden = true;
  });
  form.addEventListener('submit', (event) => {
    event.preventDefault();
    void run(ask);
  });
  // The second half of a double click would hit what the first has brought under the pointer.
  outcome.addEventListener('click', (event) => {
    if (event.detail < 2 || !(event.target instanceof Element && event.target.closest('a, button'))) return;
    event.preventDefault();
    event.stopPropagation();
  }, { capture: true });
  const start = () => void run(async () => {
    history.replaceState(null, '');
    outcome.hidden = true;
    await load?.();
    form.hidden = fields.length === 0;
    if (!waits && !form.querySelector('[required]')) await ask();
  });
  // After Back or a reload, a second preview would be refused, because the change is made.
  if (history.state?.done) show('Done', [p('You have made this change already.'), el('div', { class: 'actions' }, button('Make another change', start))]);
  else start();
  // The poll notices an ended session.
  return { element: el('div', { class: 'change' }, form, outcome, progress, problem), refresh: () => get('current-api-session', {}) };
}
