// The activity, whole or of a service, person or machine.
import { named } from '../shared/cells.js';
import { address, button, count, el, label, link, state, time, update } from '../shared/dom.js';
import { describe, hasStatus } from '../shared/http.js';
import { refreshNow, scrollable } from '../shared/table.js';
import { data, get } from './api.js';
import { HEAD, download, line } from './csv.js';
import { field, input } from './form.js';
import { picker } from './picker.js';
import { item } from './sentence.js';

/** @typedef {import('../shared/dom.js').Child} Child */
/** @typedef {Api.Named | null} Named */
/** @typedef {Api.HistoryRecordPermit} Permit */
/** @typedef {Api.HistoryRecord} Row */
/** @typedef {Api.HistoryGap} Gap */
/** @typedef {Api.HistoryCoverage} Coverage */

const ANY = { bare: true, placeholder: 'Any' };
const MOST_SAVED = 100_000;
/** Each query reads the disks of all controllers, so it does not run at each poll. */
const FRESH_MILLIS = 10_000;

/** @type {[text: string, kind: string, result: string][]} */
const QUICK = [['All', '', ''], ['Connections', 'connection', 'ok'], ['Changes', 'change,grant', ''], ['Requests', 'request', ''], ['Refusals', '', 'refused,failed']];

/** @type {(values: Record<string, string>) => Record<string, string>} */
const given = (values) => Object.fromEntries(Object.entries(values).filter(([, value]) => value));

/** @type {(coverage: Coverage, alone: boolean) => Child[][]} */
function notes({ id, problem, oldest, gaps }, alone) {
  if (problem) return [[state('bad', 'Incomplete'), ' Records of controller ', named(id), ` are missing: ${problem}.`]];
  const where = () => (alone ? [] : [' of controller ', named(id)]);
  return [
    ...(oldest || !gaps.some((gap) => gap.cause === 'removed') ? [['The history', ...where(), ...(oldest ? [' starts at ', time(oldest, true)] : [' is empty']), '.']] : []),
    ...gaps.map((gap) => ['Gap in the history', ...where(), ' from ', time(gap.from, true), ' to ', time(gap.to, true),
      ...(gap.device ? [', for ', named(gap.device.name || 'a deleted machine')] : []), `: ${gap.text}.`]),
  ];
}

/**
 * Saves all records as one file, or nothing.
 * @type {(of: Record<string, string>, progress: HTMLElement) => Promise<void>}
 */
async function save(of, progress) {
  const text = [HEAD];
  let whole = true;
  /** @type {string | null} */
  let cursor = '';
  while (cursor !== null && progress.isConnected) {
    update(progress, `Read ${count(text.length - 1)} records…`);
    /** @type {{records: Row[], next: string | null, controllers: Coverage[]}} */
    const page = await get('history', { ...of, limit: '500', ...(cursor && { cursor }) });
    const missing = page.controllers.find(({ problem }) => problem);
    if (missing) throw new Error(`Records of controller ${missing.id} are missing: ${missing.problem}.`);
    whole &&= page.controllers.every(({ gaps }) => gaps.every((gap) => gap.cause === 'removed'));
    text.push(...page.records.map(line));
    if (text.length - 1 > MOST_SAVED) throw new Error(`There are more than ${count(MOST_SAVED)} records. Choose a shorter period, or use: ziti-pekko history --csv`);
    cursor = page.next;
  }
  if (cursor !== null) return;
  download(whole ? 'history.csv' : 'history-with-gaps.csv', text);
  update(progress, `Saved ${count(text.length - 1)} records.`);
}

/**
 * The page with the filters.
 * @param {URLSearchParams} chosen
 */
export function wholeHistory(chosen) {
  const [since, until] = ['since', 'until'].map((key) => input(key, { type: 'datetime-local' }));
  const pickers = [picker('person', ['person'], ANY), picker('device', ['machine', 'device'], ANY), picker('service', ['service'], ANY)];
  const controls = [...pickers.map((each) => each.input), input('destination', { placeholder: 'Any address' }), since, until];
  controls.forEach((control) => (control.value = chosen.get(control.name) ?? ''));
  const element = el('form', { class: 'card bar question' },
    ...['Person', 'Machine', 'Service', 'Destination', 'Since', 'Until'].map((text, i) => field(text, pickers[i]?.element ?? controls[i])), el('button', { type: 'submit' }, 'Filter'));
  const checkPeriod = () => until.setCustomValidity(until.value && since.value >= until.value ? 'Since is not before Until: swap them.' : '');
  element.addEventListener('input', () => {
    checkPeriod();
    // The file would not have the filters that the fields show.
    element.classList.add('edited');
  });
  checkPeriod();
  element.addEventListener('submit', (submit) => {
    submit.preventDefault();
    element.classList.remove('edited');
    amend(Object.fromEntries(controls.map(({ name, value }) => [name, value])), (hash) => (location.hash = hash));
  });
  const of = controls.map(({ name, type, value }) => [name, value && type === 'datetime-local' ? new Date(value).toISOString() : value]);
  return [{ element }, historyOf(given(Object.fromEntries(of)), chosen)];
}

/**
 * Changes some filters in the page's address, and keeps the others.
 * @type {(filters: Record<string, string>, go: (hash: string) => void) => void}
 */
const amend = (filters, go) => go(address('activity', given({ ...Object.fromEntries(new URLSearchParams(location.hash.split(/\?(.*)/s)[1])), ...filters })));

/**
 * @param {Record<string, string>} of the parameters of the query
 * @param {URLSearchParams} [whole] the quick filters of the address, if it has a page to itself
 * @returns {import('../shared/table.js').Part}
 */
export function historyOf(of, whole) {
  let [kind, result] = ['kind', 'result'].map((key) => whole?.get(key) ?? '');
  const routine = input('routine', { type: 'checkbox' });
  routine.checked = whole?.get('routine') === 'true' || kind.includes('login');
  const query = () => given({ ...of, kind, result, routine: `${routine.checked}` });
  /** @type {string[]} the cursor of each page that the user has turned to */
  let cursors = [];
  /** @type {string | null} */
  let next = null;
  let askedAt = -Infinity;

  /** @type {Map<string, HTMLElement>} by their JSON, so that a poll leaves unfolded details alone */
  let items = new Map();
  const rows = el('ol', { 'class': 'activity', 'aria-label': 'Activity' });
  const nothing = el('p', { class: 'empty' }, 'Loading…');
  const coverage = el('div', { class: 'coverage', role: 'status' });
  const newer = button('Newer', () => cursors.length > 0 && go(cursors.slice(0, -1)));
  const older = button('Older', () => next && go([...cursors, next]));
  const progress = el('span', { role: 'status' });
  let saving = false;
  const csv = button('Save as CSV', () => {
    if (saving) return;
    saving = true;
    save(query(), progress).catch((error) => update(progress, el('span', { class: 'error' }, `Nothing was saved. ${describe(error)}`))).finally(() => (saving = false));
  });
  // An address may have a filter that no quick one stands for.
  const isQuick = QUICK.some((each) => each[1] === kind && each[2] === result);
  const choices = [...QUICK, ...(isQuick ? [] : [[label(`${kind} ${result}`.trim()), kind, result]])];
  const quick = choices.map(([text, ...filter]) => button(text, () => {
    [kind, result] = filter;
    choose();
  }));
  const mark = () => quick.forEach((each, i) => (each.ariaPressed = `${choices[i][1] === kind && choices[i][2] === result}`));
  const element = el('section', { class: 'card' },
    el('div', { class: 'bar' }, el('h2', {}, whole ? 'Newest first' : 'Activity'), ...(whole ? [progress, csv] : [link('All filters', 'activity', of)])),
    el('div', { 'class': 'quick', 'role': 'group', 'aria-label': 'Show' }, ...quick, el('label', { class: 'check' }, 'Include logins and other routine', routine)),
    rows, nothing, el('div', { class: 'bar foot' }, coverage, newer, older));
  routine.addEventListener('change', choose);
  mark();

  function choose() {
    mark();
    if (whole) amend({ kind, result, routine: routine.checked ? 'true' : '' }, (hash) => history.replaceState(history.state, '', hash));
    go([]);
  }

  /** @param {import('./sentence.js').Action[]} actions */
  function show(actions) {
    const known = items;
    items = new Map(actions.map((action, i) => {
      // Two records can be equal in all that the page gets.
      const key = JSON.stringify(action) + actions.slice(0, i).filter((other) => other.records[0].at === action.records[0].at).length;
      return [key, known.get(key) ?? item(action)];
    }));
    const wanted = [...items.values()];
    [...known.values()].filter((old) => !wanted.includes(old)).forEach((old) => old.remove());
    // Moving a row would drop the keyboard's focus.
    wanted.forEach((row, i) => rows.children[i] === row || rows.insertBefore(row, rows.children[i] ?? null));
  }

  /** @param {string[]} to */
  function go(to) {
    cursors = to;
    next = null;
    askedAt = -Infinity;
    refreshNow();
  }

  /** @param {string[]} asked */
  async function load(asked) {
    /** @type {{rows: import('./sentence.js').Action[], next: string | null, controllers: Coverage[]}} */
    const page = await data('activity', given({ ...query(), limit: whole ? '50' : '10', cursor: asked[asked.length - 1] }));
    if (asked !== cursors) return;
    next = page.next;
    show(page.rows);
    update(nothing, next ? 'Only later parts of older connections.' : `Nothing matches.${of.device ? ' The connections that a machine has hosted are on the pages of its services.' : ''}`);
    update(coverage, ...page.controllers.flatMap((each) => notes(each, page.controllers.length === 1)).map((note) => el('div', {}, ...note)));
    nothing.hidden = page.rows.length > 0;
    newer.hidden = older.hidden = !next && asked.length === 0;
    newer.ariaDisabled = `${asked.length === 0}`;
    older.ariaDisabled = `${!next}`;
    scrollable(coverage);
  }

  /** Does not wait, because a silent controller would hold up the page's other parts. They also notice an ended session. */
  async function refresh() {
    if (whole) await get('current-api-session', {});
    if (performance.now() - askedAt < FRESH_MILLIS) return;
    askedAt = performance.now();
    load(cursors).catch((error) => {
      if (hasStatus(error, 429)) askedAt = -Infinity;
      nothing.hidden = true;
      update(coverage, state('warn', 'Not up to date'), ` ${describe(error)}`);
    });
  }

  newer.hidden = older.hidden = true;
  return { element, refresh };
}
