// Who may reach or host which service, and why. The rows' types are the records of AccessTables.java.
import { lines, named } from '../shared/cells.js';
import { count, el, link, muted, state, time } from '../shared/dom.js';
import { addresses, ownersPresence, tags, to, working } from './cells.js';
import { actionColumn, actions } from './form.js';
import { table } from './views.js';

/**
 * @template R
 * @typedef {import('../shared/table.js').Column<R>} Column
 */
/** @typedef {import('../shared/rows.js').Names} Names */
/** @typedef {import('../shared/rows.js').Who} Who */
/** @typedef {Api.AccessTablesGrantRow} Grant */
/** @typedef {Api.AccessTablesReason} Reason */
/** @typedef {Api.AccessTablesAccessRow} Access */

/** @type {(role: string) => string} */
function because(role) {
  if (role === '#all') return 'Everybody may';
  if (role.includes(' and ')) return `Has ${role}`;
  return role.startsWith('group:') ? `In group ${role.slice(6)}` : role.startsWith('#') ? `Has the role ${role}` : 'By name';
}

/** @type {(reason: Reason) => HTMLElement} */
const reason = ({ policy, roles, checks, grant }) => lines(
  el('span', { class: 'some' }, ...(grant
    ? [el('span', { class: 'tag grant' }, 'Grant until ', time(grant.expiresAt)), muted('by'), named(grant.grantedBy)]
    : [tags({ ...roles, first: roles.first.map(because) }), muted('policy'), named(policy, 'muted')])),
  grant ? named(grant.reason) : '',
  checks.total > 0 ? el('span', { class: 'some' }, 'If the device passes', tags(checks)) : '');

/** @type {Column<Access>} */
const WHY = ['Why', (row) => lines(
  el('div', { class: 'reasons' }, ...row.reasons.map(reason)),
  row.newDevice ? 'With a new device' : '',
  !row.newDevice && ['revoked', 'deactivated', 'disabled'].includes(row.state) ? state('bad', `Not while ${row.state}`) : '',
  row.reasonCount > row.reasons.length ? `And ${count(row.reasonCount - row.reasons.length)} more` : '',
  row.allowed < row.devices ? `Only ${row.allowed} of ${row.devices} devices` : '',
  row.routed ? '' : state('warn', 'The router policies leave no router'))];

/** @type {Column<Access>} */
const EXPLAIN = ['Check', ({ who, service }) => link('Explain', 'explain', { identity: who.kind === 'person' ? who.who : who.name, service }), 'end'];

/** @type {Column<Access>[]} */
const WHO = [['Who', ({ who }) => to(who.kind, who.name)], ['Status', ownersPresence]];

/** @type {Column<Access>[]} */
const WHAT = [['Service', (row) => to('service', row.service)], ['Address', (row) => addresses(row.addresses)], ['Status', (row) => working(row.status)]];

const COMMON = { limit: 10, hint: 'Search' };

/** @param {string} service */
export const accessTo = (service) => ({
  dial: table({ ...COMMON, title: 'Who may reach it', source: 'dial', parameters: { service }, empty: 'Nobody may reach it yet.', columns: [...WHO, WHY, EXPLAIN] }),
  bind: table({ ...COMMON, title: 'Who may host it', source: 'bind', parameters: { service }, columns: [...WHO, WHY] }),
});

/** @param {Record<string, string>} parameters names a person or an identity */
export const accessOf = (parameters) => ({
  dial: table({ ...COMMON, title: 'May reach', source: 'dial', parameters, empty: 'No service.', columns: [...WHAT, WHY, EXPLAIN] }),
  bind: table({ ...COMMON, title: 'May host', source: 'bind', parameters, columns: [...WHAT, WHY] }),
});

/**
 * @param {Record<string, string>} parameters names a person or an identity, or nobody for all grants
 * @param {string} [empty]
 */
export function grants(parameters, empty) {
  /** @type {Column<Grant>[]} */
  const columns = [
    ['Who', ({ who, shown }) => to(who.kind, who.name, shown)],
    ['Service', (row) => to('service', row.service)],
    ['Reason', (row) => named(row.reason)],
    ['Granted by', (row) => named(row.grantedBy)],
    ['Expires', (row) => time(row.expiresAt)],
    ...actionColumn((/** @type {Grant} */ { id, who, service }) => {
      const grant = { who: who.who, service, id };
      return actions(['Extend', 'extend', grant, `Extend: ${who.name}, ${service}`], ['End', 'end', grant, `End: ${who.name}, ${service}`]);
    }),
  ];
  return table({ ...COMMON, title: 'Grants', source: 'grants', parameters, empty, columns });
}
