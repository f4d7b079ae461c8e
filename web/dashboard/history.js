// The history, whole or of a service, person or identity. The types are those of HistoryJson.java.
import { lines, named } from '../shared/cells.js';
import { address, button, bytes, count, el, label, muted, state, time, update } from '../shared/dom.js';
import { describe, hasStatus, MANAGEMENT } from '../shared/http.js';
import { body, head, refreshNow, scrollable } from '../shared/table.js';
import { byAction } from './actions.js';
import { get } from './api.js';
import { HEAD, line } from './csv.js';
import { field, input } from './form.js';

/** @typedef {import('../shared/dom.js').Child} Child */
/** @typedef {{id: string, name: string} | null} Named */
/** @typedef {{type: string, id: string, name: string, reason: string}} Permit */
/** @typedef {{at: string, kind: string, result: string, person: Named, device: Named, service: Named, host: Named, allowedBy: Permit[], durationMillis: number | null, bytesSent: number | null, bytesReceived: number | null, bytesDirect: number, verified: boolean, connectionId: string, count: number, detail: string, actionId: string, address: string, summary: string, said?: string[], records?: number}} Row */
/** @typedef {{from: string, to: string, cause: string, text: string, lost: number | null, device: Named}} Gap */
/** @typedef {{id: string, problem: string, oldest: string | null, gaps: Gap[]}} Coverage */
/** @typedef {import('../shared/table.js').Column<Row>} Column */

const MOST_SAVED = 100_000;
/** An action with more records continues on the next page. */
const MOST_OF_ACTION = 500;
/** Each query reads the disks of all controllers, so it does not run at each poll. */
const FRESH_MILLIS = 10_000;

/**
 * Not a link, because the name may be another's by now.
 * @type {(entity: Named) => Child}
 */
const name = (entity) => (entity ? named(entity.name || entity.id) : muted('–'));

/** @param {number} millis */
function duration(millis) {
  const seconds = Math.floor(millis / 1000);
  if (seconds < 60) return seconds > 0 ? `${seconds} s` : `${millis} ms`;
  return seconds < 3600 ? `${Math.floor(seconds / 60)} min` : `${Math.floor(seconds / 3600)} h ${Math.floor(seconds / 60) % 60} min`;
}

/** @type {(row: Row) => Child} */
function event(row) {
  const text = row.result !== 'ok' ? `${label(row.kind)} ${row.result}` : label(row.kind);
  const tone = row.result === 'ok' ? 'good' : row.result === 'refused' ? 'bad' : 'warn';
  return lines(el('span', { class: 'words' }, state(tone, text)), row.count > 1 ? `${count(row.count)} times` : '', row.verified ? 'Verified ends' : '', row.bytesDirect > 0 ? `${bytes(row.bytesDirect)} direct` : '');
}

/** @type {(row: Row) => Child} */
function details(row) {
  const permits = row.allowedBy.map((permit) => (permit.type === 'grant' ? `Grant: ${permit.reason}` : `Policy ${permit.name}`));
  if (row.said) return lines(el('div', {}, ...row.said.map((text) => el('div', {}, named(text, 'long')))), `${count(row.records ?? 0)} records`);
  const [first, ...others] = [...permits, row.detail].filter(Boolean).map((text) => named(text, 'long'));
  return first ? lines(first, ...others) : muted('–');
}

/**
 * Below its person, a device's name need not begin with theirs.
 * @type {(row: Row) => Child}
 */
function who({ person, device, address: from }) {
  const own = person && device?.name.startsWith(`${person.name}-`) ? { ...device, name: device.name.slice(person.name.length + 1) } : device;
  return lines(name(person ?? device), person && own ? name(own) : '', from ? `from ${from}` : '');
}

/** @type {Column} */
const WHO = ['Who', who];

/** @type {Column} */
const SERVICE = ['Service', (row) => name(row.service)];

/** @type {(coverage: Coverage, alone: boolean) => Child[][]} */
function notes({ id, problem, oldest, gaps }, alone) {
  if (problem) return [[state('bad', 'Incomplete'), ' Records of controller ', named(id), ` are missing: ${problem}.`]];
  const where = () => (alone ? [] : [' of controller ', named(id)]);
  return [
    ...(oldest || !gaps.some((gap) => gap.cause === 'removed') ? [['The history', ...where(), ...(oldest ? [' starts at ', time(oldest, true)] : [' is empty']), '.']] : []),
    ...gaps.map((gap) => ['Gap in the history', ...where(), ' from ', time(gap.from, true), ' to ', time(gap.to, true),
      ...(gap.device ? [', for ', name(gap.device)] : []), `: ${gap.text}.`]),
  ];
}

/**
 * A page that ends with a whole action. The cursor only moves by whole answers, so it counts that action's records first.
 * @type {(of: Record<string, string>, limit: number, cursor?: string) => Promise<{records: Row[], next: string | null, controllers: Coverage[]}>}
 */
async function read(of, limit, cursor) {
  /** @type {(most: number, from?: string) => ReturnType<typeof read>} */
  const ask = (most, from) => get(`${MANAGEMENT}/history`, { ...of, limit: `${most}`, ...(from && { cursor: from }) });
  const page = await ask(limit, cursor);
  const last = page.records[page.records.length - 1]?.actionId;
  if (!last || !page.next || (await ask(1, page.next)).records[0]?.actionId !== last) return page;
  const rest = (await ask(MOST_OF_ACTION, page.next)).records.map(({ actionId }) => actionId).lastIndexOf(last) + 1;
  const end = await ask(Math.max(1, rest), page.next);
  return { ...end, records: [...page.records, ...end.records] };
}

/**
 * Saves all records as one file, or nothing.
 * @type {(of: Record<string, string>, progress: HTMLElement) => Promise<void>}
 */
async function save(of, progress) {
  const text = [HEAD];
  /** @type {string | null} */
  let cursor = '';
  while (cursor !== null && progress.isConnected) {
    update(progress, `Read ${count(text.length - 1)} records…`);
    /** @type {{records: Row[], next: string | null, controllers: Coverage[]}} */
    const page = await get(`${MANAGEMENT}/history`, { ...of, limit: '500', ...(cursor && { cursor }) });
    const missing = page.controllers.find(({ problem }) => problem);
    if (missing) throw new Error(`Records of controller ${missing.id} are missing: ${missing.problem}.`);
    text.push(...page.records.map(line));
    if (text.length - 1 > MOST_SAVED) throw new Error(`There are more than ${count(MOST_SAVED)} records. Choose a shorter period, or use: ziti-pekko history --csv`);
    cursor = page.next;
  }
  if (cursor !== null) return;
  const file = el('a', { download: 'history.csv', href: URL.createObjectURL(new Blob(text, { type: 'text/csv' })) });
  file.click();
  setTimeout(() => URL.revokeObjectURL(file.href), 60_000);
  update(progress, `Saved ${count(text.length - 1)} records.`);
}

/**
 * The page with the filters.
 * @param {URLSearchParams} chosen
 */
export function wholeHistory(chosen) {
  /** @type {(name: string, ...words: string[]) => HTMLSelectElement} */
  const choice = (key, ...words) => el('select', { name: key }, el('option', { value: '' }, 'Any'), ...words.map((word) => el('option', { value: word }, label(word))));
  const [since, until] = ['since', 'until'].map((key) => input(key, { type: 'datetime-local' }));
  const controls = [
    input('person'), input('device'), input('service'),
    choice('kind', 'connection', 'login', 'request', 'grant', 'change'), choice('result', 'ok', 'refused', 'failed'),
    since, until,
  ];
  controls.forEach((control) => (control.value = chosen.get(control.name) ?? ''));
  const given = () => controls.filter(({ value }) => value);
  const element = el('form', { class: 'card bar question' },
    ...controls.map((control) => field(label(control.name), control)), el('button', { type: 'submit' }, 'Filter'));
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
    location.hash = address('history', Object.fromEntries(given().map((control) => [control.name, control.value])));
  });
  const of = given().map(({ name: key, type, value }) => [key, type === 'datetime-local' ? new Date(value).toISOString() : value]);
  return [{ element }, historyOf(Object.fromEntries(of), true)];
}

/**
 * @param {Record<string, string>} of the parameters of the query
 * @param {boolean} [whole] whether it has a page to itself
 * @returns {import('../shared/table.js').Part}
 */
export function historyOf(of, whole = false) {
  /** @type {Column[]} */
  const columns = [
    ['Time', (row) => time(row.at, true)],
    ['Event', event],
    ...(whole ? [WHO, SERVICE] : 'service' in of ? [WHO] : 'device' in of ? [SERVICE] : [/** @type {Column} */ (['Device', (row) => name(row.device)]), SERVICE]),
    ['Details', details],
    ['Duration', (row) => (row.durationMillis === null ? muted('–') : duration(row.durationMillis)), 'end'],
    ['Sent', (row) => (row.bytesSent === null ? muted('–') : bytes(row.bytesSent)), 'end'],
    ['Received', (row) => (row.bytesReceived === null ? muted('–') : bytes(row.bytesReceived)), 'end'],
  ];
  /** @type {string[]} the cursor of each page that the user has turned to */
  let cursors = [];
  /** @type {string | null} */
  let next = null;
  let askedAt = -Infinity;

  const shown = el('tbody');
  const rows = el('div', { class: 'rows', hidden: '' }, el('table', { 'aria-label': 'History' }, head(columns), shown));
  const nothing = el('p', { class: 'empty' }, 'Loading…');
  const coverage = el('div', { class: 'coverage', role: 'status' });
  const newer = button('Newer', () => cursors.length > 0 && go(cursors.slice(0, -1)));
  const older = button('Older', () => next && go([...cursors, next]));
  const progress = el('span', { role: 'status' });
  let saving = false;
  const csv = button('Save as CSV', () => {
    if (saving) return;
    saving = true;
    save(of, progress).catch((error) => update(progress, el('span', { class: 'error' }, `Nothing was saved. ${describe(error)}`))).finally(() => (saving = false));
  });
  /** @type {Row[]} */
  let records = [];
  const expand = button('Show each record', () => {
    expand.ariaPressed = `${expand.ariaPressed !== 'true'}`;
    show();
  });
  expand.ariaPressed = 'false';
  const show = () => update(shown, ...body(columns, expand.ariaPressed === 'true' ? records : byAction(records)));
  const element = el('section', { class: 'card' }, el('div', { class: 'bar' }, el('h2', {}, 'History'), ...(whole ? [progress, expand, csv] : [])), rows, nothing,
    el('div', { class: 'bar foot' }, coverage, newer, older));

  /** @param {string[]} to */
  function go(to) {
    cursors = to;
    next = null;
    askedAt = -Infinity;
    refreshNow();
  }

  /** @param {string[]} asked */
  async function load(asked) {
    const page = await read(of, whole ? 50 : 10, asked[asked.length - 1]);
    if (asked !== cursors) return;
    next = page.next;
    records = page.records;
    show();
    update(nothing, next ? 'Only later parts of older connections.' : 'No records.');
    update(coverage, ...page.controllers.flatMap((each) => notes(each, page.controllers.length === 1)).map((note) => el('div', {}, ...note)));
    rows.hidden = page.records.length === 0;
    nothing.hidden = page.records.length > 0;
    newer.hidden = older.hidden = !next && asked.length === 0;
    newer.ariaDisabled = `${asked.length === 0}`;
    older.ariaDisabled = `${!next}`;
    [rows, coverage].forEach(scrollable);
  }

  /** Does not wait, because a silent controller would hold up the page's other parts. They also notice an ended session. */
  async function refresh() {
    if (whole) await get(`${MANAGEMENT}/current-api-session`, {});
    if (performance.now() - askedAt < FRESH_MILLIS) return;
    askedAt = performance.now();
    load(cursors).catch((error) => {
      if (hasStatus(error, 429)) askedAt = -Infinity;
      if (rows.hidden) nothing.hidden = true;
      update(coverage, state('warn', 'Not up to date'), ` ${describe(error)}`);
    });
  }

  newer.hidden = older.hidden = true;
  return { element, refresh };
}
