// Who may dial or host which service, and why. The rows' types are the records of AccessTables.java.
import { addresses, lines, named, presence, tags, to } from './cells.js';
import { count, el, link, muted, state } from './dom.js';
import { table } from './table.js';

/**
 * @template R
 * @typedef {import('./table.js').Column<R>} Column
 */
/** @typedef {import('./cells.js').Names} Names */
/** @typedef {{kind: 'person' | 'identity', name: string}} Who */
/** @typedef {{policy: string, roles: Names, checks: Names}} Reason */
/** @typedef {{who: Who, state: string, service: string, addresses: Names, allowed: number, devices: number, routed: boolean, reasons: Reason[], reasonCount: number}} Access */

/** @type {(reason: Reason) => HTMLElement} */
const reason = ({ policy, roles, checks }) => lines(
  el('span', { class: 'some' }, tags(roles), muted('in policy'), named(policy)),
  checks.total > 0 ? el('span', { class: 'some' }, 'If the device passes', tags(checks)) : '');

/** @type {Column<Access>} */
const WHY = ['Why', (row) => lines(
  el('div', { class: 'reasons' }, ...row.reasons.map(reason)),
  row.reasonCount > row.reasons.length ? `And ${count(row.reasonCount - row.reasons.length)} more` : '',
  row.allowed < row.devices ? `Only ${row.allowed} of ${row.devices} devices` : '',
  row.routed ? '' : state('warn', 'The router policies leave no router'))];

/** @type {Column<Access>} */
const EXPLAIN = ['Check', ({ who, service }) => link('Explain', 'explain', { identity: `${who.kind === 'person' ? 'person:' : ''}${who.name}`, service }), 'end'];

/** @type {Column<Access>[]} */
const WHO = [['Who', ({ who }) => to(who.kind, who.name)], ['Status', (row) => presence(row.state)]];

/** @type {Column<Access>[]} */
const WHAT = [['Service', (row) => to('service', row.service)], ['Address', (row) => addresses(row.addresses)]];

const COMMON = { limit: 10, hint: 'Search' };

/** @param {string} service */
export const accessTo = (service) => ({
  dial: table({ ...COMMON, title: 'Who may reach it', source: 'dial', parameters: { service }, empty: 'No Dial policy allows anybody.', columns: [...WHO, WHY, EXPLAIN] }),
  bind: table({ ...COMMON, title: 'Who may host it', source: 'bind', parameters: { service }, empty: 'No Bind policy allows anybody.', columns: [...WHO, WHY] }),
});

/** @param {Record<string, string>} parameters names a person or an identity */
export const accessOf = (parameters) => [
  table({ ...COMMON, title: 'May reach', source: 'dial', parameters, empty: 'No service.', columns: [...WHAT, WHY, EXPLAIN] }),
  table({ ...COMMON, title: 'May host', source: 'bind', parameters, columns: [...WHAT, WHY] }),
];
